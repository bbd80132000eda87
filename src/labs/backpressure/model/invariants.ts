import type { Invariant } from '../../../contract/lab.ts'
import { totalBuffered } from '../../../engines/backpressure/chain/chain.ts'
import type { QueueEdge } from '../../../engines/backpressure/machine.ts'
import type { Watermarks } from '../../../engines/backpressure/watermarks.ts'
import type { params } from '../params/index.ts'
import type { PressureWorld } from './world.ts'

export const invariants: readonly Invariant<typeof params, PressureWorld>[] = [
  {
    key: 'depth',
    label: 'Queue depth never exceeds capacity',
    holds: ({ config, designSlot, queue }) => (designSlot?.code ? undefined : queue.fifo.size <= config.capacity),
    unchecked: 'your code decides how many items the queue holds',
  },
  {
    key: 'offered',
    label: 'Offered = accepted + rejected + timed out + blocked',
    holds: ({ audit, queue, totals }) =>
      queue.offered === audit.offered &&
      queue.blocked.size === audit.blocked &&
      audit.offered === audit.accepted + totals.rejected + totals.abandoned + audit.blocked,
  },
  {
    key: 'accepted',
    label: 'Accepted = processed + queued + in service + dropped',
    holds: ({ audit, busy, queue, totals }) =>
      queue.accepted === audit.accepted &&
      busy === audit.inService &&
      audit.accepted === audit.ended + queue.fifo.size + audit.inService + totals.dropped,
  },
  {
    key: 'marks',
    label: 'The state changes only at the watermarks',
    holds: ({ audit }) => audit.watermarkViolations === 0,
  },
  {
    key: 'buffers',
    label: 'Every item in the three buffers is accounted for',
    holds: ({ chain }, { system }) =>
      system === 'queue'
        ? undefined
        : chain.offered === chain.delivered + chain.tooMany + chain.overloaded + chain.lost + totalBuffered(chain),
    unchecked: 'the network buffers are disabled',
  },
  {
    key: 'credit',
    label: 'No producer exceeds its credit',
    holds: ({ credit, producers, subscriptions }, { reaction }) => {
      if (reaction !== 'credit') return undefined
      for (let index = 0; index < producers.length; index += 1) {
        const outstanding = subscriptions[index]?.outstanding ?? 0
        if (outstanding > credit.prefetch || (producers[index]?.demand ?? 0) > outstanding) return false
      }
      return true
    },
    unchecked: 'credit-based flow control is off',
  },
]

/** Whether the queue is full at this depth, computed independently of the engine. */
const isFull = ({ rule, capacity, high }: Watermarks, depth: number): boolean =>
  depth >= capacity || (rule === 'bands' && depth > high)

/** Whether backpressure may start at this depth. */
function canStartPressure(marks: Watermarks, depth: number): boolean {
  if (isFull(marks, depth)) return true
  const { high, low, rule } = marks
  if (depth < 1) return false
  return rule === 'watermarks' ? depth > high : rule === 'bands' ? depth >= low : depth >= high
}

/** Whether backpressure may end at this depth. */
function canEndPressure(marks: Watermarks, depth: number): boolean {
  if (depth === 0) return true
  if (canStartPressure(marks, depth)) return false
  const { hysteresis, low, rule } = marks
  if (rule === 'drain') return false
  return rule === 'bands' || !hysteresis || depth < low
}

/** Whether the watermarks permit this transition at this depth. */
export function isValidTransition(edge: QueueEdge, marks: Watermarks, depth: number): boolean {
  switch (edge) {
    case 'presses':
      return canStartPressure(marks, depth)
    case 'relaxes':
      return canEndPressure(marks, depth)
    case 'fillsUp':
      return isFull(marks, depth)
    case 'eases':
      return !isFull(marks, depth)
    default:
      return true
  }
}
