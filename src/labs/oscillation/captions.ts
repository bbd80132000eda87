import { formatCount, formatDuration, formatNumber, formatPercent } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import { defineCaption, type Inquiry } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { CONTROL_PERIOD, recentHistoryRows } from '../../kits/control/loop.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type LoopEvent, type LoopWorld, SETTLING_TOLERANCE } from './model/index.ts'
import { type params, requiredInstances } from './params.ts'
import { observedShortfall } from './probes.ts'
import { PLOTTED_EVALUATIONS } from './view/data.ts'
import { isJittering, isSwinging } from './view/swings.ts'

type LoopRunState = RunState<typeof params, LoopWorld>

const { balance, loop: loopEdges } = partRegistry.parts

const instances = (count: number): string => formatCount(Math.round(count), 'instances')

// The actual instance count is hidden from the user, so the tone must not depend on it.
const observed = defineCaption(
  'observed',
  'idle',
  ({ missed, delay }: Numbers<'missed' | 'delay'>) =>
    `**${instances(Math.abs(missed))} ${Math.round(missed) < 0 ? 'too many' : 'missing'}**, ` +
    `as of ${formatDuration(delay)} ago. Newer data is hidden.`,
)

const swinging = defineCaption(
  'swinging',
  'failed',
  ({
    needed,
    lowest,
    highest,
    isDelayed,
  }: Numbers<'needed' | 'lowest' | 'highest'> & { readonly isDelayed: boolean }) =>
    `The load needs ${instances(needed)}. The count has **swung between ${Math.round(lowest)} and ${Math.round(highest)}**.` +
    (isDelayed ? ' Old metrics make the controller repeat its corrections.' : ''),
)

const jittering = defineCaption(
  'jittering',
  'caution',
  ({ needed, lowest, highest }: Numbers<'needed' | 'lowest' | 'highest'>) =>
    `The load needs ${instances(needed)}. The count has **varied between ${Math.round(lowest)} and ${Math.round(highest)}**.`,
)

const adjusting = defineCaption(
  'adjusting',
  ({ needed, ready }) => (needed - ready > SETTLING_TOLERANCE ? 'failed' : 'caution'),
  ({ needed, ready }: Numbers<'needed' | 'ready'>) => {
    const demand = `The load needs ${instances(needed)}.`
    if (needed - ready > SETTLING_TOLERANCE) return `${demand} The service has **too few**, so it rejects requests.`
    if (ready - needed > SETTLING_TOLERANCE) return `${demand} The service has **too many**, so some are idle.`
    return `${demand} The count has reached that target, but **has not settled yet**.`
  },
)

const settled = defineCaption(
  'settled',
  'fine',
  ({ needed }: Numbers<'needed'>) => `The load needs ${instances(needed)}. The count has **settled** there.`,
)

/** Whether the controller corrects an error again before it sees the result of its last correction. */
const repeatsCorrections = ({ cure, delay, rule, wait }: LoopRunState['params']): boolean =>
  delay > 0 && rule !== 'hand' && cure !== 'remembers' && !(cure === 'waits' && wait >= delay)

/** Compares the instance count with the demand. Swings are given as a range, because they outpace the caption. */
export function caption({ latest, now, params, world }: LoopRunState): Caption {
  const { ready, state } = world
  if (params.blind)
    return observed({ missed: observedShortfall(world, params), delay: params.delay }, latest(loopEdges.looks))
  const needed = requiredInstances(params, now)
  const miss = latest(balance.lacks, balance.exceeds, balance.overshoots, balance.undershoots)
  const counts = [
    ready,
    ...recentHistoryRows(world.loop, PLOTTED_EVALUATIONS).map((at) => world.loop.history.ready[at]!),
  ]
  const range = { needed, lowest: Math.min(...counts), highest: Math.max(...counts) }
  const hasSteadyLoad = now - world.changedAt > PLOTTED_EVALUATIONS * CONTROL_PERIOD || world.changedAt === 0
  if (params.noise > 0 && hasSteadyLoad && isJittering(world, needed - ready)) return jittering(range, miss)
  if (state !== 'enough')
    return isSwinging(world)
      ? swinging({ ...range, isDelayed: repeatsCorrections(params) }, miss)
      : adjusting({ needed, ready }, miss)
  if (Math.abs(needed - ready) > SETTLING_TOLERANCE) return adjusting({ needed, ready })
  return settled({ needed }, latest(loopEdges.lacks, loopEdges.exceeds, loopEdges.fits, loopEdges.waits))
}

/** Says what moved the count away from the demand, with the state at that evaluation. */
function describeCause({ now, params, world }: LoopRunState): string {
  const { delay, gain, noise, rule } = params
  if (now - world.changedAt <= CONTROL_PERIOD)
    return `The load changed, and now needs ${instances(requiredInstances(params, now))}.`
  if (rule === 'hand') return 'The count follows only manual adjustments.'
  if (repeatsCorrections(params))
    return (
      `The controller acts every ${formatDuration(CONTROL_PERIOD)} on metrics that are ${formatDuration(delay)} old, so it ` +
      'corrects the same error again before it sees the result.'
    )
  if (rule === 'thresholds')
    return `The controller moves in fixed steps of ${instances(params.step)}, whatever the size of the error.`
  if (gain > 1) return `Each correction is ${formatNumber(gain)} times the error, so it goes past the target.`
  if (rule !== 'share') return 'The integral term keeps correcting for past errors after the target is reached.'
  return noise > 0
    ? 'The controller follows a noisy reading of the demand.'
    : `Each correction removes only ${formatPercent(gain)} of the error.`
}

/** Tells why the count left the demand, and by how much. */
export function account(inquiry: Inquiry<typeof params, LoopWorld, LoopEvent>): string | undefined {
  const { now, occurrence, params } = inquiry
  const needed = instances(requiredInstances(params, now))
  if (!occurrence) return `The load now needs ${needed}. The controller reacts at its next evaluation.`
  const { idle, missing } = occurrence.values
  if (params.blind || (idle ?? missing) === undefined) return undefined
  const result =
    idle === undefined
      ? `${formatCount(missing!, 'instances')} short, so requests were rejected`
      : `${formatCount(idle, 'instances')} above the demand`
  return `${describeCause(inquiry)} That left the service ${result}.`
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
