import { formatCount, nodeLetter } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Outcomes, type Wording } from '../../contract/beats.ts'
import { countReachable } from './captions/faults.ts'
import { type ClusterCondition, rivals, saturated, stalled } from './captions/index.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type ClusterWorld, findLeaders } from './model/world.ts'
import type { params } from './params.ts'

type Run = Instant<typeof params, ClusterWorld>

const { decision, request, roles } = partRegistry.parts
const { onCaption, onEvent, onState } = createBeatRules<typeof params, ClusterWorld>()

const objectOf = (node: number): string => `node-${nodeLetter(node)}`
const countFailed = ({ writes }: Run['world']): number => writes.refused + writes.unanswered

/** Adds what the incident has cost, and points at the newest leader. */
function tell({ before, world }: Run, title: string, text: string): Wording {
  const [leader] = findLeaders(world)
  const lost = world.ledger.population.lost - before.ledger.population.lost
  const failed = countFailed(world) - countFailed(before)
  const kept =
    failed > 0 ? `${formatCount(failed, 'writes')} failed, but nothing committed was lost.` : 'No write has failed.'
  return lost > 0
    ? [title, `${text} The cluster lost ${formatCount(lost, 'committed writes')}.`]
    : [title, `${text} ${kept}`, leader ? objectOf(leader.id) : 'followers']
}

const nameLeader = (leader: string | undefined): string => (leader ? `${leader} leads for now` : 'There is no leader')

const canElect = ({ params: { votesNeeded }, world }: Run): boolean =>
  world.nodes.some((node) => countReachable(world, node) >= votesNeeded)

/** Tells why nothing can be written, or else the graver fact that no election can end that. */
const tellStandstill = (run: Run, title: string, text: string): Wording =>
  tell(
    run,
    title,
    canElect(run)
      ? text
      : `No side has the ${run.params.votesNeeded} running nodes for a **quorum**, so none can elect a leader.`,
  )

const outcomes: Outcomes<typeof params, ClusterWorld, ClusterCondition> = {
  noLeader: (_, run) =>
    tellStandstill(
      run,
      'There is no leader.',
      'There is **no leader**, so nothing can be written until an election succeeds.',
    ),
  stalled: ({ stalled: name }, run) =>
    tell(run, 'A leader is silent.', `${name}’s **disk is stalled**, so it sends no heartbeats.`),
  rivals: ({ isSafe, leader, rival }, run) =>
    isSafe
      ? tell(
          run,
          'Two nodes think they lead.',
          `${leader} is the newest leader. ${rival} **still thinks it leads**, but cannot commit.`,
        )
      : [
          'Two nodes lead.',
          `${leader} is the newest leader, but ${rival} **can still commit** too. Those committed writes can be lost.`,
        ],
  noQuorum: ({ copiesNeeded, leader, reached }, run) =>
    reached < copiesNeeded
      ? tellStandstill(
          run,
          'The leader cannot commit.',
          `${leader} leads, but reaches **too few nodes** to commit a write.`,
        )
      : tell(run, 'The leader is isolated.', `${leader} leads, but has **lost contact** with the majority.`),
  partitioned: ({ leader }, run) =>
    tell(run, 'The network is split.', `The network is **split**. ${leader} leads, and serves only its own side.`),
  lostWrites: ({ leader, lost }) => [
    'Committed writes are lost.',
    `${leader} is the only leader. The cluster **lost ${formatCount(lost, 'committed writes')}**, ` +
      'because it elected a leader whose log was incomplete.',
  ],
  lossy: ({ leader }, run) =>
    tell(run, 'Messages are being lost.', `${nameLeader(leader)}, and the network **loses messages**.`),
  dropping: (_, run) => tell(run, 'Messages are being lost.', 'The network **loses messages**.'),
  saturated: ({ leader }, run) =>
    tell(
      run,
      'The disks cannot keep up.',
      `${nameLeader(leader)}, and writes arrive **faster than a disk can store them**.`,
    ),
  degraded: ({ firstDown, leader }, run) =>
    tell(
      run,
      'The cluster carries on.',
      `**${leader} leads** and commits writes. ${firstDown} is down, so its clients are not served.`,
    ),
  failing: ({ isSlow, leader, noun, outcome }, run) =>
    tell(
      run,
      'Requests failed recently.',
      `${leader} is the only leader${isSlow ? ' and is slow' : ''}. ` +
        `Some recent ${noun} **${outcome === 'refused' ? 'were rejected' : 'timed out'}**.`,
    ),
  unsafe: ({ leader }, run) =>
    tell(
      run,
      'The quorums are too small to survive a partition.',
      `${leader} leads, but the quorums are **too small**: a partition can lose committed writes.`,
    ),
  healthy: ({ leader }, run) =>
    tell(
      run,
      'The cluster has one leader.',
      `**${leader} is the only leader**, and reaches enough nodes to commit writes.`,
    ),
}

export const beats: LabBeats<typeof params, ClusterWorld> = {
  buttons: {
    part: [
      'split the network',
      'the network split',
      'Nodes reach only their own side, and only a leader may accept writes.',
      'partition',
    ],
    heal: ['healed the network', 'the network healed', 'Messages can pass between the two sides again.', 'followers'],
    crash: [
      'crashed a node',
      'a node crashed',
      'The crash is aimed at the leader, the one node that accepts writes.',
      'followers',
    ],
    restart: [
      'restarted the node',
      'the node restarted',
      'It still has its saved data, and returns as a follower.',
      'followers',
    ],
  },
  targets: {
    crash: [
      'node',
      (node) => [
        `crashed node ${nodeLetter(node)}`,
        `node ${nodeLetter(node)} crashed`,
        objectOf(node),
        'It can neither vote nor store writes.',
      ],
    ],
    restart: [
      'node',
      (node) => [`restarted node ${nodeLetter(node)}`, `node ${nodeLetter(node)} restarted`, objectOf(node)],
    ],
  },
  settings: {
    writeRate: ['One node, the leader, must copy every write to the others.', 'leader'],
    loss: ['That share of the messages between nodes never arrives.', 'followers'],
    votesNeeded: ['A node needs that many votes to become leader.', 'quorum'],
    copiesNeeded: ['A write is committed once that many nodes have it.', 'quorum'],
    electionTimeout: ['A node waits at least that long for a silent leader.', 'followers'],
  },
  mechanism: {
    object: 'logs',
    purpose: () => [
      'Decisions need a quorum.',
      'Electing a leader and committing a write each need enough nodes to agree, a **quorum**. ' +
        'Nodes seek a new leader when theirs falls silent.',
    ],
    rules: [
      onEvent([decision.loses], { role: 'harm' }, ({ node }) => [
        'A committed write was lost.',
        `${nodeLetter(node)} replaced its log with the leader’s, which lacked a committed write. ` +
          'That write is **lost**, although it had counted as safe.',
      ]),
      onCaption(
        rivals,
        { role: 'harm', object: 'quorum', row: 'signal' },
        ({ copiesNeeded, isSafe, leader, rival }, { world }) =>
          !isSafe &&
          countReachable(world, findLeaders(world)[0]!) >= copiesNeeded && [
            'Both leaders could commit.',
            `${rival} and ${leader} each reach the write quorum of ${copiesNeeded}, so **both leaders can commit**. ` +
              'Only one of their logs can survive.',
          ],
      ),
      onEvent([roles.wins], { role: 'response' }, ({ node, votes }, run) => {
        const old = findLeaders(run.world).find(({ id }) => id !== node)
        const effect = old
          ? `${nodeLetter(old.id)} has not heard of this, and thinks it still leads.`
          : 'Writes now go through it.'
        return [
          `${nodeLetter(node)} was elected leader.`,
          `${nodeLetter(node)} won ${votes} of ${run.params.nodes} votes, and is the **new leader**. ${effect}`,
          objectOf(node),
        ]
      }),
      onState({ role: 'harm', row: 'signal' }, (run) => {
        const { copiesNeeded } = run.params
        const leader = findLeaders(run.world).find((node) => countReachable(run.world, node) < copiesNeeded)
        return (
          leader && [
            'The leader lost its quorum.',
            `Leader ${nodeLetter(leader.id)} reaches only ` +
              `${formatCount(countReachable(run.world, leader), 'nodes')}, itself included. ` +
              `A write needs copies on ${copiesNeeded}, a **quorum**, so it cannot commit new writes.`,
            objectOf(leader.id),
          ]
        )
      }),
      onCaption(saturated, { key: 'saturated', role: 'harm' }, () => [
        'The disks fell behind.',
        'Writes arrive **faster than a disk can store them**, so they queue. ' +
          'A leader that waits for its disk sends no heartbeats.',
      ]),
      onCaption(
        stalled,
        { role: 'harm', isDetail: true },
        ({ stalled: name }, run) =>
          !run.follows('saturated') && [
            'A leader fell silent.',
            `${name}’s **disk is stalled**, so it sends no heartbeats. To the others, that looks like a crash.`,
            `node-${name}`,
          ],
      ),
      onEvent([roles.outdated], { role: 'response' }, ({ node }) => [
        'The old leader stepped down.',
        `${nodeLetter(node)} learned that a newer election had begun since its own, ` +
          'so it **stepped down** and became a follower.',
        objectOf(node),
      ]),
      onEvent([roles.stepsDown], { role: 'response' }, ({ node }) => [
        'The isolated leader stepped down.',
        `${nodeLetter(node)} heard from too few nodes, so it **stepped down** by itself and accepts no more writes.`,
        objectOf(node),
      ]),
      onEvent([roles.asks, roles.timesOut], { role: 'response' }, ({ node }) => [
        'A node called for an election.',
        `${nodeLetter(node)} has heard no heartbeat from a leader for too long, ` +
          'so it **asks the others** to support it as the next leader.',
        objectOf(node),
      ]),
      onEvent([request.unanswered, request.refused], { role: 'harm' }, (_, run) => [
        'Requests began to fail.',
        run.last(request.refused) === run.now
          ? 'A client’s request was **rejected**, because its node was down or had no working leader.'
          : 'A client’s request **timed out**: no confirmation came from a leader in time.',
      ]),
    ],
    outcomes,
  },
}
