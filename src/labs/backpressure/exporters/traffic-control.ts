import { fileText, formatComments } from '../../../formats/export.ts'
import { type QueueExportSettings, roundSignificant } from './settings.ts'

/** Exports a Linux tc qdisc: codel or pfifo. */
export function exportTrafficControl({ queue }: QueueExportSettings): string {
  const { capacity, interval, overflow, target } = queue
  const kind = overflow === 'codel' ? 'codel' : 'pfifo'
  return fileText([
    ...formatComments('#', [
      'This qdisc queues outgoing packets below TCP. Each item corresponds to one packet.',
      overflow === 'codel'
        ? 'noecn drops packets, as in the simulation. With ecn they are marked instead.'
        : 'pfifo drops new packets when full. codel would also limit queue delay.',
      overflow === 'dropOldest' ? 'pfifo_head_drop drops the oldest packet instead.' : undefined,
      'Apply this at the bottleneck. If the bottleneck is elsewhere, shape to just below its rate.',
    ]),
    kind === 'codel'
      ? `tc qdisc replace dev eth0 root codel limit ${capacity} target ${span(target)} interval ${span(interval)} noecn`
      : `tc qdisc replace dev eth0 root ${overflow === 'dropOldest' ? 'pfifo_head_drop' : 'pfifo'} limit ${capacity}`,
    'tc -s qdisc show dev eth0',
  ])
}

/** Formats a duration for tc. */
const span = (time: number): string =>
  Number.isInteger(time) ? `${time}ms` : `${Math.round(roundSignificant(time) * 1000)}us`
