import { formatCount, formatDuration, formatNumber, formatQuantity, formatTimestamp } from '../../../base/units.ts'
import {
  type Caption,
  type CaptionOf,
  defineCaption,
  hasKind,
  isCalm,
  joinCaptions,
  selectTone,
} from '../../../contract/caption.ts'
import { asStandIn, type Numbers } from '../../../contract/run-state.ts'
import { withFailureNotice } from '../../../kits/failure-notice.ts'
import { isRunning } from '../../../kits/replicas/nodes.ts'
import { hasMembershipIncident } from '../diagrams/index.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { describeStopRule } from '../diagrams/step-details.ts'
import { NEVER } from '../model/world.ts'
import { defineEvent, explainCaption, explainLostMessages, explainSilence, HEALED } from './causes.ts'
import {
  describeChange,
  findLatestChange,
  type GossipRunState,
  type MembersStatus,
  memberExplanations,
  summarizeMembers,
} from './members.ts'

const { rumor: parts } = partRegistry.parts

/** From this rate on, message loss slows a rumor noticeably. */
const HEAVY_LOSS = 0.25

const obstacles = {
  partition: ' The network is partitioned.',
  loss: ' Many messages are lost.',
  replacement: ' This rumor replaced the previous one before that reached every node.',
  none: '',
} as const

/** The current rumor. It is `spreading` until it has reached every node or no node sends it any more. */
type Progress = Numbers<'rumorNumber' | 'informedNodes' | 'up'> &
  Readonly<{ phase: 'spreading' | 'complete' | 'stopped'; obstacle: keyof typeof obstacles }>

type Round = Numbers<'source' | 'roundNumber' | 'callers' | 'fanout' | 'rounds'> & Readonly<{ isPush: boolean }>

const nodes = (count: number): string => formatCount(count, 'nodes')
const describeShare = ({ informedNodes, up }: Progress): string =>
  `**${formatNumber(informedNodes)} of ${formatNumber(up)}**`
const describeSpread = (progress: Progress): string =>
  `Rumor ${formatNumber(progress.rumorNumber)} has reached ${describeShare(progress)} nodes.${obstacles[progress.obstacle]}`

/** A rumor can reach every node within a second, so one kind follows it from its start to its end. */
const spreading = defineCaption(
  'rumor',
  ({ obstacle, phase, roundNumber }) =>
    phase === 'complete' ? 'fine' : selectTone({ caution: obstacle !== 'none', idle: roundNumber === 0 }),
  (data: Progress & Round) => {
    const { obstacle, phase, roundNumber, rounds, up } = data
    if (phase === 'complete' && data.informedNodes < up)
      return (
        `The rumor reached every running node in ${formatCount(rounds, 'rounds')}, ` +
        `but now only ${describeShare(data)} know it.`
      )
    if (phase !== 'complete' && obstacle !== 'none') return describeSpread(data)
    return (
      `The rumor has spread to ${describeShare(data)} nodes ` +
      `by round ${formatNumber(phase === 'complete' ? rounds : roundNumber)}.`
    )
  },
)

/**
 * Reports the latest rumor that has missed nodes: the current one once it has stopped, and until then the previous one.
 */
const missed = defineCaption(
  'missed',
  'caution',
  (data: Progress & Numbers<'missedNodes'> & { readonly hasDetector: boolean }) => {
    const { hasDetector, missedNodes, obstacle, phase, rumorNumber } = data
    if (phase === 'spreading')
      return `Rumor ${formatNumber(rumorNumber - 1)} missed ${nodes(missedNodes)}. ${describeSpread(data)}`
    const traffic = hasDetector && obstacle !== 'none' ? ' Failure detection keeps sending.' : ''
    return `The rumor **missed ${nodes(missedNodes)}** and stopped.${obstacles[obstacle]}${traffic}`
  },
)

const falseDeath = defineCaption('falseDeath', 'caution', () => 'A running node was just declared dead.')

const partitioned = defineCaption('partitioned', 'caution', () => obstacles.partition.trim())

type ClusterStatus = CaptionOf<typeof spreading | typeof missed> | MembersStatus
export type GossipStatus = ClusterStatus | CaptionOf<typeof partitioned | typeof falseDeath>

/** Describes the cluster, and warns of a partition or a false positive that the observer may not have noticed. */
export function status(run: GossipRunState): GossipStatus {
  const cluster = describeCluster(run)
  const findStandIn = () => asStandIn(findLatestChange(run) ?? run.latest(parts.begins))
  if (isCalm(cluster) && run.world.replicas.partitioned) return joinCaptions(cluster, partitioned({}, findStandIn()))
  return withFailureNotice(cluster, run.now - run.world.stats.falseDeathAt, () => falseDeath({}, findStandIn()))
}

/** Tells the observer's latest membership change, unless the current rumor matters more. */
export function news(run: GossipRunState, current: Caption): Caption | undefined {
  const { obstacle, phase = 'complete' } = current.data ?? {}
  const isHindered = phase !== 'complete' && obstacle !== 'none'
  const isFollowed =
    phase === 'spreading' && (hasKind(current, missed.kind) || !hasMembershipIncident(run.world, run.params, run.now))
  return isHindered || isFollowed ? undefined : describeChange(run)
}

/** Whether the cluster is still detecting a crash, or the observer does not count every running node as alive. */
function hasWrongViews({ now, params: values, world }: GossipRunState): boolean {
  const { detector, replicas, stats } = world
  if (stats.unknown.length > 0 && hasMembershipIncident(world, values, now)) return true
  return detector !== 'off' && isRunning(replicas, stats.observer) && stats.stateCounts[0]! < replicas.up
}

function findObstacle({ params: values, world }: GossipRunState, phase: Progress['phase']): Progress['obstacle'] {
  if (world.replicas.partitioned) return 'partition'
  if (values.loss >= HEAVY_LOSS && (phase === 'spreading' || world.lostBy.loss)) return 'loss'
  return world.isOvertaking && world.rumor.infective > 0 ? 'replacement' : 'none'
}

/** Describes the current rumor, or else the observer's membership list. */
function describeCluster(run: GossipRunState): ClusterStatus {
  const { latest, params: values, world } = run
  const { complete, replicas, round, rumor } = world
  // The first rumor begins at time 0, so count it as spreading then. Otherwise another caption would flash up first.
  const isStarting = values.rumors && run.now === 0
  const activity = isStarting || rumor.infective > 0 || world.inFlight > 0 ? 'spreading' : 'stopped'
  const phase = complete === NEVER ? activity : 'complete'
  const progress = {
    rumorNumber: world.number,
    informedNodes: rumor.informed,
    up: replicas.up,
    phase,
    obstacle: findObstacle(run, phase),
  } as const
  // A rumor that spreads well must not hide a wrong view.
  const spreadsWell =
    phase === 'complete' || (phase === 'spreading' && progress.obstacle === 'none' && !(world.lastMissed > 0))
  if ((world.number === 0 && !isStarting) || (spreadsWell && hasWrongViews(run))) return summarizeMembers(run)
  const hasDetector = world.detector !== 'off'
  if (phase === 'stopped')
    return missed(
      { ...progress, missedNodes: replicas.up - rumor.informed, hasDetector },
      world.lastStop ?? latest(parts.falls, parts.returns, parts.begins),
    )
  if (phase === 'spreading' && world.lastMissed > 0)
    return missed(
      { ...progress, missedNodes: world.lastMissed, hasDetector },
      world.previousStop ?? latest(parts.begins),
    )
  const data = {
    source: world.source,
    roundNumber: round.number,
    callers: round.callers,
    fanout: values.forwards ? values.fanout : replicas.nodes.used - 1,
    rounds: world.rounds,
    isPush: values.way === 'push' || !values.forwards,
  }
  return spreading(
    { ...progress, ...data },
    latest(parts.begins, parts.hears, ...(phase === 'complete' ? [] : [parts.lost])),
  )
}

export const explanations = [
  explainCaption(partitioned, () => ({ rule: 'A partition blocks every message between its two sides.' })),
  explainCaption(falseDeath, (_, { present }) => {
    const { faults, member } = present.world.stats.falseDeath
    return {
      causes: explainSilence(present.world, member, faults),
      rule: `A failure detector stopped waiting for n${member}, and declared it dead although it was running.`,
    }
  }),
  explainCaption(missed, ({ missedNodes, phase, rumorNumber }, { occurrence, params: values, present, world }) => {
    const isPrevious = phase === 'spreading'
    const number = isPrevious ? rumorNumber - 1 : rumorNumber
    const lostBy = isPrevious ? present.world.previousLostBy : present.world.lostBy
    const stop = `its last sender stopped, as a node does ${describeStopRule(values)}`
    const interruption = isPrevious ? 'the next rumor replaced it' : 'its last sender went down'
    const end = occurrence?.part === parts.tires ? stop : interruption
    const hasHealed = (lostBy.partition || world.replicas.partitioned) && !present.world.replicas.partitioned
    const stopRule = {
      blames: [{ setting: 'interest', harmless: 'kept' }],
      text: `Under the stop rule, a node stops ${describeStopRule(values)}, so the rumor died out early.`,
    } as const
    // Nodes send nothing to peers that they count as dead, so a partition can stop a rumor without blocking a message.
    const isStopRule = end === stop && values.forwards && !lostBy.partition && !world.replicas.partitioned
    return {
      causes: [...explainLostMessages(number, lostBy), isStopRule ? stopRule : undefined],
      rule: `Rumor ${number} was still unknown to ${nodes(missedNodes)} when ${end}.`,
      present: hasHealed ? HEALED : undefined,
    }
  }),
  explainCaption(
    spreading,
    ({ fanout, isPush, phase, source }, { findEarlier, params: { loss }, paramsAt, present, world: then }) => {
      const { params: values, world } = present
      const sender = isPush ? 'spreading node' : 'node'
      const isIdle = phase === 'complete' && world.concurrentBegun === then.concurrentBegun
      const isLossUntried = isIdle && values.loss > 0 && !then.lostBy.loss
      const lost = phase === 'complete' && then.lostBy.loss
      // The latest rate is not to blame for messages that were lost at another.
      const hasVaried =
        lost &&
        findEarlier([parts.begins, parts.lost], (each) => each.time >= then.began && paramsAt(each).loss !== loss)
      const rate = hasVaried || loss === 0 ? '' : `${formatQuantity(loss, 'share')} `
      const setback = lost ? `, but ${rate}message loss cost this rumor ${formatCount(lost, 'messages')}` : ''
      return {
        causes: phase === 'complete' ? [] : explainLostMessages(world.number, world.lostBy),
        rule: values.forwards
          ? `Each ${sender} contacts ${formatCount(fanout, 'peers')} ` +
            `at random every ${formatDuration(values.roundPeriod)}${setback}.`
          : `Node n${source} sends the rumor to every other node once, and no node forwards it.`,
        present: isLossUntried ? 'The newest rumor reached every node without losing a message.' : undefined,
      }
    },
  ),
  defineEvent([parts.begins], {
    followUpStats: (_, { world: { complete, messages, replicas, rumor } }) => [
      ['Informed nodes', `${formatNumber(rumor.informed)} of ${formatNumber(replicas.up)}`],
      ['Messages so far', formatNumber(messages)],
      ...(complete === NEVER ? [] : ([['Converged at', formatTimestamp(complete)]] as const)),
    ],
  }),
  ...memberExplanations,
]
