import type { Millis } from '../../../base/units.ts'
import { blameWarmup } from '../../mechanisms/warmup/why.ts'
import { isActive } from '../../model/controllers/pool.ts'
import { listPods } from '../../model/controllers/workload.ts'
import { type CallEvidence, RATE_MEMORY, type ServiceEvidence } from '../../model/diagnosis-state.ts'
import { samplePace } from '../../model/pace.ts'
import type { Plan } from '../../model/plan.ts'
import { countPending } from '../../model/symptoms.ts'
import type { ServiceState, SystemWorld } from '../../model/world.ts'

/** The target sample size, in attempts. Evidence from earlier seconds is kept only if the last second had fewer. */
const MIN_SAMPLE = 20
/** The longest time constant with which old evidence decays, in mean inter-arrival times of at least 1 s each. */
const MEMORY = 5
const SECOND: Millis = 1000
/** The allowance for sampling error in `CallEvidence.pending`, since pending calls are counted only once per second. */
const CHANCE: Millis = 2 * SECOND
/** A decayed count below this value is treated as 0. */
export const FADED = 0.5

export const countFailures = ({ errors, rejected, timeouts }: CallEvidence): number => errors + timeouts + rejected
export const countAttempts = (call: CallEvidence): number => call.succeeded + countFailures(call)

/** Returns the ratio of `count` to a call's attempts, or 0 if `count` has decayed below `FADED`. */
export const ratioOf = (call: CallEvidence, count: number): number => (count < FADED ? 0 : count / countAttempts(call))

/** The time that an attempt takes: as measured, or as the pending calls imply (Little's law) if that is longer. */
export const timeOf = (call: CallEvidence): Millis =>
  Math.max(call.latency / call.succeeded || 0, (call.pending - CHANCE) / Math.max(1, countAttempts(call)))

/** The time that a call's attempts took in total, beyond their usual latency. */
export function timeLostIn({ diagnosis, health }: SystemWorld, edge: number): Millis {
  const call = diagnosis.calls[edge]!
  return (timeOf(call) - health.expected[edge]!.usual) * Math.max(1, countAttempts(call))
}

function sampleCall(world: SystemWorld, edge: number, now: Millis): void {
  const call = world.diagnosis.calls[edge]!
  const { failed, latency, succeeded } = world.edges[edge]!.recent
  const { rejected, retries, timeouts } = world.health.edges[edge]!.recent
  const room = Math.max(0, MIN_SAMPLE - succeeded - failed - rejected)
  const state = world.edges[edge]!
  const gap = Math.max(1, now / SECOND / Math.max(1, state.total.requests + state.rejected))
  const kept = Math.min(1 - 1 / (MEMORY * gap), room / Math.max(1, countAttempts(call)))
  call.succeeded = kept * call.succeeded + succeeded
  call.errors = kept * call.errors + failed - timeouts
  call.timeouts = kept * call.timeouts + timeouts
  call.rejected = kept * call.rejected + rejected
  call.retries = kept * call.retries + retries
  call.latency = kept * call.latency + latency
  call.pending = kept * call.pending + SECOND * countPending(world, edge)
  call.attemptRate += (state.recent.requests + rejected - call.attemptRate) / RATE_MEMORY
  call.retryRate += (retries - call.retryRate) / RATE_MEMORY
  samplePace(call.pace, state.recent.requests)
}

/** Finds why a service has lost replicas. A new replica that is starting for the first time does not count as lost. */
function findLoss({ pool, workload }: ServiceState, before: ServiceEvidence): ServiceEvidence['loss'] {
  if (workload.oomKills > before.oomKills) return 'outOfMemory'
  const lost = listPods(workload).filter(({ container, slot }) => {
    const replica = pool.replicas[slot]!
    if (replica.phase === 'starting') return container.restarts > 0
    return isActive(replica) && !replica.ready
  })
  if (lost.length === 0) return undefined
  if (lost.every(({ heldDown }) => heldDown)) return 'crashed'
  return workload.probeFailures > before.probeFailures ? 'failedProbes' : before.loss
}

function sampleService(world: SystemWorld, plan: Plan, index: number, now: Millis): void {
  const service = world.diagnosis.services[index]!
  const state = world.services[index]!
  const { limited, overflowed, shed } = world.health.services[index]!.recent
  const requests = Math.max(1, state.recent.requests)
  service.queued = (service.queued + state.queued) / 2
  service.processing = (service.processing + state.processing) / 2
  service.calling = (service.calling + state.calling) / 2
  service.limited = (service.limited + limited / requests) / 2
  service.overflowed = (service.overflowed + (overflowed + shed) / requests) / 2
  service.loss = findLoss(state, service)
  service.isWarming = !service.loss && blameWarmup(world, plan, index, now) !== undefined
  service.probeFailures = state.workload.probeFailures
  service.oomKills = state.workload.oomKills
  samplePace(service.pace, state.recent.requests)
}

/** Adds the second that has just been measured to the evidence. */
export function gatherEvidence(world: SystemWorld, plan: Plan, now: Millis): void {
  for (let edge = 0; edge < world.edges.length; edge += 1) sampleCall(world, edge, now)
  for (let service = 0; service < world.services.length; service += 1) sampleService(world, plan, service, now)
}
