import { formatDuration, formatNumber, formatQuantity } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { RunState } from '../../contract/run-state.ts'
import { recentHistoryRows } from '../../kits/control/loop.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type LoopWorld, SETTLING_TOLERANCE } from './model/index.ts'
import { type params, requiredInstances } from './params.ts'
import { observedShortfall } from './probes.ts'
import { PLOTTED_EVALUATIONS } from './view/data.ts'
import { isSwinging } from './view/swings.ts'

type LoopRunState = RunState<typeof params, LoopWorld>

/** Compares the instance count with the demand. Swings are given as a range, because they outpace the caption. */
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
  const { history } = world.loop
  const rows = recentHistoryRows(world.loop, PLOTTED_EVALUATIONS)
  const shortfall = requiredInstances(params, now) - ready
  const demand = `The load needs ${formatQuantity(needed, 'instances')}.`
  if (state !== 'enough' && isSwinging(world)) {
    const isUncompensated =
      params.delay > 0 && params.rule !== 'hand' && (params.cure === 'none' || params.cure === 'averages')
    const cause = isUncompensated ? ' Old metrics make the controller repeat its corrections.' : ''
    const counts = [ready, ...rows.map((at) => history.ready[at]!)].map(Math.round)
    return {
      tone: state === 'few' ? 'failed' : 'caution',
      text: `${demand} The count has **swung between ${Math.min(...counts)} and ${Math.max(...counts)}**.${cause}`,
    }
  }
  if (shortfall > SETTLING_TOLERANCE)
    return { tone: 'failed', text: `${demand} The service has **too few**, so it rejects requests.` }
  if (shortfall < -SETTLING_TOLERANCE)
    return { tone: 'caution', text: `${demand} The service has **too many**, so some are idle.` }
  return state === 'enough'
    ? { tone: 'fine', text: `${demand} The count has **settled** there.` }
    : { tone: 'caution', text: `${demand} The count has reached that target, but **has not settled yet**.` }
}

/** Lists the adjustments that led to a change of capacity state. */
export function evidence(part: number, { params, world: { loop } }: LoopRunState): DecisionEvidence | undefined {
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
