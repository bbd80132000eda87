import type { Edit, Growth, Remedy } from '../../../contract/system/remedies.ts'
import { log2 } from '../../../sim/exact.ts'
import { parseKey } from '../../format/address.ts'
import { queueNames } from '../../format/operations.ts'
import { parseSystem } from '../../format/parse.ts'
import { listSettings } from '../../format/settings.ts'
import type { SystemSpec } from '../../format/types.ts'
import { listWarnings } from '../../format/warnings/index.ts'
import { writeValues } from '../../format/write.ts'
import { listRisks } from './risks.ts'

/** The settings that are capacity, by the kind of their owner and their key, with their price relative to a replica. */
const resources: Readonly<Record<string, readonly [noun: string, weight: number]>> = {
  'service replicas': ['replicas', 1],
  'service autoscaler.min': ['replicas', 1],
  'service cores': ['cores', 0.9],
  'service memory.limit': ['memory', 0.9],
  'service workers': ['workers', 0.85],
  'service autoscaler.max': ['maximum replicas', 0.5],
  'service maxConnections': ['connections', 0.5],
  'service queue': ['queue capacity', 0.5],
  'pool size': ['pooled connections', 0.5],
  'queue capacity': ['capacity', 0.25],
  'queue partitions': ['partitions', 0.25],
}

function listGrowth(spec: SystemSpec, before: ReadonlyMap<string, unknown>): readonly Growth[] {
  const queues = queueNames(spec)
  const grown = listSettings(spec).flatMap(({ key, scope, value }): Growth | readonly [] => {
    if (!(Number(value) > Number(before.get(key)))) return []
    const { address, rest } = parseKey(key, queues)
    const [noun, weight] = resources[`${address.kind} ${rest.join('.')}`] ?? []
    const factor = Number(value) / (Number(before.get(key)) || 1)
    return weight === undefined ? [] : { resource: `${noun} of ${scope}`, factor, weight }
  })
  return grown.filter(({ resource }, i) => grown.findIndex((other) => other.resource === resource) === i)
}

/** A new autoscaler costs about as much as more workers, although its replicas run only under load. */
const listNewAutoscalers = ({ services }: SystemSpec, before: ReadonlyMap<string, unknown>): readonly Growth[] =>
  services.flatMap(({ autoscaler, name, replicas }) =>
    autoscaler && !before.has(`${name}.autoscaler.max`)
      ? { resource: `replicas of ${name} under load`, factor: autoscaler.max / replicas, weight: 0.88 }
      : [],
  )

/** The cap on the distance between a setting's old and new value, measured in doublings. */
const MAX_DISTANCE = 1

function measureDistance(spec: SystemSpec, before: ReadonlyMap<string, unknown>, keys: readonly string[]): number {
  const moves = listSettings(spec).map(({ key, value }) =>
    keys.includes(key) && typeof value === 'number' ? Math.abs(log2(value / Number(before.get(key)))) || 0 : 0,
  )
  return Math.min(
    MAX_DISTANCE,
    moves.reduce((longest, move) => Math.max(longest, move), 0),
  )
}

/**
 * Lists each warning's scope and its message without numbers, so that a warning still matches after a value changes.
 */
const listWarned = (text: string, spec: SystemSpec) =>
  listWarnings(text, spec).map(({ message, scope }) => ({
    scope,
    kind: message.replace(/(?<=: .*)\d[\d,.]*( ?(ms|s|min|h)\b)?/g, ''),
  }))

const onlyIn = (own: ReturnType<typeof listWarned>, others: ReturnType<typeof listWarned>) =>
  own.filter(({ kind }) => others.every((other) => other.kind !== kind))

/**
 * Whether a change merely sidesteps a crash fault by adding replicas. A fault that crashes all of several replicas
 * represents a service-wide outage, which would hit extra replicas too. The crash of a sole replica represents a
 * machine failure, so adding replicas is a valid fix for it.
 */
const evadesCrash = (before: SystemSpec, after: SystemSpec): boolean =>
  before.faults.some(({ kind, service, value }) => {
    const [then, now] = [before, after].map(({ services }) => services.find(({ name }) => name === service))
    if (kind !== 'crash' || !then || !now || value < then.replicas || value === 1) return false
    return now.replicas > then.replicas || (now.autoscaler?.min ?? 0) > (then.autoscaler?.min ?? 0)
  })

export function applyRemedy(text: string, set: Remedy['set']): Edit | undefined {
  const before = parseSystem(text).spec!
  const edited = writeValues(text, set)
  const { spec } = parseSystem(edited)
  if (!spec || JSON.stringify(spec) === JSON.stringify(before) || evadesCrash(before, spec)) return undefined
  const then = listWarned(text, before)
  const now = listWarned(edited, spec)
  const added = onlyIn(now, then)
  const removed = onlyIn(then, now)
  // Reject a change that adds a warning, unless it replaces one in the same scope. For example, a liveness probe that
  // no longer kills starting replicas may get a different warning instead.
  if (added.length > removed.length || added.some(({ scope }) => removed.every((other) => other.scope !== scope)))
    return undefined
  const values = new Map(listSettings(before).map(({ key, value }) => [key, value]))
  return {
    spec: edited,
    growth: [...listGrowth(spec, values), ...listNewAutoscalers(spec, values)],
    distance: measureDistance(spec, values, Object.keys(set)),
    addsMechanism: listSettings(spec).some(({ key }) => !values.has(key)),
    risks: listRisks(spec, Object.keys(set)),
    followsWarning: removed.some(({ kind }) =>
      Object.keys(set).some((key) => kind.includes(`“${key.split('.').at(-1)}”`)),
    ),
  }
}
