import { formatDuration, formatEventTime, formatNumber, type Millis } from '../../../base/units.ts'
import type { Caption, RunState } from '../../../contract/lab.ts'
import { isLeader } from '../../../engines/lock/election.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { LockWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

const { election } = partRegistry.parts

/** How long the caption reports a leader change. */
const CAPTION_DURATION: Millis = 6000

/** Formats a duration, rounded to 1 ms below one second and to 10 ms above. */
export const formatRounded = (time = NaN): string =>
  formatDuration(time < 1000 ? Math.round(time) : Math.round(time / 10) * 10)

/** Describes the current leader and the latest election event. */
export function electionCaption(run: RunState<typeof params, LockWorld>): Caption {
  const { count, last, now, numbers, params: set, world } = run
  const leaders = world.actors.filter(({ candidate }) => isLeader(candidate))
  const [first, second] = leaders
  if (first && second) {
    const both = leaders.map(({ lock }) => lock.number).join(' and ')
    const text = `Clients ${both} are **both acting as leader**. The old one stops only at its renew deadline of`
    return { tone: 'failed', text: `${text} ${formatDuration(set.renewDeadline)}, even though it has lost the Lease.` }
  }
  const recent = (part: number): boolean => count(part) > 0 && now - last(part) < CAPTION_DURATION
  if (recent(election.wins) && last(election.wins) >= (last(election.stops) || 0)) {
    const { client, transitions } = numbers(election.wins)
    const text =
      `Client ${formatNumber(client ?? NaN)} **became leader** at ${formatEventTime(last(election.wins))} ` +
      'because the Lease was free or'
    const rest = `unchanged for ${formatDuration(set.leaseDuration)}. leaderTransitions is ${formatNumber(transitions ?? NaN)}.`
    return { tone: 'fine', text: `${text} ${rest}` }
  }
  if (!first && count(election.stops) > 0) {
    const { client, tried, deadline } = numbers(election.stops)
    const text = `Client ${formatNumber(client ?? NaN)} **stopped** after failing to renew for ${formatRounded(tried)}; its renew`
    return {
      tone: 'caution',
      text:
        `${text} deadline is ${formatDuration(deadline ?? NaN)}. ` +
        'There is no leader until another candidate finds the Lease expired.',
    }
  }
  if (!first)
    return {
      tone: 'idle',
      text: '**No leader**: candidates wait until the Lease has been unchanged for the lease duration.',
    }
  const { candidate, lock, pausedUntil } = first
  if (now < pausedUntil) {
    const text = `Client ${lock.number} is the leader but is **paused** for another ${formatRounded(pausedUntil - now)}.`
    return { tone: 'suspect', text: `${text} Another candidate can take over once the Lease expires.` }
  }
  if (candidate.deadline !== Infinity && candidate.hasRead) {
    const text = `Client ${lock.number} **cannot renew** the Lease. It keeps working until its renew deadline.`
    return { tone: 'caution', text }
  }
  const text = `Client ${lock.number} **leads** with leaderTransitions ${formatNumber(lock.token)}`
  return { tone: 'fine', text: `${text}, and renews every ${formatDuration(set.retryPeriod)}.` }
}
