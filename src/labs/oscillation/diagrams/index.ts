import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import type { Diagram } from '../../../contract/lab.ts'
import type { Move, MoveDetails } from '../../../contract/step.ts'
import { type LoopWorld, SETTLING_TOLERANCE } from '../model/index.ts'
import { type params, requiredInstances } from '../params.ts'
import { observedInstances, observedShortfall } from '../probes.ts'
import { isSwinging } from '../view/swings.ts'

/** Gives the error that the controller saw, and what it did about it. */
function describeEvaluation({ key, params: values, world }: Move<typeof params, LoopWorld>): MoveDetails {
  const error = observedShortfall(world, values)
  const count = (instances: number): string => formatCount(Math.round(Math.abs(instances) * 100) / 100, 'instances')
  const age = values.delay > 0 ? `Metrics from ${formatDuration(values.delay)} ago show` : 'The metrics show'
  const seen = `${age} ${count(error)} ${error < 0 ? 'too many' : 'missing'}`
  const { order } = world.acted
  const limit = error < 0 ? 0 : values.most
  if (order === 0 && error !== 0 && key !== 'waits' && world.ready === limit)
    return { object: 'correction', reason: `${seen}, but the count is at its limit of ${limit}.` }
  const action = order === 0 ? 'changes nothing' : `${order > 0 ? 'adds' : 'removes'} ${count(order)}`
  const reason =
    key === 'waits'
      ? `${seen}, but the ${formatDuration(values.wait)} cooldown is not over.`
      : `${seen}, and the controller ${action}.`
  return { object: 'correction', reason }
}

export const diagrams: readonly Diagram<typeof params, LoopWorld>[] = [
  {
    key: 'loop',
    tab: 'Control loop',
    highlight: (world, values) => ({
      current: [],
      notes: {
        picture: formatNumber(Math.round(observedInstances(world, values))),
        instances: values.blind ? 'hidden' : formatNumber(Math.round(world.ready)),
      },
    }),
    omits: ({ cure }) => ['full', 'empty', ...(cure === 'waits' ? [] : ['waits'])],
    describeMove: describeEvaluation,
  },
  {
    key: 'balance',
    tab: 'Capacity states',
    highlight: (world, values, now) => {
      const { ready, state } = world
      const isOnTarget = Math.abs(requiredInstances(values, now) - ready) <= SETTLING_TOLERANCE
      const isSettling = state !== 'enough' && isOnTarget && !isSwinging(world)
      return { current: [state], notes: isSettling ? { [state]: 'settling' } : {} }
    },
    omits: () => ['exceeds'],
    describeMove: () => ({ object: 'actual' }),
  },
]
