import type { Millis } from '../../base/units.ts'
import { defineWithout } from '../../contract/without.ts'
import { arrivalTimeAt, itemAt } from '../../engines/backpressure/timed-queue.ts'
import { countBacklog, longestWait, totalWait } from './model/backlog.ts'
import type { PressureWorld } from './model/world.ts'
import { overdue } from './overdue.ts'
import type { PressureParams, params } from './params/index.ts'
import { probes } from './probes.ts'

/** The shortest wait at a producer that counts as a cost of backpressure, or as a sign that an incident is not over. */
const NOTABLE_WAIT: Millis = 400

/**
 * The mean latency over served items and, counting their wait so far, items that are queued, blocked or in a backlog.
 */
function measureMeanLatency(world: PressureWorld, { keepsBacklog }: PressureParams, now: Millis): Millis {
  const { backlogWaits, latencies, queue, senders, totals } = world
  const backlogs = keepsBacklog ? senders.backlogs : []
  let sum = backlogs.reduce((waits, backlog) => waits + totalWait(backlog, now), totals.latency)
  for (const items of [queue.fifo, queue.blocked])
    for (let index = 0; index < items.size; index += 1)
      sum += now - arrivalTimeAt(items, index) + (backlogWaits[itemAt(items, index)] ?? 0)
  return sum / (latencies.total + queue.fifo.size + queue.blocked.size + countBacklog(backlogs))
}

/** The same producers when nothing slows them down, and a full queue rejects their items. */
export const without = defineWithout<typeof params, PressureWorld>({
  name: ({ limiter }) => (limiter === 'none' ? 'backpressure' : 'backpressure and the limit'),
  set: ({ overflow }) => ({
    reaction: 'ignore',
    overflow: overflow === 'dropOldest' ? overflow : 'reject',
    limiter: 'none',
    obeys: false,
  }),
  isOff: ({ limiter, obeys, overflow, reaction, system }) =>
    system === 'queue'
      ? reaction === 'ignore' && overflow !== 'block' && overflow !== 'codel' && limiter === 'none'
      : !obeys,
  hint: ({ consumerState }) => (consumerState === 'up' ? 'Stop the consumers.' : ''),
  hasLatentFault: ({ senders }, now) => longestWait(senders.backlogs, now) >= NOTABLE_WAIT,
  gains: {
    lost: {
      label: 'Items lost or overdue',
      causes: ['dropped'],
      text: '{n} {item was|items were} lost or overdue',
      read: (world, values, now) => probes.lost.read(world, values, now) + overdue.count(world, values, now),
      waiting: overdue.count,
      isNoisy: true,
    },
  },
  downsides: {
    backlogWait: {
      label: 'Longest wait at a producer',
      text: 'the longest wait at a producer was {n}',
      read: ({ senders, totals }, { keepsBacklog }, now) =>
        keepsBacklog ? Math.max(totals.longestBacklogWait, longestWait(senders.backlogs, now)) : NaN,
      unit: 'ms',
      isStatistic: true,
      margin: NOTABLE_WAIT,
    },
    sent: {
      label: 'Items sent',
      text: 'the producers sent {n} {item|items}',
      read: probes.sent.read,
      isBenefit: true,
      countsAttempts: true,
      margin: 20,
    },
    // CoDel drops items to keep this low, so its losses alone would be half of the comparison.
    latency: {
      label: 'p99 latency',
      isMomentary: true,
      topic: 'latency',
      text: 'the p99 latency is {n}',
      read: probes.p99.read,
      unit: 'ms',
      margin: 400,
      isNoisy: true,
    },
  },
  effects: {
    served: {
      label: 'Items served',
      text: '{n} {item was|items were} served',
      read: ({ latencies }) => latencies.total,
      isBenefit: true,
      margin: 20,
    },
    meanLatency: {
      label: 'Mean latency',
      isStatistic: true,
      text: 'the mean latency was {n}',
      read: measureMeanLatency,
      unit: 'ms',
      margin: 100,
      isNoisy: true,
      topic: 'latency',
    },
    signals: {
      label: 'Backpressure signals',
      text: 'the queue sent {n} {signal|signals}',
      read: ({ totals }) => totals.signals,
      margin: 2,
      isNoisy: true,
      isInternal: true,
    },
  },
  causes: {
    dropped: {
      label: 'Items dropped from the queue',
      text: 'the queue dropped {n} {item|items}',
      read: ({ totals }) => totals.dropped,
      isNoisy: true,
    },
  },
})
