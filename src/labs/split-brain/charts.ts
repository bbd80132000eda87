import type { Chart, Metric } from '../../contract/chart.ts'
import { bars, lines, metric, referenceLine, series, when } from '../../contract/declare.ts'
import type { params } from './params.ts'

const EMPTY = 'Nothing to show yet.'
const decisions = [
  series('largeSide', 'committed', 'fine'),
  series('smallSide', 'committed by minority', 'suspect'),
  series('refused', 'rejected', 'refused'),
  series('unanswered', 'timed out', 'failed'),
]
const harm = [series('lost', 'lost', 'failed'), series('contradicted', 'conflicting', 'dashed')]
const queue = [series('queued', 'waiting'), series('changed', 'renumbered', 'dashed')]
const reach = [series('leaderReach', 'newest leader', 'fine'), series('oldLeaderReach', 'old leader', 'caution')]
const steps = { stepped: true, floor: 2 }

/** The lab's time series charts, in display order. */
export const charts: readonly Chart<typeof params>[] = [
  bars('decisions', 'Writes', 'per second', EMPTY, decisions),
  lines('leaders', 'Concurrent leaders', '', EMPTY, [series('leaders', 'acting as leader')], steps),
  lines('term', 'Highest term', '', EMPTY, [series('term', 'term')], steps),
  bars('reads', 'Reads', 'per second', EMPTY, [series('fresh', 'fresh', 'fine'), series('stale', 'stale', 'failed')]),
  lines('harm', 'Lost and conflicting writes', 'so far', EMPTY, harm, steps),
  lines<typeof params>('queue', 'Queued writes', '', EMPTY, queue, { shownWhen: when('minority', 'queue') }),
  lines('time', 'Commit latency', 'ms', EMPTY, [series('p50', 'p50', 'solid'), series('p95', 'p95', 'dashed')]),
  bars('messages', 'Messages', 'per second', EMPTY, [series('messages', 'sent', 'idle')]),
  lines('reach', 'Nodes in reach', '', 'There is no leader.', reach, {
    stepped: true,
    floor: 6,
    marks: [referenceLine('quorum {copiesNeeded}', ({ copiesNeeded }) => copiesNeeded)],
  }),
]

/** The headline metrics of a run. */
export const metrics: readonly Metric<typeof params>[] = [
  metric('Writes committed', 'decided', 'of {asked}', { phrase: 'of {asked} writes committed', tone: 'fine' }),
  metric('Writes rejected', 'refused', 'and {unanswered} timed out', { tone: 'failed' }),
  metric('Failover time', 'takeover', 'until a new leader', { none: 'no new leader yet' }),
  metric('Lost writes', 'lost', 'after commit', { phrase: 'committed [write|writes] lost' }),
]
