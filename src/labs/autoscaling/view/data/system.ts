import type { Millis } from '../../../../base/units.ts'
import { countByPhase } from '../../../../engines/autoscaling/fleet.ts'
import { hasSharedCooldown, instanceLimits } from '../../model/config.ts'
import { actionsSince, type DecisionRecord, decisionAt, lastDecision } from '../../model/decision-log.ts'
import { describeMetric } from '../../model/metric-units.ts'
import { offeredLoad } from '../../model/service.ts'
import type { ScalingWorld } from '../../model/world.ts'
import type { ScalingParams } from '../../params/index.ts'

/** Data for the system overview. */
export interface ScalingSystemData {
  readonly now: Millis
  /** Offered load, followed by the capacity of all serving instances, in requests per second. */
  readonly load: number
  readonly capacity: number
  /** Mean CPU utilization of the serving instances. */
  readonly cpu: number
  /** Whether the user's design scales the fleet, with thresholds of its own. */
  readonly isDesigned: boolean
  /** Whether the load has stayed the same over the evaluations shown. */
  readonly isSteady: boolean
  readonly desired: number
  readonly counts: Readonly<Record<'pending' | 'starting' | 'warming' | 'ready' | 'terminating', number>>
  /** Time until the next starting instance is up, or NaN if none is starting. */
  readonly startupLeft: Millis
  readonly isOverloaded: boolean
  readonly queued: number
  /** Queued requests that have already waited longer than the latency target. */
  readonly late: number
  /** The longest that the queue can get before requests are rejected or time out. */
  readonly queueCapacity: number
  /** Requests that were rejected or timed out. */
  readonly failed: number
  /** False if the limits allow only one instance count, so that there is no autoscaler to draw. */
  readonly canScale: boolean
  readonly isFlapping: boolean
  /** The change in instance count and the reading behind the decision that the caption reports. */
  readonly change: number
  readonly reading: string
  /** The desired count before the recent evaluations and after each of them. */
  readonly history: readonly number[]
  /** Total number of scaling actions. */
  readonly actions: number
  /** Remaining cooldown, or NaN if none is active. */
  readonly cooldownLeft: Millis
  /** The cooldown after scaling up, or NaN if the policy has no such setting or is the user's. */
  readonly cooldown: Millis
}

/** Number of recent evaluations shown. */
const EVALUATIONS_SHOWN = 64
/** The load is called steady only after this many evaluations. */
const STEADY_EVALUATIONS = 8
/** How long a scaling action is reported. */
const ACTION_DISPLAY_DURATION: Millis = 20_000
/** Number of direction reversals within the window below that counts as flapping. */
const FLAPPING_REVERSALS = 4
const FLAPPING_WINDOW: Millis = 900_000

/** Returns the evaluation that made the last scaling action, while that is recent. */
export const findRecentAction = ({ decisionLog, marks }: ScalingWorld, now: Millis): DecisionRecord | undefined =>
  marks.actionAt >= 0 && now - marks.actionAt <= ACTION_DISPLAY_DURATION
    ? decisionAt(decisionLog, marks.decisionIndex)
    : undefined

export const isFlapping = ({ decisionLog }: ScalingWorld, now: Millis): boolean =>
  actionsSince(decisionLog, now - FLAPPING_WINDOW).reversals >= FLAPPING_REVERSALS

export function canScale(params: ScalingParams): boolean {
  const { min, max } = instanceLimits(params)
  return min < max
}

/** Counts the queued requests whose batch had arrived by `before`. */
function countQueuedBefore({ traffic: { queue } }: ScalingWorld, before: Millis): number {
  let count = 0
  for (let batch = 0; batch < queue.batches; batch += 1) {
    const slot = (queue.head + batch) % queue.from.length
    if (queue.from[slot]! + queue.span[slot]! > before) break
    count += queue.left[slot]!
  }
  return count
}

/** A user's design does not say which metric it used, so the CPU reading that it was given stands for it. */
function describeReading({ designSlot }: ScalingWorld, record: DecisionRecord | undefined): string {
  if (record && record.measure !== 'nothing') return describeMetric(record.measure, record.measured)
  return designSlot && record && !Number.isNaN(record.cpu) ? describeMetric('cpu', record.cpu) : 'no metric'
}

export function readSystem(world: ScalingWorld, params: ScalingParams, now: Millis): ScalingSystemData {
  const { autoscaler, fleet, decisionLog, traffic } = world
  const { scaler } = autoscaler
  const first = Math.max(0, decisionLog.total - EVALUATIONS_SHOWN)
  const decisions = Array.from({ length: decisionLog.total - first }, (_, i) => decisionAt(decisionLog, first + i))
  const reported = findRecentAction(world, now) ?? lastDecision(decisionLog)
  const load = offeredLoad(world, params, now)
  return {
    now,
    load,
    capacity: traffic.capacity * params.burstCpu * 1000,
    cpu: traffic.utilisation,
    isDesigned: world.designSlot !== undefined,
    isSteady:
      world.surge.until <= 0 &&
      decisions.length >= STEADY_EVALUATIONS &&
      decisions.every(({ at }) => offeredLoad(world, params, at) === load),
    desired: fleet.desired,
    counts: { ...countByPhase(fleet) },
    startupLeft: (fleet.instances.find(({ phase }) => phase === 'starting')?.due ?? NaN) - now,
    isOverloaded: traffic.queue.waiting > traffic.capacity * 500,
    queued: traffic.queue.waiting,
    late: countQueuedBefore(world, now - params.latencyGoal),
    queueCapacity: Math.max(1, Math.ceil(Math.min(params.queueRoom, (load * params.patience) / 1000))),
    failed: traffic.refused + traffic.gaveUp,
    canScale: canScale(params),
    isFlapping: isFlapping(world, now),
    change: reported ? reported.desired - reported.current : 0,
    reading: describeReading(world, reported),
    history: [decisions[0]?.current ?? fleet.desired, ...decisions.map(({ desired }) => desired)],
    actions: decisionLog.actions,
    cooldownLeft: scaler.state === 'cooldown.waiting' ? scaler.since + scaler.cooldown - now : NaN,
    cooldown: hasSharedCooldown(params) && !world.designSlot ? params.cooldownUp : NaN,
  }
}
