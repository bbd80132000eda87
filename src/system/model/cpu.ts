import type { Millis } from '../../base/units.ts'
import { PROCESSING } from '../../kits/requests/calls.ts'
import { continueRequest } from './calls.ts'
import type { SystemContext } from './context.ts'
import type { OperationPlan } from './operation-plan.ts'
import type { ServicePlan } from './plan.ts'
import {
  addThread,
  advanceRunQueue,
  createRunQueue,
  nextFinish,
  QUOTA_PERIOD,
  type RunQueue,
  removeThread,
} from './run-queue.ts'
import type { SystemWorld } from './world.ts'

// Connects the requests of a service that has `cores` to its replicas' run queues.

/**
 * Linux's base time slice, used as a health probe's CPU time. Under processor sharing, the probe then takes as long as
 * if every other runnable thread ran for one slice first.
 */
const TIME_SLICE: Millis = 3

/**
 * The offset between the CPU quota periods of consecutive replicas. It is the period divided by the golden ratio, which
 * staggers any number of replicas evenly.
 */
const PERIOD_OFFSET: Millis = 61.8

/** Returns the CPU time of a health probe. It never exceeds that of the default operation. */
export const probeCpuTime = ({ cores }: ServicePlan, { cpuRatio, timing }: OperationPlan): Millis =>
  cores > 0 ? Math.min(TIME_SLICE, cpuRatio * timing.serviceTime) : 0

/** Returns a replica's run queue, brought up to date. */
function runQueueOf(world: SystemWorld, service: ServicePlan, slot: number, now: Millis): RunQueue {
  const { runQueues } = world.services[service.index]!
  while (runQueues.length <= slot) runQueues.push(createRunQueue((runQueues.length * PERIOD_OFFSET) % QUOTA_PERIOD))
  advanceRunQueue(runQueues[slot]!, service.cores, now)
  return runQueues[slot]!
}

/** Schedules an event for the next thread to finish, unless an earlier one is pending. */
function scheduleWake(world: SystemWorld, service: ServicePlan, slot: number, ctx: SystemContext): void {
  const queue = world.services[service.index]!.runQueues[slot]!
  const due = nextFinish(queue, world.requests.calls, service.cores)
  if (due >= queue.wakeAt) return
  queue.wakeAt = due
  ctx.at(due, { type: 'cpu', service: service.index, slot })
}

/** Adds a request to its replica's run queue for `work` ms of CPU time, followed by `wait` ms that need no CPU. */
export function startCpuWork(world: SystemWorld, row: number, work: Millis, wait: Millis, ctx: SystemContext): void {
  const { calls } = world.requests
  const service = ctx.plan.bySlot[calls.service[row]!]!
  const slot = calls.service[row]! - service.firstSlot
  calls.waitAfterCpu[row] = wait
  addThread(runQueueOf(world, service, slot, ctx.now), calls, row, work)
  scheduleWake(world, service, slot, ctx)
}

/** Frees the CPU of a request that was cancelled or whose process has ended. */
export function stopCpuWork(world: SystemWorld, row: number, ctx: SystemContext): void {
  const { calls } = world.requests
  if (calls.runQueueIndex[row]! < 0) return
  const service = ctx.plan.bySlot[calls.service[row]!]!
  const slot = calls.service[row]! - service.firstSlot
  removeThread(runQueueOf(world, service, slot, ctx.now), calls, row)
  scheduleWake(world, service, slot, ctx)
}

/** Lets the threads that have had their CPU time continue. */
export function finishCpuWork(world: SystemWorld, service: ServicePlan, slot: number, ctx: SystemContext): void {
  const { calls } = world.requests
  const { runQueues, slowedBy } = world.services[service.index]!
  if (runQueues[slot]!.wakeAt !== ctx.now) return
  const queue = runQueueOf(world, service, slot, ctx.now)
  ctx.because(slowedBy)
  while (nextFinish(queue, calls, service.cores) <= ctx.now) {
    const row = queue.rows[0]!
    removeThread(queue, calls, row)
    ctx.because(calls.sentBy[row]!)
    // Only a probe on a separate port runs without a worker.
    if (calls.phase[row] === PROCESSING) ctx.kit.finishWorkAt(world, row, ctx.now + calls.waitAfterCpu[row]!, ctx)
    else continueRequest(world, row, ctx)
  }
  queue.wakeAt = Infinity
  scheduleWake(world, service, slot, ctx)
}

/** Applies a changed CPU limit. The time so far has already been accounted with the old one. */
export function rescheduleCpu(world: SystemWorld, service: ServicePlan, ctx: SystemContext): void {
  for (const slot of world.services[service.index]!.runQueues.keys()) scheduleWake(world, service, slot, ctx)
}
