import type { Chart, Metric } from '../../contract/chart.ts'
import { lines, metric, series } from '../../contract/declare.ts'
import type { TimelineRows } from '../../contract/timeline.ts'
import type { params } from './params.ts'

/** The headline metrics of a run. */
export const metrics: readonly Metric<typeof params>[] = [
  metric('In sync', 'right', 'of {agents} agents', { tone: 'fine' }),
  metric('Out of sync', 'wrong', 'agents', { tone: 'caution' }),
  metric('Time to converge', 'reached', 'after the last change', { none: 'not converged yet' }),
  metric('Message rate', 'messageRate', 'on average'),
]

const seriesByStrategy = (probe: string) => [
  { ...series(`${probe}Push`, 'push', 'failed'), dash: 'wide' as const },
  series(`${probe}Ack`, 'push + ack', 'caution'),
  series(`${probe}Pull`, 'pull', 'dotted'),
  series(`${probe}Watch`, 'watch', 'fine'),
]

/** The lab's time series charts, in display order. */
export const charts: readonly Chart<typeof params>[] = [
  lines('wrong', 'Out of sync', 'agents', 'All agents are in sync.', seriesByStrategy('wrong'), {
    stepped: true,
    floor: 10,
    showsAllOf: 'way',
  }),
  lines('messages', 'Messages', 'per second', 'No messages yet.', seriesByStrategy('sent'), { showsAllOf: 'way' }),
  lines('requests', 'Requests', 'per second', 'No requests yet.', [
    series('askedPull', 'pull', 'dotted'),
    series('askedWatch', 'watch', 'fine'),
    series('peak', 'peak, selected strategy', 'dashed'),
  ]),
  lines('reached', 'Time to converge', 'ms', 'No change has arrived yet.', [
    series('reachedHalf', '50%'),
    series('reachedMost', '95%', 'dashed'),
    series('reached', '100%', 'dotted'),
  ]),
  lines('sent', 'Traffic', 'per second', 'No messages yet.', [series('sent', 'messages')]),
  lines('drift', 'Drift', 'agents', 'All agents are in sync.', [
    series('wrong', 'out of sync'),
    series('drifted', 'with a dead worker', 'failed'),
    series('repaired', 'repaired', 'fine'),
  ]),
  lines('revision', 'Changes of the desired state', '', 'No changes yet.', [series('revision', 'so far')], {
    stepped: true,
    floor: 4,
  }),
]

export const timeline: TimelineRows<typeof params> = {
  signal: ['revision'],
  response: ['messages'],
  result: [{ key: 'wrong', isMain: true }],
}
