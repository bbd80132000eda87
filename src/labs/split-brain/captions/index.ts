import {
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
  type Millis,
  nodeLetter,
  pluralize,
} from '../../../base/units.ts'
import {
  type Caption,
  type CaptionOf,
  defineCaption,
  defineResponse,
  hasKind,
  inPast,
  joinCaptions,
} from '../../../contract/caption.ts'
import { asStandIn, findRecent, type Numbers, type PartOccurrence } from '../../../contract/run-state.ts'
import { pendingReplicaCount, type RaftNode } from '../../../engines/raft/node.ts'
import { hasSafeQuorums } from '../../../engines/raft/quorums.ts'
import { isRecentFailure } from '../../../kits/failure-notice.ts'
import { describeReplicaEvent } from '../../../kits/replicas/observability.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { remainingStall } from '../model/stalls.ts'
import { type ClusterEvent, findLeaders } from '../model/world.ts'
import { type ClusterRunState, countReachable } from './faults.ts'

const { decision, leaders, request, roles } = partRegistry.parts

/** From this rate on, message loss disturbs heartbeats and forwarded requests noticeably. */
const HEAVY_LOSS = 0.1
/** An older failure does not show the present trouble. */
const FAILURE_WINDOW: Millis = 5000

/** The leader with the highest term, if there is one. */
type Leading = { readonly leader: string | undefined; readonly leaderTerm: number | undefined }

const describeLeader = ({ leader, leaderTerm = 0 }: Leading): string =>
  leader ? `${leader} leads term ${formatNumber(leaderTerm)}` : 'There is no leader'

const noLeader = defineCaption(
  'noLeader',
  'failed',
  ({ largestGroup, votesNeeded }: Numbers<'largestGroup' | 'votesNeeded'>) =>
    `**No leader**: a candidate needs ${formatCount(votesNeeded, 'votes')}` +
    (largestGroup < votesNeeded ? `, and can get at most ${largestGroup}.` : '.'),
)

const deposed = inPast(
  defineCaption(
    'deposed',
    ({ leader }) => (leader ? 'caution' : 'failed'),
    (data: Leading & Numbers<'node' | 'term' | 'sender'>) =>
      `${nodeLetter(data.node)} was a healthy leader, but ${nodeLetter(data.sender)} **forced it to step down** ` +
      `with the higher term ${formatNumber(data.term)}.`,
  ),
)

/**
 * Says why a node sends no heartbeats: a fault has stalled its disk, or its pending writes, even a single one, take too
 * long (`isSaturated`).
 */
export const describeSilence = (name: string, isSaturated: boolean): string =>
  `${name}${isSaturated ? ' **waits for its disk** to finish writing' : '’s **disk is stalled**'}, so it sends no heartbeats.`

export const stalled = defineCaption(
  'stalled',
  'caution',
  (data: Leading & Numbers<'electionTimeout'> & { readonly stalled: string; readonly isSaturated: boolean }) =>
    `${describeSilence(data.stalled, data.isSaturated)} ` +
    (data.stalled === data.leader
      ? `The election timeout is ${formatDuration(data.electionTimeout)}.`
      : `${describeLeader(data)}.`),
)

type Rivals = Leading &
  Numbers<'leaders' | 'rivalTerm' | 'uncommitted' | 'acknowledgements' | 'copiesNeeded'> & {
    readonly rival: string
    readonly isSafe: boolean
  }

export const rivals = defineResponse(
  'rivals',
  ({ isSafe }) => (isSafe ? 'caution' : 'failed'),
  (data: Rivals) => {
    const { rival, rivalTerm } = data
    const both =
      `**${data.leaders > 2 ? 'Several' : 'Two'} leaders**: ${describeLeader(data)}. ` +
      `${rival} still thinks it leads term ${formatNumber(rivalTerm)}`
    if (!data.isSafe) return `${both}. Writes that it commits now can be lost.`
    return `${both}, but cannot commit.`
  },
)

export const noQuorum = inPast(
  defineCaption(
    'noQuorum',
    ({ copiesNeeded, reached }) => (reached < copiesNeeded ? 'failed' : 'caution'),
    (data: Leading & Numbers<'reached' | 'copiesNeeded'>) =>
      data.reached < data.copiesNeeded
        ? `Leader ${data.leader} **lost its write quorum** of ${data.copiesNeeded} nodes.`
        : `${describeLeader(data)}, but has **lost contact with the majority**.`,
  ),
  ({ copiesNeeded, reached }) => reached < copiesNeeded,
)

export const partitioned = defineCaption(
  'partitioned',
  'caution',
  (data: Leading) => `The network is **partitioned**. ${describeLeader(data)} and serves the nodes that can reach it.`,
)

const lostWrites = defineCaption(
  'lostWrites',
  'failed',
  (data: Leading & Numbers<'lost'>) =>
    `${describeLeader(data)}. The cluster has **lost** ${formatCount(data.lost, 'writes')} that it had committed, ` +
    'because it elected a leader whose log was incomplete.',
)

/** Message loss and a saturated disk topple leaders faster than a sentence can be read, so each has one kind. */
type Unsteady = Leading & Numbers<'failures' | 'requests'>

const describeUnsteady = (data: Unsteady): string =>
  `${describeLeader(data)}, and **${formatNumber(data.failures)} of ` +
  `${formatCount(data.requests, 'requests')}** so far failed.`

export const lossy = defineCaption(
  'lossy',
  ({ leader }) => (leader ? 'caution' : 'failed'),
  (data: Unsteady & Numbers<'loss'>) =>
    `The network is dropping ${formatQuantity(data.loss, 'share')} of messages. ${describeUnsteady(data)}`,
)

export const saturated = defineCaption(
  'saturated',
  ({ leader, stalled: name }) => (leader && leader !== name ? 'caution' : 'failed'),
  (data: Unsteady & { readonly stalled: string | undefined }) =>
    `Writes arrive faster than a disk can store them. ${describeUnsteady(data)}` +
    (data.stalled ? ` ${data.stalled} waits for its disk.` : ''),
)

/** The clients of a node that is down fail too rarely for each failure to be a status. */
export const degraded = defineCaption(
  'degraded',
  'caution',
  (data: Unsteady & { readonly firstDown: string }) => `${describeUnsteady(data)} ${data.firstDown} is down.`,
)

type Failures = Leading &
  Numbers<'failedCount' | 'askedCount' | 'sinceStall'> & {
    readonly noun: 'writes' | 'reads'
    readonly outcome: 'unanswered' | 'refused'
    readonly isSlow: boolean
    readonly lastStalled: string | undefined
  }

const failing = defineCaption('failing', 'caution', (data: Failures) => {
  const { askedCount, failedCount, lastStalled, noun, outcome, sinceStall } = data
  const verb = outcome === 'unanswered' ? 'timed out' : `${pluralize(failedCount, 'was', 'were')} rejected`
  const summary =
    `${describeLeader(data)}, but **${formatNumber(failedCount)} of ` +
    `${formatCount(askedCount, noun)}** so far ${verb}`
  if (data.isSlow) return `${summary}. The leader is slow.`
  if (sinceStall > 0)
    return (
      `${summary}, ${sinceStall === failedCount ? 'all' : `${formatNumber(sinceStall)} of them`} since the ` +
      `disk stall on ${lastStalled} began.`
    )
  return `${summary}.`
})

export const unsafe = defineCaption(
  'unsafe',
  'caution',
  (data: Leading & Numbers<'nodes' | 'votesNeeded' | 'copiesNeeded'>) =>
    `${describeLeader(data)}. The quorums are **too small**, so a partition can lose committed writes.`,
)

export const healthy = defineCaption(
  'healthy',
  'fine',
  (data: Leading & Numbers<'copiesNeeded'>) =>
    `**${describeLeader(data)}** and commits each write once it is on ${formatCount(data.copiesNeeded, 'nodes')}.`,
)

const dropping = defineCaption('dropping', 'idle', () => 'The network is dropping messages.')

export type ClusterStatus = CaptionOf<
  | typeof noLeader
  | typeof stalled
  | typeof rivals
  | typeof noQuorum
  | typeof partitioned
  | typeof lostWrites
  | typeof lossy
  | typeof saturated
  | typeof degraded
  | typeof failing
  | typeof unsafe
  | typeof healthy
  | typeof dropping
>

function readLeading({ world }: ClusterRunState): Leading {
  const [leader] = findLeaders(world)
  return { leader: leader && nodeLetter(leader.id), leaderTerm: leader?.term }
}

const countFailures = ({ world: { reads, writes } }: ClusterRunState): Numbers<'failures' | 'requests'> => ({
  failures: writes.unanswered + writes.refused + reads.unanswered + reads.refused,
  requests: writes.asked + reads.asked,
})

/** Tells that a healthy leader was just forced to step down, unless that is routine or another leader remains. */
export function news(run: ClusterRunState, current: Caption): Caption | undefined {
  const {
    disruptedBy,
    faultAt,
    leaders: { count },
  } = run.world
  const stepDown = run.latest(roles.outdated)
  if (stepDown?.event !== disruptedBy || !Number.isNaN(faultAt) || count > 1) return undefined
  if (hasKind(current, lossy.kind) || hasKind(current, saturated.kind)) return undefined
  return run.untilRead(deposed({ ...readLeading(run), ...stepDown.values }, stepDown), stepDown.time)
}

/** Describes the cluster. */
export function status(run: ClusterRunState): ClusterStatus {
  const leading = readLeading(run)
  const unsteady = describeUnsteadyCluster(run, leading)
  const summary = unsteady ?? describeLeaders(run, leading)
  const isLossy = !unsteady && summary.tone !== 'fine' && run.params.loss >= HEAVY_LOSS
  return joinCaptions(summary, isLossy ? dropping({}) : undefined)
}

/** The diagram records only the requests of the selected side, so a troubled cluster may have no failure to show. */
const findFailure = (run: ClusterRunState): PartOccurrence<never> | undefined =>
  findRecent(run, FAILURE_WINDOW, request.unanswered, request.refused) ??
  asStandIn(run.latest(request.asks, decision.decides, roles.wins, roles.asks, roles.timesOut))

function describeUnsteadyCluster(run: ClusterRunState, leading: Leading): ClusterStatus | undefined {
  const { diskRate, loss, writeRate } = run.params
  const { ledger, nodes, replicas } = run.world
  if (replicas.partitioned || nodes.some(({ role }) => role === 'down') || ledger.population.lost > 0) return undefined
  if (!hasSafeQuorums(run.params) && findLeaders(run.world).length > 1) return undefined
  const data = { ...leading, ...countFailures(run) }
  const blocked = nodes.find(({ id }) => remainingStall(run.world, id, run.now) > 0)
  if (diskRate > 0 && writeRate > diskRate)
    return saturated({ ...data, stalled: blocked && nodeLetter(blocked.id) }, findFailure(run))
  return loss >= HEAVY_LOSS ? lossy({ ...data, loss }, findFailure(run)) : undefined
}

function describeRivals(run: ClusterRunState, leading: Leading, old: RaftNode): ClusterStatus {
  const data = {
    ...leading,
    leaders: run.world.leaders.count,
    rival: nodeLetter(old.id),
    rivalTerm: old.term,
    uncommitted: old.log.last - old.commitIndex,
    acknowledgements: pendingReplicaCount(old),
    copiesNeeded: run.params.copiesNeeded,
    // A node that has seen a higher term rejects the old leader's entries.
    isSafe: hasSafeQuorums(run.world.minQuorums) || countReachable(run.world, old, old.term) < run.params.copiesNeeded,
  }
  return rivals(data, run.latest(leaders.rival))
}

/** Describes the current leaders and whether they can safely commit writes. */
function describeLeaders(run: ClusterRunState, leading: Leading): ClusterStatus {
  const { latest, now, params: values, world } = run
  const { copiesNeeded, electionTimeout, votesNeeded } = values
  const [leader, old] = findLeaders(world)
  const { lost } = world.ledger.population
  if (!leader) {
    const largestGroup = Math.max(...world.nodes.map((node) => countReachable(world, node)))
    return noLeader({ largestGroup, votesNeeded }, latest(leaders.vacant))
  }
  const blocked = [leader, old].find((node) => node && remainingStall(world, node.id, now) > 0)
  if (blocked) {
    const { isSaturated } = world.stalls[blocked.id]!
    return stalled({ ...leading, stalled: nodeLetter(blocked.id), isSaturated, electionTimeout }, findFailure(run))
  }
  if (old) return describeRivals(run, leading, old)
  const reached = countReachable(world, leader)
  const isIsolated = leader.role === 'leader.unheard'
  if (isIsolated || reached < copiesNeeded)
    return noQuorum({ ...leading, reached, copiesNeeded }, isIsolated ? latest(roles.unheard) : findFailure(run))
  if (world.replicas.partitioned) return partitioned(leading, findFailure(run))
  if (lost > 0) return lostWrites({ ...leading, lost }, latest(decision.loses))
  const down = world.nodes.find(({ role }) => role === 'down')
  if (down) return degraded({ ...leading, ...countFailures(run), firstDown: nodeLetter(down.id) }, findFailure(run))
  const commit = latest(decision.decides)
  return (
    describeFailures(run, leading, leader.id) ??
    (hasSafeQuorums(values)
      ? healthy({ ...leading, copiesNeeded }, commit)
      : unsafe({ ...leading, nodes: values.nodes, votesNeeded, copiesNeeded }, commit))
  )
}

/**
 * Describes the requests that time out or are rejected despite a leader with a quorum, and a fault that explains it.
 */
function describeFailures(run: ClusterRunState, leading: Leading, leader: number): ClusterStatus | undefined {
  const { now, world } = run
  const { failedAt, replicas, stalls, writes } = world
  const outcome = (['unanswered', 'refused'] as const).find((key) =>
    isRecentFailure(now - failedAt[key], run.params.writeRate || run.params.readRate),
  )
  if (!outcome) return undefined
  const noun = writes[outcome] > 0 ? 'writes' : 'reads'
  const counts = world[noun]
  const stall = stalls.reduce((latest, other) => (other.until > latest.until ? other : latest))
  const wasStalled = stall.until > 0 && !stall.isSaturated && isRecentFailure(now - stall.until)
  const data = {
    ...leading,
    noun,
    outcome,
    failedCount: counts[outcome],
    askedCount: counts.asked,
    isSlow: outcome === 'unanswered' && replicas.network.slowness[leader]! > 0,
    lastStalled: wasStalled ? nodeLetter(stalls.indexOf(stall)) : undefined,
    sinceStall: wasStalled ? counts[outcome] - stall.before[noun][outcome] : 0,
  } as const
  return failing(data, run.latest(request[outcome]) ?? findFailure(run))
}

/** Describes an event for the log. */
export function describeEvent(event: ClusterEvent): string {
  switch (event.type) {
    case 'message':
      return `${nodeLetter(event.to)} received ${event.message.kind} from ` + `${nodeLetter(event.message.from)}`
    case 'timer':
      return `The Raft timer on ${nodeLetter(event.node)} fired`
    case 'arrival':
    case 'sendOne':
      return 'A client sent a request'
    case 'forwarded':
      return `A request was forwarded to ${nodeLetter(event.to)}`
    case 'resumed':
      return `${nodeLetter(event.to)} took up a request that had waited for its disk`
    case 'stall':
      return (
        `The disk of ${event.node < 0 ? 'the leader' : nodeLetter(event.node)} stalled for ` +
        `${formatDuration(event.duration)}`
      )
    case 'intercept':
      return 'A message was chosen to be dropped or delayed'
    case 'timeout':
      return 'A request’s timeout timer fired'
    default:
      return describeReplicaEvent(event, nodeLetter)
  }
}
