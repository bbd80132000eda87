import { formatCount, formatPercent, type Millis } from '../../base/units.ts'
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

type Variant = readonly [description: string, fault: Entry]

function createSeries(
  { at, duration }: Timing,
  place: Pick<Trigger, 'kind' | 'target' | 'callee'>,
  variants: readonly Variant[],
  isOutage = false,
): TriggerSeries {
  const times = { at: writeTime(at), ...(!ONCE.includes(place.kind) && { for: writeTime(duration) }) }
  return {
    isOutage,
    strengths: variants.map(([description, fault]) => ({ ...place, description, fault: { ...times, ...fault } })),
  }
}

function listServiceTriggers(timing: Timing, spec: ServiceSpec): readonly TriggerSeries[] {
  const { name: service, replicas } = spec
  const series = (kind: FaultKind, variants: readonly Variant[], isOutage = false): TriggerSeries =>
    createSeries(
      timing,
      { kind, target: service },
      variants.map(([description, fault]) => [description, { service, ...fault }]),
      isOutage,
    )
  const link = (kind: 'cut' | 'flush', callee: string, description: string): TriggerSeries =>
    createSeries(
      timing,
      { kind, target: service, callee },
      [[description, { service, [kind]: callee }]],
      kind === 'cut',
    )
  const slow = (factor: number): Variant => [`${service} becomes ${factor}× slower.`, { slow: factor }]
  const errors = (rate: number): Variant => [
    `${service} fails ${formatPercent(rate)} of its requests.`,
    { errors: `${100 * rate}%` },
  ]
  const crash = (count: number): Variant => [
    `${service} loses ${formatCount(count, 'replicas')} in a crash.`,
    { crash: count },
  ]
  const partial = [
    series('crash', [crash(Math.floor(replicas / 2))]),
    series('errors', [[`One replica of ${service} fails every request.`, { errors: '100%', replicas: 1 }]]),
  ]
  const callees = new Set(outgoingOf(spec).map(({ call }) => call.to))
  const cached = new Set(callsOf(spec).flatMap(({ call }) => (call.cache ? call.to : [])))
  return [
    series('slow', [5, 2].map(slow)),
    series('errors', [0.3, 0.1].map(errors)),
    series('errors', [errors(1)], true),
    series('deploy', [[`A healthy version of ${service} is released.`, { deploy: true }]]),
    ...(replicas > 0 ? [series('crash', [[`${service} crashes completely.`, { crash: replicas }]], true)] : []),
    ...(replicas > 1 ? partial : []),
    ...[...callees].map((callee) => link('cut', callee, `The link from ${service} to ${callee} is cut.`)),
    ...[...cached].map((callee) => link('flush', callee, `The cache of ${service} for ${callee} is emptied.`)),
  ]
}

function listLoadTriggers(timing: Timing, { queues = [], traffic }: SystemSpec): readonly TriggerSeries[] {
  const spike = (what: string, place: Entry, factors: readonly number[]): TriggerSeries =>
    createSeries(
      timing,
      { kind: 'spike', target: 'traffic' },
      factors.map((factor) => [`${what} rises to ${factor}× its usual level.`, { ...place, spike: factor }]),
    )
  const bursts = queues.map(({ name, rate }) => {
    const usual = Math.max(5, (rate * timing.duration) / 1000)
    const sizes = [4, 1].map((factor) => Math.min(100_000, Math.round(factor * usual)))
    return createSeries(
      timing,
      { kind: 'burst', target: name },
      sizes.map((burst) => [`${burst} messages arrive in ${name} at once.`, { queue: name, burst }]),
    )
  })
  const named = traffic.length > 1 ? traffic : []
  return [
    ...(traffic.length > 0 ? [spike('The traffic', {}, [4, 2])] : []),
    ...named.flatMap(({ operation, to }) =>
      operation === undefined ? [] : spike(`The traffic to ${to} (${operation})`, { service: to, operation }, [6, 3]),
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
