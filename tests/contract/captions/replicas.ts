import { formatQuantity, nodeLetter } from '../../../src/base/units.ts'
import { termAt } from '../../../src/engines/raft/log.ts'
import type { FleetWorld } from '../../../src/labs/push-or-pull/model/world.ts'
import type { ClusterWorld } from '../../../src/labs/split-brain/model/world.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

// Claims for labs with replicated state.

const ITEM_COUNT = 12

const saleParts: Readonly<Record<string, string>> = {
  overwrite: 'replica.accepts',
  merge: 'buyer.copyYes',
  rights: 'buyer.rightYes',
  majority: 'buyer.majorityYes',
}

const saleStart = (run: RunRecorder): number => run.now - (run.now % (run.setting('saleEvery') || Infinity))

export const shopClaims: readonly CaptionClaim[] = [
  [
    /(\S+) of (\S+) tickets? (?:has|have) been sold/,
    (run) => [run.times(saleParts[run.setting('way')]!, saleStart(run)), run.setting('stock')],
  ],
  [/thinks it can still sell (\S+)\./, (run) => [run.probe('most')]],
  [
    /have counted (\S+) likes?/,
    (run) => [run.params['way'] === 'merge' ? run.times('buyer.copyYes') : run.probe('good')],
  ],
  [/Last-writer-wins has lost (\S+)/, (run) => [run.times('buyer.copyYes') - run.probe('overwrite')]],
  [
    /(\S+) of (12) items are incorrect with last-writer-wins, (\S+) with set union/,
    (run) => [ITEM_COUNT - run.probe('overwrite'), ITEM_COUNT, ITEM_COUNT - run.probe('union')],
  ],
  [
    /(\S+) of (\S+) reads returned a stale price, and (\S+) requests/,
    (run) => [
      formatQuantity(run.probe('staleHomes') || 0, 'share'),
      run.probe('good') + run.probe('bad'),
      run.times('buyer.answersNo'),
    ],
  ],
]

/** The desired worker count: initially three, then the controller's latest value. */
const wanted = (run: RunRecorder): number => {
  const changes = ['controller.changes', 'controller.unheard']
  return run.times(changes) > 0 ? run.number(run.latest(changes), 'workers') : 3
}

export const agentClaims: readonly CaptionClaim[] = [
  [
    /(\S+) of (\S+) agents? (?:is|are) not running the desired (\S+) workers?/,
    (run) => [run.setting('agents') - run.probe('right'), run.setting('agents'), wanted(run)],
  ],
  [/all (\S+) agents run (\S+) workers?/, (run) => [run.probe('right'), wanted(run)]],
  [/the agent runs (\S+) workers?/, (run) => [wanted(run)]],
  [
    /will retry (\S+) of its commands/,
    (run) => [(run.world as FleetWorld).unacked.filter((bits) => bits !== 0).length],
  ],
]

/** The nodes that consider themselves leader, highest term first. */
const listLeaders = (run: RunRecorder) =>
  (run.world as ClusterWorld).nodes.filter(({ id, leader }) => leader === id).sort((a, b) => b.term - a.term)

/** The newest leader and its term. With majority voting it won the last election, or is A if there has been none. */
function elected(run: RunRecorder): readonly (string | number)[] {
  const [newest] = listLeaders(run)
  if (2 * run.setting('votesNeeded') <= run.setting('nodes')) return [nodeLetter(newest!.id), newest!.term]
  return run.times('roles.wins') > 0
    ? [nodeLetter(run.number('roles.wins', 'node')), run.number('roles.wins', 'term')]
    : ['A', 1]
}

export const raftClaims: readonly CaptionClaim[] = [
  [/([A-G]) leads term (\d+)/, elected],
  [
    /([A-G]) still thinks it leads term (\d+)(?:, but has only (\d+) of (\d+) acknowledgements for (\d+))?/,
    (run) => {
      const { nodes } = run.world as ClusterWorld
      const old = listLeaders(run)[1]!
      const copies = nodes.filter(
        ({ id, log }) => termAt(log, old.commitIndex + 1) === old.term && old.matchIndex[id]! > old.commitIndex,
      ).length
      return [
        nodeLetter(old.id),
        old.term,
        copies,
        run.setting('copiesNeeded'),
        old.matchIndex[old.id]! - old.commitIndex,
      ]
    },
  ],
  [
    /it reaches only (\d+) of the (\d+) nodes/,
    (run) => {
      const { nodes, replicas } = run.world as ClusterWorld
      const { side } = replicas.network
      const own = side[nodes.findIndex(({ id }) => nodeLetter(id) === elected(run)[0])]
      return [nodes.filter(({ id, role }) => role !== 'down' && side[id] === own).length, run.setting('copiesNeeded')]
    },
  ],
  [/(\S+) of (\S+) writes? so far timed out/, (run) => [run.probe('unanswered'), run.probe('asked')]],
  [/(\S+) of (\S+) writes? so far \w+ rejected/, (run) => [run.probe('refused'), run.probe('asked')]],
  [
    /(\S+) of (\S+) reads? so far (timed out)?/,
    (run, [, , timedOut]) => {
      const { reads } = run.world as ClusterWorld
      const outcome = timedOut ? 'unanswered' : 'refused'
      // The caption counts all reads, but the sequence diagram records only those of the selected side.
      const isComplete = String(run.setting('watched')) === 'all'
      return [isComplete ? run.times(`request.${outcome}`) : reads[outcome], reads.asked, 'timed out']
    },
  ],
  [
    /(\S+) of them since the disk stall on ([A-Z]) began/,
    (run, [shown]) => {
      const { reads, stalls, writes } = run.world as ClusterWorld
      const node = stalls.findIndex(({ until }) => until === Math.max(...stalls.map((stall) => stall.until)))
      const { before } = stalls[node]!
      const increases = (['unanswered', 'refused'] as const).flatMap((outcome) => [
        writes[outcome] - before.writes[outcome],
        reads[outcome] - before.reads[outcome],
      ])
      return [increases.find((increase) => formatQuantity(increase, '') === shown) ?? NaN, nodeLetter(node)]
    },
  ],
  [/election timeout is (.+?)\.(?!\d)/, (run) => [formatQuantity(run.setting('electionTimeout'), 'ms')]],
  [/a candidate needs (\d+)/, (run) => [run.setting('votesNeeded')]],
  [/once it is on (\d+)/, (run) => [run.setting('copiesNeeded')]],
  [/cluster has lost (\S+)/, (run) => [run.times('decision.loses')]],
]
