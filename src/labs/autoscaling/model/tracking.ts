import { formatCount } from '../../../base/units.ts'
import { recordStop, startTracking } from '../../../kits/tracking.ts'
import { listStages, selectedBranch } from '../diagrams/policy-flow.ts'
import type { ScalingContext, ScalingWorld } from './world.ts'

const NOT_QUEUED = Infinity

/** Adds a request to the end of the next batch and starts to follow it. A policy sees it only as part of a metric. */
export function sendOne({ autoscaler, tracking, traffic }: ScalingWorld, { now: at, params }: ScalingContext): void {
  const branch = selectedBranch(params)
  const input = branch === undefined || branch === 'scheduled' ? [] : listStages(branch).slice(0, 1)
  const staysIn = [autoscaler.scaler.state, ...input]
  traffic.manual += 1
  startTracking(tracking, NOT_QUEUED, { at, object: 'users', parts: [], staysIn, text: 'was sent' })
}

/** Follows the request into the queue. As the last of its batch, it is rejected if any request is. */
export function trackAdmission({ tracking, traffic }: ScalingWorld, isRejected: boolean): void {
  if (tracking.id !== NOT_QUEUED) return
  const { credit, gaveUp, queue, served, until: at } = traffic
  if (isRejected) {
    recordStop(tracking, { at, object: 'queue', parts: [], text: 'was rejected by the full queue', outcome: 'refused' })
    return
  }
  tracking.id = served + gaveUp + queue.waiting
  const ahead = queue.waiting - 1 - Math.floor(credit)
  const text = ahead > 0 ? `queued behind ${formatCount(ahead, 'requests')}` : 'found the queue empty'
  recordStop(tracking, { at, object: 'queue', parts: [], text })
}

const departures = {
  served: { object: 'instances', text: 'was served by an instance', outcome: 'fine' },
  expired: { object: 'failed', text: 'timed out in the queue', outcome: 'failed' },
} as const

/** Ends the path if the request was among those that have just left the queue, which they do in arrival order. */
export function trackDeparture({ tracking, traffic }: ScalingWorld, reason: keyof typeof departures): void {
  if (tracking.id === undefined || traffic.served + traffic.gaveUp < tracking.id) return
  recordStop(tracking, { at: traffic.until, parts: [], ...departures[reason] })
}
