import { eraseTypes } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import type { Derivation } from '../contract/system/lab.ts'
import type { CompiledLab } from '../contract/system/lab-family.ts'
import type { ComparisonSpec } from '../contract/without.ts'
import { createDiagnostics } from './analysis/captions/diagnostics.ts'
import { withGuessNote } from './analysis/captions/guess-note.ts'
import { createCaption, describeEvent } from './analysis/captions/index.ts'
import { describeFaultResponse } from './analysis/fault-response.ts'
import { SystemTracer } from './analysis/tracing/tracer.ts'
import { createActs, planFaults } from './declarations/acts.ts'
import { createCharts, createMetrics } from './declarations/charts.ts'
import { createDiagrams } from './declarations/diagrams.ts'
import { createExporters } from './declarations/exporters.ts'
import { createFigures } from './declarations/figures.ts'
import { createOverdue } from './declarations/overdue.ts'
import { createParams } from './declarations/params.ts'
import { createProbes } from './declarations/probes.ts'
import { editFaults } from './fault-edits.ts'
import { confirmGuesses, findGuesses, findMismatches } from './format/guesses.ts'
import { parseSystem } from './format/parse.ts'
import { applyParams } from './format/settings.ts'
import type { SystemSpec } from './format/types.ts'
import { listWarnings } from './format/warnings/index.ts'
import { loadSetting } from './mechanisms/closed-loop/settings.ts'
import type { SystemEvent } from './model/events.ts'
import { invariants, messageInvariant } from './model/invariants.ts'
import { statusMachine } from './model/machines/status.ts'
import { shownStatus } from './model/status.ts'
import { createSystem } from './model/system.ts'
import { createScopeTitler } from './model/titles.ts'
import type { SystemWorld } from './model/world.ts'
import { createModel } from './simulation.ts'
import { createViews } from './view-data.ts'

/** Compiles a valid specification into the simulation part of a lab. */
export function compileSystem(spec: SystemSpec): CompiledLab {
  const system = createSystem(spec)
  const source = spec.traffic[0]
  const queue = spec.queues?.[0]
  const entry = source?.to ?? queue!.consumer
  const load = source ? `traffic.${loadSetting(source)}` : `${queue!.name}.rate`
  const probes = createProbes(system)
  const titled = createScopeTitler(system.topology)
  return {
    params: titled.record(createParams(system)),
    acts: titled.record(createActs(system)),
    plannedActs: planFaults(spec.faults),
    model: createModel(system),
    partRegistry: system.parts.registry,
    ...eraseTypes({
      diagrams: titled.list(createDiagrams(system)),
      views: createViews(system),
      probes,
      overdue: createOverdue(system),
      status: withGuessNote(spec, createCaption(system)),
      invariants: spec.queues ? [...invariants, messageInvariant] : invariants,
      describeEvent: (event: SystemEvent) => describeEvent(system.topology, event),
    }),
    figures: createFigures(probes) as ComparisonSpec,
    main: 'status',
    health(world: SystemWorld) {
      const key = shownStatus(world)
      return { key, label: statusMachine.states[key]!.label }
    },
    faultResponse: (params) => describeFaultResponse(system.planOf(params)),
    loadFixRules: async () => (await import('./analysis/proposed-fixes/index.ts')).fixRules,
    loadWeaknessRules: async (params) =>
      (await import('./analysis/weaknesses/index.ts')).createWeaknessRules(system, params),
    charts: titled.list(createCharts(system)),
    metrics: createMetrics(system),
    layout: {
      mainSettings: [`${entry}.replicas`, `${entry}.workers`],
      overviewDiagram: () => 'status',
      statusOnly: ['status'],
    },
    loadAndFaultSliders: [load, `${spec.services.at(-1)!.name}.errorRate`],
    firstSweep: { param: load, probe: source ? 'failed' : 'overdue' },
    sampleInterval: 500,
    diagnostics: createDiagnostics(system),
    tracer: new SystemTracer(system),
    exporters: createExporters(system),
    mismatches: findMismatches(spec),
    guesses: (params) => findGuesses(spec, params).map(({ key }) => key),
  }
}

/** Parses and compiles untrusted text. Never throws. */
export function compileText(text: string): Derivation<CompiledLab> {
  const { diagnostics, spec } = parseSystem(text)
  if (!spec) return { diagnostics }
  const specWarnings = (params: ParamValues) => listWarnings(text, applyParams(spec, params))
  const confirm = (keys: readonly string[]) => confirmGuesses(text, keys)
  const lab = compileSystem(spec)
  const file = { text, spec, acts: lab.acts }
  return {
    lab: { ...lab, specWarnings, confirm, editFaults: (...edit) => editFaults(file, ...edit) },
    diagnostics,
  }
}
