import type { Check } from '../../../contract/check.ts'
import { metric } from '../../../contract/declare.ts'
import { requirement } from '../../../course/model/check.ts'
import { defineTableTask } from '../../../course/model/table-task.ts'
import type { CourseTask } from '../../../course/model/task-kinds.ts'
import type { params } from '../params/index.ts'
import { detectionTable } from './detection-table.ts'
import { mergeTable } from './merge-table.ts'

type P = typeof params

const ROUND = 200

/** A run that ends after the last round's messages have arrived, and before the next round. */
const rumor = (nodes: number, rounds: number, seeds: readonly number[]) => ({
  preset: 'rumor',
  fixed: { nodes, watch: 'off', rumorEvery: 0, loss: 0, roundPeriod: ROUND },
  seeds,
  until: (rounds + 0.75) * ROUND,
})

const reachesAll: Check<P> = {
  claims: [{ value: 'missed', equals: 0 }],
  misses: [
    {
      when: [{ value: 'informed', below: 0.9 }],
      text:
        'After {round} rounds, only {informed} of the nodes have the update. The informed group grows by too small a ' +
        'factor in each round.',
    },
    {
      text:
        'After {round} rounds, the update has yet to reach {missed} of the {nodes} nodes. Peers are chosen at ' +
        'random, so near the end most messages go to nodes that already have it.',
    },
  ],
}

export const tasks: readonly CourseTask<P>[] = [
  {
    key: '6.1',
    kind: 'settings',
    problem:
      'One node has an update. In each **round**, nodes contact random peers: they push the update, pull it, or do ' +
      'both. The **fan-out** is the number of peers per round. Choose a pattern that informs every node quickly and ' +
      'cheaply, and that needs only a few more rounds in a much larger cluster.',
    background: 'In the **gossip mode** push, informed nodes send the update. In pull, nodes ask their peers for it.',
    controls: [{ param: 'way' }, { param: 'fanout', max: 6 }],
    starter: { way: 'push', fanout: 1 },
    requirements: [
      requirement('fast', 'Inform all 1,000 nodes in 10 rounds', {
        ...rumor(1000, 10, [1, 2, 3]),
        ...reachesAll,
      }),
      requirement('cheap', 'Send at most 16 messages per node in those rounds', {
        ...rumor(1000, 10, [1, 2, 3]),
        claims: [{ value: 'messagesPerNode', atMost: 16 }],
        misses: [
          {
            text:
              'The nodes sent {messagesPerNode} messages each, requests included. They keep contacting peers after ' +
              'everyone is informed, so each extra peer per round mostly adds messages that carry nothing new.',
            showAt: { probe: 'messagesPerNode', atLeast: 16 },
          },
        ],
      }),
      requirement('large', 'Inform 5,000 nodes in 12 rounds', {
        ...rumor(5000, 12, [1]),
        ...reachesAll,
      }),
    ],
    hints: [
      'With push and a fan-out of 1, the informed group at best doubles per round. ' +
        'Reaching the last nodes takes as long again.',
      'Push is efficient while few nodes are informed. ' +
        'Pull is efficient at the end, when almost any peer has the update.',
      'Combine push and pull with the smallest fan-out, or push to a few peers per round.',
    ],
    hintsFor: { cheap: [2, 3] },
    reference: { way: 'pushPull', fanout: 1 },
    explanation:
      'The informed group grows by a constant factor per round, so the number of rounds grows only with the ' +
      'logarithm of the cluster size. Push starts the spread, and pull lets the last nodes fetch the update. Push ' +
      'alone also succeeds if a larger fan-out makes up for the messages that it wastes near the end.',
    screen: {
      pictureHeight: 280,
      metrics: ['round', metric('Uninformed', 'missed', 'nodes'), 'messagesPerNode'],
      chart: 'informed',
      series: ['informed'],
    },
    speed: 0.5,
  },
  defineTableTask({
    key: '6.2',
    problem:
      'A partition has separated two nodes for 10 s. On each side, members were suspected, declared dead or ' +
      'restarted, and one joined. **Merge** the two membership tables: for each member, enter the entry that both ' +
      'nodes should end up with.',
    table: mergeTable,
    hints: [
      'Neither table is more trustworthy than the other. Decide each row from its two entries alone.',
      'A higher version is newer information, whatever its state. A member that only one table has is kept.',
      'At equal versions, the member has not refuted the report yet. ' +
        'Dead then overrides suspect, and suspect overrides alive.',
    ],
    explanation:
      'The higher version wins, and at equal versions the more severe state wins. Neither rule asks which table is ' +
      'local, so both nodes get the same result. ' +
      'A member that is wrongly marked dead refutes that with a higher version.',
    screen: { picture: 'merge', metrics: [] },
  }),
  defineTableTask({
    key: '6.3',
    problem:
      'No node can see a crash. Each peer only notices that heartbeats have stopped, and messages reach some peers ' +
      'later than others. Complete the **timeline**: ' +
      'enter when each peer first marks node 0 as alive, as suspect and as dead.',
    table: detectionTable,
    hints: [
      'List the times at which node 0 sends a heartbeat. ' +
        'The first makes it known, and the last starts the suspect timeout.',
      'A heartbeat carries the time at which it was sent, so a delay does not change when a peer starts to suspect.',
      'Add the dead timeout to node 1’s suspect time. Its announcement then takes each other peer’s delay to arrive.',
    ],
    explanation:
      'All peers count from the same last heartbeat, so they suspect node 0 together, well after the crash. The ' +
      'declaration is a message, so they learn of it at different times, and until then their views disagree.',
    screen: { picture: 'detection', metrics: [] },
    speed: 2,
  }),
]
