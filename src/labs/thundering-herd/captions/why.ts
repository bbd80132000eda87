import { formatCount, formatDuration, formatEventTime, formatNumber } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { coreSpeed } from '../model/reads.ts'
import type { HerdEvent, HerdWorld } from '../model/world.ts'
import type { params } from '../params.ts'
import { formatQueries } from './index.ts'

type HerdInquiry = Inquiry<typeof params, HerdWorld, HerdEvent>

const { entry, read, refresh } = partRegistry.parts

const formatQueryTime = ({ rules }: HerdWorld): string => formatDuration(rules.recomputeTime / coreSpeed(rules))

/** Says why the latest refresh began. */
function describeTrigger({ latest, world: { trace } }: HerdInquiry): string {
  const { from, state } = trace.history.findLast((each) => each.from <= trace.herd.from) ?? trace.history[0]!
  if (state === 'fresh') return `The key became due for an early refresh at ${formatEventTime(trace.herd.from)}.`
  const isDeleted = latest(entry.drops, entry.dropsStale)?.time === from
  return `The key ${isDeleted ? 'was deleted' : 'expired'} at ${formatEventTime(from)}.`
}

function describeMissingLock({ world: { rules } }: HerdInquiry): string {
  if (rules.scope === 'none') return 'Without request coalescing'
  if (rules.guards !== 'all' && rules.scope !== 'lease') return `With a lock only for ${rules.guards} entries`
  if (rules.scope === 'process') return 'With coalescing only within each server'
  return rules.followerPatience > 0 && rules.followerPatience < rules.lockTtl
    ? `With a lock wait timeout of ${formatDuration(rules.followerPatience)}`
    : `With a lock that expires after ${formatDuration(rules.lockTtl)}`
}

function explainStampede(inquiry: HerdInquiry, copies: number): string {
  const { rules } = inquiry.world
  const slowdown = rules.databaseKind === 'shared' ? 'slow each other down on' : 'queue for'
  const cost = copies > rules.cores ? `, and these ${slowdown} the database’s ${formatCount(rules.cores, 'cores')}` : ''
  return (
    `${describeTrigger(inquiry)} Recomputing it takes ${formatQueryTime(inquiry.world)} on an idle database, and ` +
    `meanwhile reads keep arriving at ${formatNumber(rules.arrivalRate)} per second. ${describeMissingLock(inquiry)}, ` +
    `${formatNumber(copies)} readers each started the same query${cost}.`
  )
}

function explainLoss({ now, occurrence, world }: HerdInquiry): string {
  const { cache, rules, watched } = world
  const result =
    occurrence!.part === entry.ages
      ? `Readers get the stale value for up to ${formatDuration(rules.grace)} while it is refreshed.`
      : `Readers have no value until a query finishes, which takes ${formatQueryTime(world)} on an idle database.`
  if (occurrence!.part === entry.drops || occurrence!.part === entry.dropsStale)
    return `A write or purge deleted the key, so even its stale value is gone. ${result}`
  const refreshing =
    cache.running[watched]! > 0
      ? ', before its refresh had finished'
      : rules.early === 'never'
        ? ', and early refresh is off'
        : ', with no early refresh running'
  return (
    `The value expired ${formatDuration(Math.round(now - cache.storedAt[watched]!))} after it was ` +
    `stored${refreshing}. ${result}`
  )
}

function explainFailure({ caption, occurrence, world: { rules } }: HerdInquiry): string | undefined {
  if (rules.database === 'down')
    return 'The database is down, so every query fails. The cache has no value that it may serve instead, so the read fails too.'
  if (hasKind(caption, 'crashed'))
    return (
      'The reader that held the lock ended without storing a value or releasing the lock. ' +
      `No other reader may query until its lock TTL of ${formatDuration(rules.lockTtl)} runs out.`
    )
  if (occurrence!.part !== read.givesUp) return undefined
  return (
    'The cache had no usable value, and another reader held the lock. ' +
    `This reader failed after ${formatDuration(Math.round(occurrence!.values['waited']!))} without a result from that refresh.`
  )
}

function explainLoad({ caption, world }: HerdInquiry): string {
  const { cache, queries, rules } = world
  const entries = cache.state.length
  const subject = entries > 1 ? `Each of the ${formatNumber(entries)} cache entries` : 'The key'
  return (
    `${subject} needs a query to refresh it, ` +
    `which takes ${formatQueryTime(world)} on a core of its own. ` +
    `With this one, the database had ${formatQueries(queries.used)} for ${formatCount(rules.cores, 'cores')}.` +
    (hasKind(caption, 'failedReads') ? ` A read fails once it has waited ${formatDuration(rules.patience)}.` : '')
  )
}

/** Tells why queries were duplicated, the key was lost, or a read failed. */
export function account(inquiry: HerdInquiry): string | undefined {
  const { caption, occurrence, world } = inquiry
  if (hasKind(caption, 'down') && !caption!.figures!['isFailing'])
    return 'The database is down, so the value cannot be refreshed. Reads succeed only while the cached value may be served.'
  switch (occurrence?.part) {
    case undefined:
      return 'The cache starts with a fresh value, and no read has needed the database yet.'
    case refresh.repeats:
      return explainStampede(inquiry, occurrence.values['copies']!)
    case entry.expires:
    case entry.ages:
    case entry.graceEnds:
    case entry.drops:
    case entry.dropsStale:
      return explainLoss(inquiry)
    case read.fails:
    case read.givesUp:
      return explainFailure(inquiry)
    case read.storesOutdated:
      return (
        `A query read version ${occurrence.values['stored']}, and a write changed the data before it finished. ` +
        `No lease stopped it from storing that result, which stays cached for up to ${formatDuration(world.rules.ttl)}.`
      )
    default:
      return caption && occurrence?.part === read.queries ? explainLoad(inquiry) : undefined
  }
}
