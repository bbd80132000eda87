import { formatDuration, formatEventTime, formatRoundedDuration, type Millis } from '../../../base/units.ts'
import { type Caption, defineCaption } from '../../../contract/caption.ts'
import { findRecent, type Numbers, type RunState } from '../../../contract/run-state.ts'
import { isLeader } from '../../../engines/lock/election.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { LockWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

const { election } = partRegistry.parts

/** How long the caption reports a leader change. */
const CAPTION_DURATION: Millis = 6000

const twoLeaders = defineCaption(
  'twoLeaders',
  'failed',
  ({ leader, rival, renewDeadline }: Numbers<'leader' | 'rival' | 'renewDeadline'>) =>
    `Clients ${leader} and ${rival} are **both acting as leader**. The old one stops only at its renew deadline of ` +
    `${formatDuration(renewDeadline)}, even though it has lost the Lease.`,
)

const elected = defineCaption(
  'elected',
  'fine',
  ({
    client,
    transitions,
    electedAt,
    leaseDuration,
  }: Numbers<'client' | 'transitions' | 'electedAt' | 'leaseDuration'>) =>
    `Client ${client} **became leader** at ${formatEventTime(electedAt)} because the Lease was free or unchanged for ` +
    `${formatDuration(leaseDuration)}. leaderTransitions is ${transitions}.`,
)

const stopped = defineCaption(
  'stopped',
  'caution',
  ({ client, tried, deadline }: Numbers<'client' | 'tried' | 'deadline'>) =>
    `Client ${client} **stopped** after failing to renew for ${formatRoundedDuration(tried)}; its renew deadline is ` +
    `${formatDuration(deadline)}. There is no leader until another candidate finds the Lease expired.`,
)

const leaderless = defineCaption(
  'leaderless',
  'idle',
  () => '**No leader**: candidates wait until the Lease has been unchanged for the lease duration.',
)

const leaderPaused = defineCaption(
  'leaderPaused',
  'suspect',
  ({ leader, pauseLeft }: Numbers<'leader' | 'pauseLeft'>) =>
    `Client ${leader} is the leader but is **paused** for another ${formatDuration(Math.ceil(pauseLeft / 100) * 100)}. ` +
    'Another candidate can take over once the Lease expires.',
)

const notRenewing = defineCaption(
  'notRenewing',
  'caution',
  ({ leader }: Numbers<'leader'>) =>
    `Client ${leader} **cannot renew** the Lease. It keeps working until its renew deadline.`,
)

const leading = defineCaption(
  'leading',
  'fine',
  ({ leader, leaderTransitions, retryPeriod }: Numbers<'leader' | 'leaderTransitions' | 'retryPeriod'>) =>
    `Client ${leader} **leads** with leaderTransitions ${leaderTransitions}, and renews every ${formatDuration(retryPeriod)}.`,
)

/** Describes the current leader and the latest election event. */
export function electionCaption(run: RunState<typeof params, LockWorld>): Caption {
  const { latest, now, params: values, world } = run
  const [first, second] = world.actors.filter(({ candidate }) => isLeader(candidate))
  if (!first) {
    const stop = latest<'client' | 'tried' | 'deadline'>(election.stops, election.wins)
    return stop?.part === election.stops ? stopped(stop.values, stop) : leaderless({})
  }
  const { candidate, lock, pausedUntil } = first
  const leader = lock.number
  const { leaseDuration, renewDeadline, retryPeriod } = values
  if (second) return twoLeaders({ leader, rival: second.lock.number, renewDeadline }, latest(election.wins))
  const win = findRecent<'client' | 'transitions'>(run, CAPTION_DURATION, election.wins)
  if (win?.values.client === leader) return elected({ ...win.values, electedAt: win.time, leaseDuration }, win)
  if (now < pausedUntil)
    return leaderPaused({ leader, pauseLeft: pausedUntil - now }, latest(election.renewed, election.wins))
  if (candidate.deadline !== Infinity && candidate.hasRead)
    return notRenewing({ leader }, latest(election.checks, election.fails))
  return leading({ leader, leaderTransitions: lock.token, retryPeriod }, latest(election.renewed, election.wins))
}
