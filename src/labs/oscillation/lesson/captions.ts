import { formatDuration, formatNumber, formatQuantity } from '../../../base/units.ts'
import type { Caption, Evidence, RunState } from '../../../contract/lab.ts'
import { recentHistoryRows } from '../../../kits/control/loop.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type LoopWorld, SETTLING_TOLERANCE } from '../model/index.ts'
import { type params, requiredInstances } from '../params.ts'
import { observedShortfall } from '../probes.ts'
import { PLOTTED_EVALUATIONS } from '../view/data.ts'

type LoopRunState = RunState<typeof params, LoopWorld>

const tones = { enough: 'fine', few: 'failed', many: 'caution' } as const

/** Reports the instance count as a range, because it changes faster than the caption updates. */
export function caption({ now, params, world }: LoopRunState): Caption {
  const { ready, state } = world
  const needed = Math.round(requiredInstances(params, now))
  const then = Math.round(observedShortfall(world, params))
  if (params.blind)
    return {
      // The actual instance count is hidden from the user, so the caption's status colour must not depend on it.
      tone: 'idle',
      text:
        `**${formatQuantity(Math.abs(then), 'instances')} ${then < 0 ? 'too many' : 'missing'}**, as of ` +
        `${formatDuration(params.delay)} ago. Newer data is hidden.`,
    }
  const counts = [
    ready,
    ...recentHistoryRows(world.loop, PLOTTED_EVALUATIONS).map((at) => world.loop.history.ready[at]!),
  ].map(Math.round)
  const range = [...new Set([Math.min(...counts), Math.max(...counts)])]
    .map((count) => formatNumber(count))
    .join(' to ')
  return {
    // The demand can rise between two evaluations of the state.
    tone: requiredInstances(params, now) - ready > SETTLING_TOLERANCE ? 'failed' : tones[state],
    text: `The load needs ${formatQuantity(needed, 'instances')}. In the last 20 s the service had **${range}**.`,
  }
}

/** Lists the adjustments that led to a change of capacity state. */
export function evidence(part: number, { params, world: { loop } }: LoopRunState): Evidence | undefined {
  if (params.blind || !Object.values<number>(partRegistry.parts.balance).includes(part)) return undefined
  return {
    title: 'Recent adjustments, colored by whether capacity was too low or too high.',
    items: recentHistoryRows(loop, 10).map((at) => {
      const { event, needed, ordered, ready } = loop.history
      const order = Math.round(ordered[at]! * 10) / 10
      return {
        label: `${order > 0 ? '+' : ''}${formatNumber(order)}`,
        tone: needed[at]! - ready[at]! > 1 ? 'failed' : ready[at]! - needed[at]! > 1 ? 'caution' : 'fine',
        event: event[at]!,
      }
    }),
  }
}
