import { formatDuration, formatRoundedDuration, type Millis } from '../../../base/units.ts'
import { type Caption, defineCaption } from '../../../contract/caption.ts'
import { findRecent, type Numbers, type RunState } from '../../../contract/run-state.ts'
import { isLeader } from '../../../engines/lock/election.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { findSetback } from '../model/obstacles.ts'
import { actorOf, type LockWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { defineEvent, explainCaption, explainLockLoss, listCauses } from './causes.ts'

const { election } = partRegistry.parts

/** How long the caption reports a leader change. */
const CAPTION_DURATION: Millis = 6000

const twoLeaders = defineCaption(
  'twoLeaders',
  'failed',
  ({ leader, rival }: Numbers<'leader' | 'rival'>) => `Clients ${leader} and ${rival} are **both acting as leader**.`,
)

const elected = defineCaption('elected', 'fine', ({ reason }: { readonly reason: string }) => reason)

const stopped = defineCaption(
  'stopped',
  'caution',
  ({ client, tried }: Numbers<'client' | 'tried'>) =>
    `Client ${client} **stopped** after failing to renew for ${formatRoundedDuration(tried)}. ` +
    'There is no leader until a candidate finds the Lease expired.',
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
  const { latest, now, world } = run
  const [first, second] = world.actors.filter(({ candidate }) => isLeader(candidate))
  const stop = findRecent(run, now - run.last(election.wins), election.stops)
  if (!first) return stop ? stopped(stop.values, stop) : leaderless({})
  const { candidate, lock, pausedUntil } = first
  const leader = lock.number
  if (second) return twoLeaders({ leader, rival: second.lock.number }, latest(election.wins))
  const win = findRecent(run, CAPTION_DURATION, election.wins)
  if (win?.values.client === leader) return elected({ ...win.values, reason: run.tell(win) }, win)
  if (now < pausedUntil)
    return leaderPaused({ leader, pauseLeft: pausedUntil - now }, latest(election.renewed, election.wins))
  if (candidate.deadline !== Infinity && candidate.hasRead)
    return notRenewing({ leader }, latest(election.checks, election.fails))
  const { retryPeriod } = run.params
  return leading({ leader, leaderTransitions: lock.token, retryPeriod }, latest(election.renewed, election.wins))
}

const explainFailedRenewal = ({ now, world }: RunState<typeof params, LockWorld>, client: number) =>
  listCauses(`Client ${client} could not renew the Lease`, findSetback(actorOf(world, client).obstacles, now))

const rule = 'Another candidate takes over once it has seen no renewal for the lease duration.'

export const electionExplanations = [
  explainCaption(twoLeaders, ({ leader, rival }, { present: { world } }) => ({
    causes: explainLockLoss(world, world.groundTruth.holder[0] === leader ? rival : leader),
    rule: 'A leader stops only at its renew deadline, even if another candidate has taken over the Lease.',
  })),
  explainCaption(leaderPaused, ({ leader }, { present }) => ({ causes: explainFailedRenewal(present, leader), rule })),
  explainCaption(notRenewing, ({ leader }, { present }) => ({ causes: explainFailedRenewal(present, leader), rule })),
  explainCaption(leaderless, () => ({ rule: 'No candidate has found the Lease free or expired yet.' })),
  explainCaption(leading, () => ({ rule })),
  defineEvent([election.stops], {
    account: ({ values: { client, deadline } }, run) => ({
      causes: explainFailedRenewal(run, client),
      rule: `Client ${client} exited at its renew deadline of ${formatDuration(deadline)}.`,
    }),
  }),
]
