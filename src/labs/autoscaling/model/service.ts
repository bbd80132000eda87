import type { Millis } from '../../../base/units.ts'
import { countByPhase } from '../../../engines/autoscaling/fleet.ts'
import { poisson } from '../../../kits/poisson.ts'
import type { ScalingParams } from '../params/index.ts'
import { recordLatencies } from './latency.ts'
import { rateAt } from './load.ts'
import { trackAdmission, trackDeparture } from './tracking.ts'
import { type BatchQueue, MAX_BATCHES, type Traffic } from './traffic.ts'
import type { ScalingContext, ScalingWorld } from './world.ts'

/** Recomputes total capacity after the fleet or a parameter changes. */
export function updateCapacity(world: ScalingWorld, params: ScalingParams): void {
  const { ready, warming } = countByPhase(world.fleet)
  world.traffic.capacity = (ready + warming * params.warmSpeed) * (params.capacity / params.heavier / 1000)
}

/** Offered load in requests per second, including any user-triggered surge. */
export function offeredLoad(world: ScalingWorld, params: ScalingParams, now: Millis): number {
  const { surge } = world
  return rateAt(params, world.trace, now) * (now < surge.until ? surge.factor : 1)
}

/** Latency of a request that arrives now. It waits no longer than the client's timeout. */
export function expectedLatency({ traffic }: ScalingWorld, params: ScalingParams): Millis {
  const { waiting } = traffic.queue
  const wait = waiting === 0 ? 0 : waiting / (traffic.capacity * params.burstCpu)
  return params.serviceTime + Math.min(wait, params.patience)
}

/** Processes timeouts, arrivals and service since the last call. Request counts are always integers. */
export function processTraffic(world: ScalingWorld, ctx: ScalingContext): void {
  const { traffic } = world
  const { now, params } = ctx
  const span = now - traffic.until
  if (span <= 0) return
  const from = traffic.until
  traffic.until = now
  expireQueued(traffic, now - params.patience)
  trackDeparture(world, 'expired')
  const arrived = arrivals(world, ctx, from + span / 2, span) + traffic.manual
  traffic.manual = 0
  traffic.arrived += arrived
  const serviceRate = traffic.capacity * params.burstCpu
  traffic.credit += serviceRate * span
  const { refused } = traffic
  admit(traffic, params, from, span, arrived)
  trackAdmission(world, traffic.refused > refused)
  serve(world, params, from, serviceRate)
  trackDeparture(world, 'served')
  traffic.availableWork += traffic.capacity * span
}

/** Number of requests that arrive in an interval. */
function arrivals(world: ScalingWorld, ctx: ScalingContext, middle: Millis, span: Millis): number {
  const { traffic } = world
  const mean = (offeredLoad(world, ctx.params, middle) * span) / 1000
  if (ctx.params.arrivals === 'poisson') return poisson(mean, ctx.random.arrivals)
  traffic.owed += mean
  const whole = Math.floor(traffic.owed)
  traffic.owed -= whole
  return whole
}

/** Times out queued batches that finished arriving at or before `before`. */
function expireQueued(traffic: Traffic, before: Millis): void {
  const { queue } = traffic
  while (queue.batches > 0) {
    const at = queue.head
    if ((queue.from[at] as number) + (queue.span[at] as number) > before) return
    const left = queue.left[at] as number
    traffic.gaveUp += left
    traffic.failedAt = traffic.until
    queue.waiting -= left
    next(queue)
  }
}

function next(queue: BatchQueue): void {
  queue.head = (queue.head + 1) % MAX_BATCHES
  queue.batches -= 1
}

/** Queues the requests that can be served or fit in the queue, and rejects the rest. */
function admit(traffic: Traffic, params: ScalingParams, from: Millis, span: Millis, arrived: number): void {
  const { queue } = traffic
  const capacity = Math.floor(traffic.credit) + params.queueRoom - queue.waiting
  const admitted = arrived < capacity ? arrived : capacity > 0 ? capacity : 0
  traffic.refused += arrived - admitted
  if (admitted < arrived) traffic.failedAt = traffic.until
  if (admitted === 0) return
  queue.waiting += admitted
  if (queue.batches === MAX_BATCHES) {
    const last = (queue.head + MAX_BATCHES - 1) % MAX_BATCHES
    queue.left[last] = (queue.left[last] as number) + admitted
    queue.count[last] = (queue.count[last] as number) + admitted
    queue.span[last] = from + span - (queue.from[last] as number)
    return
  }
  const at = (queue.head + queue.batches) % MAX_BATCHES
  queue.from[at] = from
  queue.span[at] = span
  queue.count[at] = admitted
  queue.left[at] = admitted
  queue.batches += 1
}

/** Serves queued requests in FIFO order. Latency is queueing delay plus service time. */
function serve(world: ScalingWorld, params: ScalingParams, from: Millis, serviceRate: number): void {
  const { traffic } = world
  const { queue } = traffic
  const able = Math.floor(traffic.credit)
  let done = 0
  while (done < able && queue.batches > 0) {
    const at = queue.head
    const left = queue.left[at] as number
    const servedCount = left < able - done ? left : able - done
    recordBatchLatency(
      world,
      params,
      at,
      servedCount,
      from + done / serviceRate,
      from + (done + servedCount) / serviceRate,
    )
    done += servedCount
    queue.left[at] = left - servedCount
    if (servedCount === left) next(queue)
  }
  queue.waiting -= done
  traffic.credit -= queue.waiting === 0 ? Math.floor(traffic.credit) : done
  traffic.served += done
  traffic.work += done
}

/** Records the latencies of requests from one batch that are dequeued between `first` and `last`. */
function recordBatchLatency(
  world: ScalingWorld,
  params: ScalingParams,
  at: number,
  servedCount: number,
  first: Millis,
  last: Millis,
): void {
  const { latency, traffic } = world
  const { queue } = traffic
  const count = queue.count[at] as number
  const begun = count - (queue.left[at] as number)
  const span = queue.span[at] as number
  const start = queue.from[at] as number
  const firstWait = first - (start + (span * begun) / count)
  const lastWait = last - (start + (span * (begun + servedCount)) / count)
  const { serviceTime, latencyGoal } = params
  recordLatencies(
    latency,
    serviceTime + (firstWait > 0 ? firstWait : 0),
    serviceTime + (lastWait > 0 ? lastWait : 0),
    servedCount,
    latencyGoal,
    traffic.until,
  )
}
