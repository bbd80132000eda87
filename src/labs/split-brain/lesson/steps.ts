import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'
import { partitionBetween } from '../presets.ts'

/** A and B are cut off from 3 s to 10 s. */
const partition = { keepActs: false, acts: partitionBetween(3000, 10_000) }
/** Without check-quorum the old leader stays in its role, so that both leaders are visible at the pause point. */
const withoutReplicas = { ...partition, set: { copiesNeeded: 1, checkQuorum: false } }

export const lesson: Lesson<typeof params> = {
  goal: 'Explain how a network partition creates two leaders, and choose quorums that never lose a committed write.',
  steps: [
    {
      key: 'parts',
      title: 'One leader, four followers',
      text:
        'Five nodes each keep a copy of the same **log**, an ordered list of writes. One node, the **leader**, adds ' +
        'each write and sends it to the **followers**. Once enough nodes have stored a write, it is **committed**: ' +
        'the client is told that it is safe.',
      scenario: { keepActs: false },
      pauseAt: { at: 4000 },
      screen: { metrics: ['decided'] },
      controls: ['writeRate'],
      result:
        'Leader A has committed {decided} writes. It also sends regular **heartbeats** to show that it is alive. If ' +
        'they stop, the followers elect a new leader. Each election starts a new **term**, and the leader of the ' +
        'highest term takes precedence.',
      claims: [
        { value: 'leaders', equals: 1 },
        { value: 'term', equals: 1 },
        { value: 'decided', above: 40 },
      ],
    },
    {
      key: 'split',
      title: 'The network splits in two',
      text:
        'A **network partition** cuts A and B off from the other three nodes. Neither side can tell whether the ' +
        'other has crashed. The “Write quorum”, the number of nodes that must store a write before it is committed, ' +
        'is only {copiesNeeded} here.',
      scenario: withoutReplicas,
      from: 1000,
      pauseAt: { at: 9000 },
      screen: { metrics: [], chart: 'decisions' },
      controls: ['copiesNeeded'],
      result:
        'The larger side elected a new leader, but A never heard about it. There are now **two leaders**, and both ' +
        'commit writes. This is **split brain**. A has committed {smallSide} writes that the new leader does not ' +
        'have.',
      claims: [
        { value: 'leaders', equals: 2 },
        { value: 'smallSide', above: 20 },
        { value: 'contradicted', above: 0 },
      ],
    },
    {
      key: 'heal',
      title: 'The partition heals',
      text:
        'The network is about to heal. The two leaders have committed different writes at the same log positions, ' +
        'but all nodes must end up with one identical log. The diagram counts the writes in each state.',
      scenario: withoutReplicas,
      from: 8000,
      pauseAt: { at: 12_000 },
      screen: { picture: false, diagram: 'decision', nested: true, metrics: ['lost'], chart: 'harm' },
      prediction: {
        question: 'What happens to the writes that A committed during the partition?',
        options: [
          {
            label: 'They are merged into the new leader’s log',
            claims: [{ value: 'lost', equals: 0 }],
            feedback:
              'The two sides may have made conflicting changes, such as selling the same seat, so logs are never ' +
              'merged.',
          },
          {
            label: 'They are overwritten',
            claims: [{ value: 'lost', atLeast: 'smallSide' }],
            feedback: 'A sees a higher term, becomes a follower and replaces the end of its log with the new leader’s.',
          },
        ],
      },
      result:
        'A and B adopted the new leader’s log, and **{lost} committed writes were lost**. Their clients had been ' +
        'told that those writes were safe, and they will never receive an error.',
      claims: [
        { value: 'leaders', equals: 1 },
        { value: 'lost', above: 20 },
      ],
    },
    {
      key: 'majority',
      title: 'Require a majority',
      text:
        'The same partition happens again, but “Write quorum” is now {copiesNeeded}, a **majority** of the five ' +
        'nodes. The “Election quorum”, the number of votes needed to become leader, is also {votesNeeded}. A can ' +
        'reach only B.',
      scenario: { ...partition, set: { checkQuorum: false } },
      from: 1000,
      pauseAt: { at: 9000 },
      screen: { metrics: ['decided'], chart: 'decisions' },
      prediction: {
        question: 'Which side commits writes during the partition?',
        options: [
          {
            label: 'Both sides, because each has a leader',
            claims: [{ value: 'smallSide', above: 0 }],
            feedback: 'A still acts as a leader, but it can store a write on only two of the three nodes required.',
          },
          {
            label: 'Neither side',
            claims: [{ value: 'last.decision.decides', below: 4000 }],
            feedback: 'The three connected nodes are enough both to elect a leader and to commit its writes.',
          },
          {
            label: 'Only the side with three nodes',
            claims: [
              { value: 'smallSide', equals: 0 },
              { value: 'last.decision.decides', above: 8000 },
            ],
            feedback: 'However the network splits, at most one side can contain a majority of the nodes.',
          },
        ],
      },
      result:
        'There are still two leaders, but **A has committed nothing** since the partition began. Its clients get ' +
        'timeouts instead of false confirmations. A quorum does not prevent a second leader. It prevents the old ' +
        'leader from committing.',
      claims: [
        { value: 'leaders', equals: 2 },
        { value: 'smallSide', equals: 0 },
        { value: 'unanswered', above: 0 },
      ],
    },
    {
      key: 'cost',
      title: 'The cost is availability',
      text:
        'Clients that can reach only A or B cannot write at all. With “Check quorum” on, a leader that no longer ' +
        'hears from a majority steps down, so these clients are rejected immediately. A and B keep holding trial ' +
        'elections (Pre-vote), but cannot win.',
      scenario: partition,
      from: 2000,
      pauseAt: { at: 9500 },
      baseline: { title: 'with write quorum 1', set: withoutReplicas.set },
      screen: { metrics: ['refused', 'takeover'], chart: 'decisions' },
      controls: ['checkQuorum', 'electionTimeout'],
      result:
        '**{refused} writes were rejected** and {unanswered} timed out, although no node crashed. Even the majority ' +
        'side could not write for {takeover}, until it had elected a leader. The cluster gives up availability to ' +
        'keep its data consistent.',
      claims: [
        { value: 'refused', above: 10 },
        { value: 'takeover', atLeast: 500, atMost: 5000 },
        { value: 'leaders', equals: 1 },
        { value: 'decided', below: 'against.decided' },
      ],
    },
    {
      key: 'overlap',
      title: 'A mistake: quorums that do not overlap',
      text:
        'To make writes faster, an operator lowers “Write quorum” to {copiesNeeded}. Every committed write still has ' +
        'a second copy, and an election still needs {votesNeeded} votes. A and B are cut off again, and then the ' +
        'network heals.',
      scenario: { ...partition, set: { copiesNeeded: 2 } },
      from: 2000,
      pauseAt: { at: 12_000 },
      baseline: { title: 'with write quorum 3', set: { copiesNeeded: 3 } },
      screen: { picture: false, diagram: 'decision', nested: true, metrics: ['lost'], chart: 'harm' },
      prediction: {
        question: 'Can a committed write be lost?',
        options: [
          {
            label: 'Yes, if neither copy is on a voting node',
            claims: [{ value: 'lost', above: 0 }],
            feedback: 'A and B can commit a write while C, D and E elect a leader that has never seen it.',
          },
          {
            label: 'No, the second copy protects it',
            claims: [{ value: 'lost', equals: 0 }],
            feedback: 'Both copies can be on the same side of the partition, and then both are overwritten.',
          },
        ],
      },
      result:
        '**{lost} committed writes were lost.** Nodes do not vote for a candidate whose log is behind their own, so ' +
        'one voter that has the write would protect it. That is guaranteed only if the two quorums add up to **more ' +
        'than the number of nodes**.',
      claims: [
        { value: 'lost', above: 1 },
        { value: 'safe', equals: 0 },
        { value: 'against.lost', equals: 0 },
      ],
    },
    {
      key: 'trade',
      title: 'Smaller writes need larger elections',
      text:
        'A small write quorum is safe if the election quorum makes up for it. Here “Write quorum” is {copiesNeeded} ' +
        'and “Election quorum” is {votesNeeded}. Their sum exceeds the five nodes, so they always overlap. Now the ' +
        'leader crashes.',
      scenario: { keepActs: false, set: { copiesNeeded: 1, votesNeeded: 5 }, acts: [{ at: 3000, do: 'crash' }] },
      from: 1000,
      pauseAt: { at: 9000 },
      baseline: { title: 'with majority quorums', set: { copiesNeeded: 3, votesNeeded: 3 } },
      screen: { metrics: ['refused', 'takeover'], chart: 'decisions' },
      controls: ['votesNeeded', 'copiesNeeded'],
      result:
        'No write was lost, but four nodes cannot cast five votes, so there has been **no leader for {leaderless}**. ' +
        'Majority quorums replace the leader in {against.takeover}. Choose the smallest election quorum that still ' +
        'overlaps every write.',
      claims: [
        { value: 'safe', equals: 1 },
        { value: 'lost', equals: 0 },
        { value: 'leaders', equals: 0 },
        { value: 'against.leaders', equals: 1 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary',
      text:
        'A partition can always leave two nodes acting as leader. Committed writes are safe if an election needs a ' +
        'majority and the two quorums overlap. This run uses {votesNeeded} for both and cuts off the current leader ' +
        'twice.',
      scenario: { keepActs: false, acts: [...partitionBetween(2000, 7000), ...partitionBetween(10_000, 15_000)] },
      speed: 2,
      pauseAt: { at: 19_000 },
      baseline: { title: 'with write quorum 1', set: withoutReplicas.set },
      screen: { metrics: ['refused', 'lost'], chart: 'decisions' },
      controls: ['votesNeeded', 'copiesNeeded'],
      result:
        'The cluster committed {decided} of {asked} writes and **lost none**. With a write quorum of 1, it would ' +
        'have committed {against.decided} and then lost {against.lost} of them. A client can retry a rejected write, ' +
        'but it never learns about a lost one.',
      claims: [
        { value: 'lost', equals: 0 },
        { value: 'against.lost', above: 10 },
        { value: 'decided', below: 'against.decided' },
      ],
    },
  ],
}
