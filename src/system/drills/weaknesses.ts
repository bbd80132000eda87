import type { ParamValues } from '../../contract/param.ts'
import { parseKey } from '../format/address.ts'
import type { Value } from '../format/edit.ts'
import { findExternalOwner } from '../format/external.ts'
import type { NumberField } from '../format/field.ts'
import { UNLIMITED } from '../format/limits.ts'
import { callsOf, outgoingOf, queueNames } from '../format/operations.ts'
import { listSettings, type SpecSetting } from '../format/settings.ts'
import type { FaultKind, SystemSpec } from '../format/types.ts'
import type { FieldValue } from '../format/values.ts'
import { toYamlValue } from '../format/write.ts'
import { formatValue, isFact } from './changes.ts'
import type { Dice } from './dice.ts'
import type { Trigger } from './triggers.ts'
import { roundUp, writeTime } from './values.ts'

/** A change that does no harm until a trigger occurs. The field names appear in the CLI's JSON. */
export interface Weakness {
  /** The setting or combination, without its place: `retry.attempts`, or `layeredRetries`. */
  readonly kind: string
  /** The services, calls and queues whose settings it changes. */
  readonly scopes: readonly string[]
  readonly description: string
  /** The change from the solution, by parameter key. Null removes a key. */
  readonly set: Readonly<Record<string, Value | null>>
}

export interface Candidate extends Weakness {
  /** The same change as a parameter value, if it is one. A run with it needs no other text to be compiled. */
  readonly params?: ParamValues
  /** True if it raises a limit or removes a mechanism, such as a longer timeout or no retry. False if it lowers one. */
  readonly loosens?: boolean
}

/** The same change at several strengths, strongest first. */
export type WeaknessSeries = readonly Candidate[]

// Each candidate costs a run, so the next patterns leave out those that are known to do no harm.

/** Capacity settings. Raising or removing one is never treated as a weakness. */
const CAPACITIES = /^(replicas|cores|maxConnections|capacity|partitions|autoscaler\.max|rateLimit|memory)/
const ONLY_IN_RELEASES = /^(rollingUpdate|preStop|terminationGracePeriod|earlyLivenessProbe)/
const NOT_IN_RELEASES = /^(autoscaler|breaker|cache|layeredRetries|loadShedding|outlierDetection|rateLimit)/

// Settings that seldom matter under extra load. They are skipped for generated systems, which are cheap to replace.
const UNDER_LOAD =
  /^(retry|breaker|outlier|eager|balancer|maxDeliveries|\w+ssProbe|autoscaler|cache\.|loadShedding\.[^t])/
const SELDOM: Partial<Record<FaultKind, RegExp>> = {
  slow: UNDER_LOAD,
  spike: UNDER_LOAD,
  burst: UNDER_LOAD,
  flush: UNDER_LOAD,
  errors:
    /^(workers|queue|cores|memory|pools|timeout|loadShed|rateLimit|maxConn|autoscaler|\w+ssProbe|cache|layered|retry\.(ji|maxB))/,
  crash: /^(queue|memory|pools|loadShed|maxConn|autoscaler|\w+ssProbe|breaker|outlier|balancer|layered|retry\.)/,
  cut: /^(cores|pools|rateLimit|maxConn|autoscaler|\w+ssProbe|outlier|balancer|eager|retry|breaker\.)/,
  deploy: /^(workers|queue|cores|memory|pools|timeout|retry|balancer|eager|deepProbe|optional|\w+ssProbe\.)/,
}
/** Raising or removing these limits matters only in an overload, which a well-run system does not reach. */
const LIMITS =
  /^(workers|queue|pools|loadShedding|maxDeliveries|retry\.(attempts|budget)|preStop|terminationGracePeriod)/

const FACTORS = [20, 8, 3]

/** Returns the services and queues within `distance` calls of a trigger that wait for it, or whose load it raises. */
function findPath({ queues = [], services }: SystemSpec, trigger: Trigger, distance: number): ReadonlySet<string> {
  const { callee, kind, target } = trigger
  const links = [
    ...services.flatMap((service) => outgoingOf(service).map(({ call }) => [service.name, call.to] as const)),
    ...queues.map(({ consumer, name }) => [name, consumer] as const),
  ]
  function reach(start: string, from: 0 | 1): Iterable<string> {
    const found = new Map([[start, 0]])
    for (const [name, steps] of found)
      for (const link of steps < distance ? links : [])
        if (link[from] === name && !found.has(link[1 - from]!)) found.set(link[1 - from]!, steps + 1)
    return found.keys()
  }
  if (kind === 'spike') return new Set([...services, ...queues].map(({ name }) => name))
  const isCacheServer = services.flatMap(callsOf).filter(({ call }) => call.cache?.server === (callee ?? target))
  const loaded = ['flush', 'burst', 'deploy'].includes(kind) ? reach(callee ?? target, 0) : []
  return new Set([...reach(callee ?? target, 1), ...loaded, ...isCacheServer.map(({ call }) => call.to)])
}

function scaleNumber(field: NumberField, value: number, factor: number): number {
  const scaled = value * factor
  const rounded = field.kind === 'ratio' || field.kind === 'number' ? Number(scaled.toPrecision(1)) : roundUp(scaled)
  return Math.min(field.max, Math.max(field.min, rounded))
}

/** Lists other values of a setting, as series from the most to the least extreme. */
function listOtherValues(
  { field, value }: SpecSetting,
  kind: string,
  factors: readonly number[],
): readonly (readonly FieldValue[])[] {
  const isUndeclared = value === field.default && !kind.includes('.')
  if (isUndeclared && (field.kind === 'switch' || field.kind === 'choice')) return []
  if (field.kind === 'switch') return [[!value]]
  if (field.kind === 'choice') return Object.keys(field.options).map((option) => [option])
  if (field.kind === 'amount') return [[{ value: 1, percent: true }], [{ value: 0, percent: false }]]
  if (value === 0 || value === UNLIMITED) return []
  const scale = (by: readonly number[]): readonly number[] =>
    by.map((factor) => scaleNumber(field, Number(value), factor))
  const unlimited = Object.keys(field.valueNames ?? {}).map((named) => [Number(named)])
  return [scale(factors.map((factor) => 1 / factor)), ...(CAPACITIES.test(kind) ? [] : [scale(factors), ...unlimited])]
}

function changeSetting(setting: SpecSetting, kind: string, factors: readonly number[]): readonly WeaknessSeries[] {
  const { field, key, scope, value } = setting
  const before = formatValue(field, value)
  return listOtherValues(setting, kind, factors).map((values) =>
    [...new Set(values)]
      .filter((other) => formatValue(field, other) !== before)
      .map((other) => ({
        kind,
        scopes: [scope],
        description: `${key} is ${formatValue(field, other)} instead of ${before}.`,
        set: { [key]: toYamlValue(field, other) },
        loosens: other > value || (other === 0 && field.kind === 'duration'),
        ...(typeof other !== 'object' && !field.structural && { params: { [key]: other } }),
      })),
  )
}

/** Lists the changes that the field table allows: another value for a setting, or a mechanism removed. */
export function listFieldWeaknesses(
  spec: SystemSpec,
  path: ReadonlySet<string>,
  factors = FACTORS,
): readonly WeaknessSeries[] {
  const queues = queueNames(spec)
  const callees = new Map(spec.services.flatMap(callsOf).map(({ call, key }) => [key, call.to]))
  const removals = new Map<string, Candidate>()
  const changes = listSettings(spec).flatMap((setting) => {
    const { key, scope } = setting
    const { address, rest } = parseKey(key, queues)
    const isPool = address.kind === 'pool'
    const kind = [...(isPool ? ['pools'] : []), ...rest].join('.')
    // The clients' own settings define what counts as harm.
    if (address.kind === 'traffic' || isFact(kind) || findExternalOwner(spec, key)) return []
    const ends = [
      address.kind === 'queue' ? address.queue : address.service,
      isPool ? address.target : callees.get(scope),
    ]
    if (!ends.every((name) => name === undefined || path.has(name))) return []
    const mechanism = key.slice(0, key.lastIndexOf('.'))
    if ((isPool || rest.length > 1) && !CAPACITIES.test(kind))
      removals.set(mechanism, {
        kind: kind.split('.')[0]!,
        scopes: [scope],
        description: `${mechanism} is missing.`,
        set: { [mechanism]: null },
        loosens: true,
      })
    return changeSetting(setting, kind, factors)
  })
  return [...changes, ...[...removals.values()].map((removal) => [removal])]
}

/** Lists the combinations that recur in public incident reports. */
function listKnownWeaknesses(spec: SystemSpec, path: ReadonlySet<string>): readonly WeaknessSeries[] {
  const services = spec.services.filter(({ external, name }) => path.has(name) && !external)
  const calls = services.flatMap(callsOf).filter(({ call }) => path.has(call.to))
  const timed = calls.filter(({ call }) => call.timeout > 0)
  const scopes = timed.map(({ key }) => key)
  const layeredRetries = [5, 3].map((factor) => ({
    kind: 'layeredRetries',
    scopes,
    description: `${scopes.join(', ')}: each call makes 5 attempts without backoff, with a short timeout.`,
    set: Object.fromEntries(
      timed.flatMap(({ call, key }): [string, Value][] => [
        [`${key}.retry`, { attempts: 5 }],
        [`${key}.timeout`, writeTime(roundUp(call.timeout / factor))],
      ]),
    ),
  }))
  const one = (kind: string, scope: string, description: string, set: Weakness['set']): Weakness => ({
    kind,
    scopes: [scope],
    description,
    set: Object.fromEntries(Object.entries(set).map(([key, value]) => [`${scope}.${key}`, value])),
  })
  const callers = services.filter(({ name }) => calls.some(({ operation }) => operation.service.name === name))
  const deepProbes = callers.flatMap(({ name }) =>
    ['liveness', 'readiness'].map((probe) =>
      ['200ms', '500ms', '1s'].map((timeout) =>
        one('deepProbe', name, `The ${probe} probe of ${name} checks its dependencies within ${timeout}.`, {
          [`${probe}Probe`]: { period: '5s', timeout, failureThreshold: 2, checkDependencies: true },
        }),
      ),
    ),
  )
  const earlyProbes = services
    .filter(({ startupTime }) => startupTime > 4000)
    .map(({ name }) => [
      one('earlyLivenessProbe', name, `The liveness probe of ${name} restarts a replica before it has started.`, {
        startupProbe: false,
        livenessProbe: { period: '2s', failureThreshold: 2 },
      }),
    ])
  const eager = calls.flatMap(({ call, key }) => [
    [
      one('eagerBreaker', key, `The breaker of ${key} opens for a minute after two failures in a row.`, {
        breaker: { profile: 'gobreaker', failures: 1, openWait: '60s' },
      }),
    ],
    [
      one('eagerEjection', key, `A single error makes ${key} eject a replica of ${call.to}, even the last one.`, {
        outlierDetection: { consecutiveErrors: 1, maxEjectionPercent: '100%', panicThreshold: 0 },
      }),
    ],
  ])
  return [...(timed.length > 1 ? [layeredRetries] : []), ...deepProbes, ...earlyProbes, ...eager]
}

/** Which weaknesses a drill may have. */
export interface Choice {
  /** The most calls between the trigger and the weakness. */
  readonly distance: number
  readonly skipped: readonly string[]
  readonly withKnown: boolean
  /** A service that gets no weakness, nor do the calls to it. */
  readonly spared?: string
  /** Skips those that seldom matter under the trigger. */
  readonly isLikely?: boolean
}

export const ANY_WEAKNESS: Choice = { distance: Infinity, skipped: [], withKnown: true }

/**
 * These kinds, like the known combinations, cause outages so reliably that they would dominate the drills. Each drill
 * therefore excludes them at random.
 */
const EASY_KINDS = ['replicas', 'cores', 'optional', 'maxDeliveries']

export const chooseWeaknesses = (dice: Dice): Choice => ({
  distance: dice.pick([1, 2, Infinity]),
  skipped: EASY_KINDS.filter(() => dice.chance(0.7)),
  withKnown: dice.chance(0.35),
})

/** Lists the changes that could turn a trigger into an outage. Some of them may make the system invalid. */
export function listWeaknesses(
  spec: SystemSpec,
  trigger: Trigger,
  { distance, isLikely, skipped, spared, withKnown }: Choice,
): WeaknessSeries[] {
  const path = new Set([...findPath(spec, trigger, distance)].filter((name) => name !== spared))
  const isSeldom = ({ kind, loosens }: Candidate) => SELDOM[trigger.kind]?.test(kind) || (loosens && LIMITS.test(kind))
  const idle = trigger.kind === 'deploy' ? NOT_IN_RELEASES : ONLY_IN_RELEASES
  const crashes = Number(trigger.fault['crash'] ?? 0)
  const leavesEnoughToCrash = ({ set }: Weakness): boolean =>
    Number(set[`${trigger.target}.replicas`] ?? crashes) >= crashes
  return [...listFieldWeaknesses(spec, path), ...(withKnown ? listKnownWeaknesses(spec, path) : [])]
    .map((series) => series.filter((weakness) => leavesEnoughToCrash(weakness) && !idle.test(weakness.kind)))
    .filter(([first]) => first && !skipped.includes(first.kind) && !(isLikely && isSeldom(first)))
}
