import type { CauseDeclaration } from '../../../design/causes.ts'
import { offeredLoad } from '../model/service.ts'
import type { ScalingContext, ScalingWorld } from '../model/world.ts'

/** The utilization below which instances count as idle, if there is more than the minimum. */
const IDLE = 0.3
/** The difference from the actual utilization beyond which a late reading counts as out of date. */
const STALE = 0.1

const shortage = 'so requests queue and fail.'

/** The ways in which a user-designed autoscaler misses a goal. */
export const causes = {
  holds: {
    below: ['servedShare'],
    text: ({ state }) => `${state} adds nothing while the load exceeds the capacity of all instances, ${shortage}`,
    needsExit: true,
  },
  addsTooFew: {
    below: ['servedShare'],
    text: ({ state }) => `${state} adds too few instances for the load, ${shortage}`,
  },
  removesTooMany: {
    below: ['servedShare'],
    text: ({ state }) => `${state} removes instances that the load needs, ${shortage}`,
  },
  keepsIdle: {
    above: ['desired', 'instanceHours'],
    text: ({ state }) => `${state} removes nothing although the load is low, so idle instances keep running.`,
    needsExit: true,
  },
  addsEarly: {
    above: ['addedEarly', 'instanceHours'],
    text: ({ state }) => `${state} adds an instance before the load has risen.`,
  },
  addsAgain: {
    above: ['actions', 'desired', 'instanceHours'],
    text: ({ state }) =>
      `${state} adds an instance while another is still starting. CPU stays high until that one is ready, so the ` +
      'autoscaler overshoots.',
  },
  actsOnStale: {
    above: ['actions'],
    text: ({ state }) => `${state} scales although its CPU reading is out of date: it describes an earlier situation.`,
  },
  reverses: { above: ['flaps'], text: ({ state }) => `${state} reverses the previous scaling action.` },
} as const satisfies Readonly<Record<string, CauseDeclaration>>

/** One evaluation of a design, before its decision is applied to the fleet. */
interface Evaluation {
  readonly current: number
  readonly desired: number
  readonly starting: number
  readonly isEarly: boolean
  readonly isReversal: boolean
}

/** Returns the harm that an evaluation does. */
export function listCauses(
  world: ScalingWorld,
  { now, params }: ScalingContext,
  { current, desired, isEarly, isReversal, starting }: Evaluation,
): readonly (keyof typeof causes)[] {
  const change = desired - current
  const needed = (offeredLoad(world, params, now) * params.heavier) / params.capacity
  const isShort = needed > desired && desired < params.maxInstances
  const isStale = params.metricLag > 0 && Math.abs(world.observed.cpu - world.traffic.utilisation) > STALE
  const applies: Readonly<Record<keyof typeof causes, boolean>> = {
    // Once a removal has caused a shortage, the cooldown that follows is not the cause.
    holds: isShort && change === 0 && !world.designSlot!.blamed.some(({ cause }) => cause === 'removesTooMany'),
    addsTooFew: isShort && change > 0,
    removesTooMany: isShort && change < 0,
    keepsIdle: change >= 0 && current > params.minInstances && needed < IDLE * current,
    addsEarly: isEarly,
    addsAgain: change > 0 && starting > 0,
    actsOnStale: change !== 0 && isStale,
    reverses: isReversal,
  }
  return (Object.keys(applies) as (keyof typeof causes)[]).filter((cause) => applies[cause])
}
