import type { Millis } from '../base/units.ts'
import type { CheckedImport, TraceCheck } from '../contract/system/spec-import.ts'
import { Simulation } from '../sim/simulation.ts'
import { setValues } from './format/edit.ts'
import { indexOperations, targetKey, titleOf } from './format/operations.ts'
import { parseSystem } from './format/parse.ts'
import type { CallSpec, ServiceSpec, SystemSpec, TrafficSpec } from './format/types.ts'
import {
  compareEvidence,
  durationAt,
  type RequestRecord,
  type RequestStatistics,
  summarizeRequests,
  type TraceEvidence,
} from './import/trace-evidence.ts'
import { CLIENT_REQUEST } from './model/rows.ts'
import { createSystem } from './model/system.ts'
import { createModel } from './simulation.ts'

// Runs an imported system, and compares each entry operation with its traces. Requests are spaced so that they rarely
// overlap, which keeps guessed rates and capacities from affecting the result. Each operation's sample size is
// independent of its real traffic.

/** The service visits to simulate, which all entry operations share equally. */
const VISITS = 40_000
const MIN_REQUESTS = 50
const MAX_REQUESTS = 1000
const MAX_EVENTS = 1_000_000
/** The target fraction of the time in which any request is in flight. */
const UTILISATION = 0.02
/** The YAML keeps only the most serious differences. */
const MAX_RECORDED = 2

const omit = <Spec extends object>(spec: Spec, ...keys: readonly (keyof Spec)[]): Spec =>
  Object.fromEntries(Object.entries(spec).filter(([key]) => !keys.includes(key as keyof Spec))) as Spec

/** Removes messages and the controllers, whose timers would fill the long pauses between requests. */
function isolate(service: ServiceSpec): ServiceSpec {
  const plain = (calls: readonly CallSpec[]): readonly CallSpec[] => calls.map((call) => omit(call, 'outlierDetection'))
  return {
    ...omit(service, 'autoscaler', 'startupProbe', 'readinessProbe', 'livenessProbe', 'idleTimeout', 'publishes'),
    replicas: Math.max(1, service.replicas),
    calls: plain(service.calls),
    ...(service.operations && {
      operations: service.operations.map((own) => ({ ...omit(own, 'publishes'), calls: plain(own.calls) })),
    }),
  }
}

/** Simulates arrivals up to `until`, and returns the completed requests of each traffic source. */
function simulate(spec: SystemSpec, until: Millis): readonly (readonly RequestRecord[])[] {
  const system = createSystem(spec)
  const model = createModel(system)
  const handle: typeof model.handle = (world, event, ctx) => {
    if (event.type !== 'measure' && (event.type !== 'arrive' || ctx.now < until)) model.handle(world, event, ctx)
  }
  const simulation = new Simulation({
    model: { ...model, handle },
    params: {},
    seed: 1,
    parts: system.parts.registry.names.length,
  })
  const { edges, services } = system.planOf(simulation.params)
  const steps = new Map(
    edges.flatMap((edge) =>
      (['sent', 'succeeds', 'fails'] as const).map((step) => [edge.parts.call[step], { edge, step }] as const),
    ),
  )
  const open = new Map<number, RequestRecord>()
  const ended = spec.traffic.map((): RequestRecord[] => [])
  function isRequired(attempt: number): boolean {
    const { caller, edge, kind, orphan } = simulation.world.requests.calls
    for (let row = attempt; kind[row] !== CLIENT_REQUEST; row = caller[row]!)
      if (orphan[row] === 1 || edges[edge[row]!]?.optional !== false) return false
    return true
  }
  simulation.observer = {
    onPart(part, request, _, took, row) {
      const { edge, step } = steps.get(part) ?? {}
      if (!edge) return
      const record = open.get(request) ?? { duration: 0, hasFailed: false, calls: new Map(), needs: new Set() }
      open.set(request, record)
      if (step === 'sent') {
        const { name } = services[edge.to]!
        record.calls.set(name, (record.calls.get(name) ?? 0) + 1)
        if (isRequired(row)) record.needs.add(name)
      } else ended[edge.index]?.push(Object.assign(record, { duration: took, hasFailed: step === 'fails' }))
    },
  }
  simulation.advance({ time: Infinity, event: MAX_EVENTS })
  return ended
}

interface Entry {
  readonly index: number
  readonly source: TrafficSpec
  readonly traced: RequestStatistics
}

function sampleEntries({ services, title }: SystemSpec, entries: readonly Entry[]): readonly RequestStatistics[] {
  const counts = entries.map(({ traced }) => {
    const visits = [...traced.services.values()].reduce((sum, { calls }) => sum + calls.mean, 0)
    return Math.max(MIN_REQUESTS, Math.min(MAX_REQUESTS, VISITS / entries.length / visits))
  })
  const until =
    entries.reduce((sum, { traced }, i) => sum + counts[i]! * Math.max(20, durationAt(traced, 0.95) || 0), 0) /
    UTILISATION
  // Server spans exclude the client's timeout, retries and network latency, so remove those from the traffic.
  const traffic = entries.map(
    ({ source }, i): TrafficSpec => ({
      ...omit(source as TrafficSpec & { clients?: number }, 'clients', 'retry', 'outlierDetection'),
      rate: (1000 * counts[i]!) / until,
      arrivals: 'poisson',
      timeout: 0,
      latency: 0,
    }),
  )
  return simulate({ title, traffic, services: services.map(isolate), faults: [] }, until).map(summarizeRequests)
}

/** Compares a valid system with its traces, and records each mismatch in its text. */
export function checkImport(text: string, evidence: TraceEvidence): CheckedImport {
  const spec = parseSystem(text).spec!
  const entries = [...evidence].flatMap(([key, traced]) => {
    const index = spec.traffic.findIndex((source) => targetKey(source) === key)
    return index < 0 ? [] : { index, source: spec.traffic[index]!, traced }
  })
  if (entries.length === 0) return { text, checks: [] }
  const operations = indexOperations(spec)
  const names = spec.services.map(({ name }) => name)
  const checks = sampleEntries(spec, entries).map((simulated, i): TraceCheck => {
    const { source, traced } = entries[i]!
    const key = targetKey(source)
    const differences =
      simulated.requests > 0
        ? compareEvidence(traced, simulated, names)
        : ['No simulated request ended, so nothing could be compared.']
    return {
      operation: key,
      title: titleOf(operations.get(key)!),
      requests: traced.requests,
      matches: differences.length === 0,
      differences,
    }
  })
  const changes = checks.flatMap(({ differences, matches }, i) =>
    matches
      ? []
      : [
          [
            ['traffic', entries[i]!.index, 'observed', 'mismatch'],
            differences.slice(0, MAX_RECORDED).join(' '),
          ] as const,
        ],
  )
  return { text: setValues(text, changes), checks }
}
