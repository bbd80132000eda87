import { formatCount, type Millis } from '../../base/units.ts'
import { edit, mapAt, removeItems, setPair } from '../format/edit.ts'
import { callsOf, operationsOf, outgoingOf } from '../format/operations.ts'
import type { FaultKind, ServiceSpec, SystemSpec } from '../format/types.ts'
import type { Shape } from './topology.ts'
import { type Entry, writeTime } from './values.ts'

/** A fault that starts an incident. The field names appear in the CLI's JSON. */
export interface Trigger {
  readonly kind: FaultKind
  /** The affected service or queue, or `traffic` for a spike. For `cut` and `flush`, it is the caller. */
  readonly target: string
  /** The called service, for `cut` and `flush`. */
  readonly callee?: string
  readonly description: string
  /** Its entry in `faults`. */
  readonly fault: Entry
}

/** When a trigger starts, and how long it lasts unless it happens only once. */
export interface Timing {
  readonly at: Millis
  readonly duration: Millis
}

/** The same fault at several strengths, strongest first. */
export interface TriggerSeries {
  /** Whether it makes a service wholly unavailable to a caller. */
  readonly isOutage: boolean
  readonly strengths: readonly Trigger[]
}

const ONCE: readonly FaultKind[] = ['flush', 'deploy', 'burst']

/** A sentence for each kind of fault. `place` names the service with its operation, and is empty for all traffic. */
const descriptions: Readonly<Record<FaultKind, (place: string, fault: Entry) => string>> = {
  slow: (place, { slow }) => `${place} becomes ${slow}× slower.`,
  errors: (place, { errors }) => `${place} fails ${errors === '100%' ? 'every request' : `${errors} of its requests`}.`,
  crash: (place, { crash }) => `${place} loses ${formatCount(Number(crash), 'replicas')} in a crash.`,
  deploy: (place) => `A healthy version of ${place} is released.`,
  badRelease: (place) => `A faulty version of ${place} is released.`,
  cut: (place, { cut }) => `The link from ${place} to ${cut} is cut.`,
  flush: (place, { flush }) => `The cache of ${place} for ${flush} is emptied.`,
  spike: (place, { spike }) => `The traffic${place && ` to ${place}`} rises to ${spike}× its usual level.`,
  burst: (place, { burst }) => `${burst} messages arrive in ${place} at once.`,
}

const kindOfFault = (fault: Entry): FaultKind => (Object.keys(descriptions) as FaultKind[]).find((kind) => fault[kind])!

/** Describes a valid entry of `faults`. */
export function createTrigger(fault: Entry): Trigger {
  const { cut, flush, operation, queue, replicas, service } = fault
  const kind = kindOfFault(fault)
  const name = String(service ?? queue ?? '')
  const callee = cut ?? flush
  const extent = replicas === undefined ? '' : replicas === 1 ? 'One replica of ' : `Each of ${replicas} replicas of `
  return {
    kind,
    target: kind === 'spike' ? 'traffic' : name,
    ...(callee !== undefined && { callee: String(callee) }),
    description: descriptions[kind](`${extent}${name}${operation === undefined ? '' : ` (${operation})`}`, fault),
    fault,
  }
}

function createSeries({ at, duration }: Timing, faults: readonly Entry[], isOutage = false): TriggerSeries {
  const times = { at: writeTime(at), ...(!ONCE.includes(kindOfFault(faults[0]!)) && { for: writeTime(duration) }) }
  return { isOutage, strengths: faults.map((fault) => createTrigger({ ...times, ...fault })) }
}

function listServiceTriggers(timing: Timing, spec: ServiceSpec): readonly TriggerSeries[] {
  const { name: service, replicas } = spec
  const series = (...faults: readonly Entry[]): TriggerSeries =>
    createSeries(
      timing,
      faults.map((fault) => ({ service, ...fault })),
    )
  const outage = (fault: Entry): TriggerSeries => createSeries(timing, [{ service, ...fault }], true)
  const callees = new Set(outgoingOf(spec).map(({ call }) => call.to))
  const cached = new Set(callsOf(spec).flatMap(({ call }) => (call.cache ? call.to : [])))
  return [
    series({ slow: 5 }, { slow: 2 }),
    series({ errors: '30%' }, { errors: '10%' }),
    outage({ errors: '100%' }),
    series({ deploy: true }),
    ...(replicas > 0 ? [outage({ crash: replicas })] : []),
    ...(replicas > 1 ? [series({ crash: Math.floor(replicas / 2) }), series({ errors: '100%', replicas: 1 })] : []),
    ...[...callees].map((cut) => outage({ cut })),
    ...[...cached].map((flush) => series({ flush })),
  ]
}

function listLoadTriggers(timing: Timing, { queues = [], traffic }: SystemSpec): readonly TriggerSeries[] {
  const spikes = (place: Entry, factors: readonly number[]): TriggerSeries =>
    createSeries(
      timing,
      factors.map((spike) => ({ ...place, spike })),
    )
  const bursts = queues.map(({ name, rate }) => {
    const usual = Math.max(5, (rate * timing.duration) / 1000)
    return createSeries(
      timing,
      [4, 1].map((factor) => ({ queue: name, burst: Math.min(100_000, Math.round(factor * usual)) })),
    )
  })
  const named = traffic.length > 1 ? traffic : []
  return [
    ...(traffic.length > 0 ? [spikes({}, [4, 2])] : []),
    ...named.flatMap(({ operation, to }) =>
      operation === undefined ? [] : spikes({ service: to, operation }, [6, 3]),
    ),
    ...bursts,
  ]
}

/** Lists the faults that can be injected into a system. */
export const listTriggers = (spec: SystemSpec, timing: Timing): readonly TriggerSeries[] => [
  ...spec.services.flatMap((service) => listServiceTriggers(timing, service)),
  ...listLoadTriggers(timing, spec),
]

/** Whether a fault tests what is special about a generated system of this shape. */
export function suitsShape({ queues, services, traffic }: SystemSpec, shape: Shape, series: TriggerSeries): boolean {
  const { callee, fault, kind, target } = series.strengths[0]!
  const place = callee ?? target
  const calls = services.flatMap(outgoingOf).flatMap(({ call }) => (call.to === place ? call : []))
  if (shape === 'outage') return series.isOutage && calls.length > 0 && calls.every(({ optional }) => optional)
  // No system survives errors that nothing retries.
  const isExposed = traffic.some(({ to }) => to === place) || calls.some(({ optional, retry }) => !(optional || retry))
  if (kind === 'errors' && isExposed) return false
  if (series.isOutage || (kind === 'deploy' && shape !== 'rollout' && shape !== 'longJobs')) return false
  if (shape === 'rollout') return kind === 'deploy' && services.some((it) => it.name === place && it.startupTime > 0)
  // A crash kills the running jobs, so no system survives it.
  if (shape === 'longJobs' && kind === 'crash') return false
  if (shape === 'longJobs') return queues!.some(({ consumer, name }) => [consumer, name].includes(place))
  if (shape !== 'rareOperation') return true
  const { operation } = traffic.at(-1)!
  const rare = operationsOf(services[0]!).find(({ name }) => name === operation)!
  return fault['operation'] === operation || rare.calls.some(({ to }) => to === place)
}

/** Replaces a system's faults with a trigger and any `others`, or removes them. */
export const withTrigger = (text: string, trigger?: Trigger, ...others: readonly Trigger[]): string =>
  edit(text, (document) => {
    removeItems(document, 'faults', () => true)
    if (!trigger) return
    const faults = document.createNode(
      [trigger, ...others].map(({ fault }) => document.createNode(fault, { flow: true })),
    )
    setPair(document, mapAt(document, []), 'faults', faults)
  })
