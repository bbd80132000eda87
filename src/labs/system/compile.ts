import type { CompiledLab } from '../../contract/derive.ts'
import type { Derivation } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { createActs, planFaults } from './acts.ts'
import { createCharts, createMetrics } from './charts.ts'
import { createDiagrams } from './diagrams/index.ts'
import { createExporters } from './exporters/index.ts'
import { describeFaultResponse } from './fault-response.ts'
import { createCaption, describeEvent } from './lesson/captions.ts'
import { withGuessNote } from './lesson/guessed-caption.ts'
import { loadSetting } from './mechanisms/closed-loop/settings.ts'
import type { SystemEvent } from './model/events.ts'
import { createModel } from './model/index.ts'
import { invariants, messageInvariant } from './model/invariants.ts'
import { createSystem } from './model/system.ts'
import { createOverdue } from './overdue.ts'
import { createParams } from './params.ts'
import { createProbes } from './probes.ts'
import { findGuesses } from './spec/guesses.ts'
import { parseSystem } from './spec/parse.ts'
import { applyParams } from './spec/settings.ts'
import type { SystemSpec } from './spec/types.ts'
import { listWarnings } from './spec/warnings/index.ts'
import { createScopeTitler } from './titles.ts'
import { SystemTracer } from './tracing/tracer.ts'
import { createViews } from './view/data.ts'

/** Compiles a valid specification into the simulation part of a lab. */
export function compileSystem(spec: SystemSpec): CompiledLab {
  const system = createSystem(spec)
  const source = spec.traffic[0]
  const queue = spec.queues?.[0]
  const entry = source?.to ?? queue!.consumer
  const load = source ? `traffic.${loadSetting(source)}` : `${queue!.name}.rate`
  const titled = createScopeTitler(system.topology)
  return {
    params: titled.record(createParams(system)),
    acts: titled.record(createActs(system)),
    plannedActs: planFaults(spec.faults),
    model: createModel(system),
    partRegistry: system.parts.registry,
    diagrams: titled.list(createDiagrams(system)),
    views: createViews(system),
    main: 'status',
    probes: createProbes(system),
    overdue: createOverdue(system),
    faultResponse: (params) => describeFaultResponse(system.planOf(params)),
    loadRemedies: async () => (await import('./fixes/index.ts')).remedyRules,
    charts: titled.list(createCharts(system)),
    metrics: createMetrics(system),
    layout: {
      mainSettings: [`${entry}.replicas`, `${entry}.workers`],
      overviewDiagram: () => 'status',
      statusOnly: ['status'],
    },
    dials: [load, `${spec.services.at(-1)!.name}.errorRate`],
    firstSweep: { param: load, probe: source ? 'failed' : 'overdue' },
    sampleInterval: 500,
    caption: withGuessNote(spec, createCaption(system)),
    invariants: spec.queues ? [...invariants, messageInvariant] : invariants,
    tracer: new SystemTracer(system),
    exporters: createExporters(system),
    guesses: (params) => findGuesses(spec, params).map(({ key }) => key),
    describeEvent: (event: SystemEvent) => describeEvent(system.topology, event),
  }
}

/** Parses and compiles untrusted text. Never throws. */
export function compileText(text: string): Derivation<CompiledLab> {
  const { diagnostics, spec } = parseSystem(text)
  if (!spec) return { diagnostics }
  const specWarnings = (params: ParamValues) => listWarnings(text, applyParams(spec, params))
  return { lab: { ...compileSystem(spec), specWarnings }, diagnostics }
}
