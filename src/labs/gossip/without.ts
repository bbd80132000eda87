import type { Millis } from '../../base/units.ts'
import { defineWithout } from '../../contract/without.ts'
import { areIndependent, isOnItsWay } from './model/concurrent-rumors.ts'
import { type GossipWorld, NEVER, type RumorSpread } from './model/world.ts'
import type { GossipParams, params } from './params/index.ts'
import { probes } from './probes.ts'

const hasNextRumor = ({ rumorEvery, rumorRate }: GossipParams): boolean => rumorRate > 0 || rumorEvery > 0

const listIncomplete = (world: GossipWorld): readonly RumorSpread[] =>
  [world, ...world.concurrent].filter(({ complete, number }) => number !== 0 && complete === NEVER)

/**
 * Lists the unfinished rumors that count as having missed nodes. A rumor that has died out counts at once, as in the
 * picture. During a partition it counts only from a fixed age, so that gossip and direct mail, which stop at different
 * times, are compared fairly. A rumor that no later one replaces counts from that age even if it is still spreading.
 */
function listOverdue(world: GossipWorld, values: GossipParams, now: Millis): readonly RumorSpread[] {
  const doublings = 32 - Math.clz32(values.nodes)
  const isDue = ({ began }: RumorSpread): boolean =>
    !hasNextRumor(values) || now - began >= (doublings + 1) * world.timePerDoubling
  return listIncomplete(world).filter((spread) =>
    isOnItsWay(spread, values) ? isDue(spread) && areIndependent(values) : isDue(spread) || !world.replicas.partitioned,
  )
}

const countUninformed = ({ replicas }: GossipWorld, spreads: readonly RumorSpread[]): number =>
  spreads.reduce((sum, { rumor }) => sum + replicas.up - rumor.informed, 0)

/** Counts the running nodes that rumors did not reach. */
const countMisses = (world: GossipWorld, values: GossipParams, now: Millis): number =>
  world.missedNodes + countUninformed(world, listOverdue(world, values, now))

/** Counts the nodes that overdue rumors have not reached yet, but still can. */
function countLate(world: GossipWorld, values: GossipParams, now: Millis): number {
  const late = listOverdue(world, values, now).filter((spread) => isOnItsWay(spread, values))
  return countUninformed(world, late)
}

/** If all of a source's messages are lost, its rumor misses every other node. Direct mail sends too many for that. */
function countUnspread(world: GossipWorld, values: GossipParams, now: Millis): number {
  const unspread = listOverdue(world, values, now).filter(({ rumor }) => rumor.informed <= 1)
  return world.unspreadNodes + countUninformed(world, unspread)
}

/** The mean time that a node waited for a rumor. A node that a rumor has not reached is still waiting. */
function measureMeanWait(world: GossipWorld, _: GossipParams, now: Millis): Millis {
  let waited = world.waited + world.missedNodes * now - world.missedSince
  let nodes = world.totals.news + world.missedNodes
  for (const { began, rumor } of listIncomplete(world)) {
    const waiting = world.replicas.up - rumor.informed
    waited += waiting * (now - began)
    nodes += waiting
  }
  return waited / nodes
}

/** Counts the stopped nodes that no peer has declared dead, including those that have restarted since. */
const countUndetected = ({ detector, replicas, stats }: GossipWorld): number =>
  stats.neverDetected + (detector === 'off' ? replicas.nodes.used - replicas.up : stats.undetected.length)

/**
 * The same rumors when their source sends each to every node once. Without rumors, the same cluster with no failure
 * detector.
 */
export const without = defineWithout<typeof params, GossipWorld>({
  name: ({ rumors }) => (rumors ? 'gossip' : 'failure detection'),
  set: ({ rumors }) => (rumors ? { forwards: false, antiEntropy: 0 } : { watch: 'off' }),
  hint: ({ loss, rumors }, { replicas }) => {
    if (!rumors) return replicas.up === replicas.nodes.used ? 'Crash a node.' : ''
    if (loss > 0) return ''
    return replicas.lastStopped < 0 ? 'Raise the message loss.' : 'This compares rumors, not crash detection.'
  },
  gains: {
    missed: {
      label: 'Missed rumor deliveries',
      text: '{n} rumor {delivery was|deliveries were} missed',
      read: countMisses,
      waiting: countLate,
      overdueText: '{n} rumor {delivery was|deliveries were} missed or overdue',
      margin: 2,
      isNoisy: true,
      causes: ['overtaken', 'unspread'],
    },
    undetected: {
      label: 'Undetected failures',
      text: '{n} {failure|failures} went undetected',
      read: (world, { rumors }) => (rumors ? 0 : countUndetected(world)),
    },
  },
  furtherGains: {
    unnoticed: { label: 'Undetected crashes', text: '{n} {crash|crashes} went undetected', read: countUndetected },
  },
  downsides: {
    falseDeaths: {
      label: 'False positives',
      text: 'a running node was declared dead {n} {time|times}',
      read: ({ stats }, { rumors }) => (rumors ? 0 : stats.falseDeaths),
    },
    messages: {
      label: 'Messages sent',
      isInternal: true,
      text: 'the nodes sent {n} {message|messages}',
      read: (world, values, now) =>
        probes[values.rumors ? 'rumorTraffic' : 'memberTraffic'].read(world, values, now) * values.nodes,
      isNoisy: true,
    },
  },
  effects: {
    wait: {
      label: 'Mean wait for a rumor',
      isStatistic: true,
      text: 'the average node waited {n} for a rumor',
      read: measureMeanWait,
      unit: 'ms',
      margin: 50,
      isNoisy: true,
    },
    peakRate: {
      label: 'Peak messages per second',
      text: 'the nodes sent up to {n} {message|messages} in a second',
      read: ({ messageRate }) => messageRate.peak,
      topic: 'messages',
      isPeak: true,
      isNoisy: true,
      isInternal: true,
    },
    detection: {
      label: 'Time to detect a failure',
      isStatistic: true,
      text: 'detecting a failure took up to {n}',
      read: (world, values, now) => (values.rumors ? NaN : probes.firstKnew.read(world, values, now)),
      unit: 'ms',
      margin: 250,
      isNoisy: true,
    },
  },
  causes: {
    unspread: {
      label: 'Deliveries of rumors that did not spread',
      text: '{n} {was|were} of rumors stuck at their source',
      read: countUnspread,
      margin: 2,
      isNoisy: true,
    },
    overtaken: {
      label: 'Deliveries overtaken by the next rumor',
      text: '{n} {was|were} still pending when a new rumor began',
      read: ({ overtakenNodes }) => overtakenNodes,
      margin: 2,
      isNoisy: true,
    },
  },
})
