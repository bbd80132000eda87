import type { Lesson, ScenarioRecipe } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

type P = typeof params

/** One rumor in 1,000 nodes, without failure detection. */
const rumor = (set?: ScenarioRecipe<P>['set']): ScenarioRecipe<P> => ({
  preset: 'rumor',
  set: { watch: 'off', rumorEvery: 0, ...set },
  keepActs: false,
})

/** Each node stops after sending the rumor `k` times. */
const stopAfter = (k: number) => ({ interest: 'counter', response: 'blind', k }) as const

const converged = { probe: 'timeToAll', atLeast: 0 } as const

export const lesson: Lesson<P> = {
  goal: 'Explain how random gossip reaches every node without a leader, and limit its traffic with a stop rule and anti-entropy.',
  steps: [
    {
      key: 'parts',
      title: 'One update, a thousand nodes',
      text:
        'Each dot is a server, or **node**. One has an update, called a **rumor**, that all {nodes} need. There ' +
        'is no leader to distribute it. In each {roundPeriod} **round**, every node that has the rumor sends it ' +
        'to one random peer. This is **gossip**.',
      scenario: rumor(),
      speed: 0.25,
      pauseAt: { at: 1900 },
      screen: { metrics: ['informed'], chart: 'informed' },
      controls: ['fanout'],
      result:
        'After {round} rounds, **{informed} of the nodes are informed**. The diagram uses terms from epidemics: a ' +
        '**Susceptible** node lacks the rumor, and an **Infective** node spreads it.',
      claims: [{ value: 'informed', above: 0.05, below: 0.6 }],
    },
    {
      key: 'relay',
      title: 'Without repetition, the rumor dies',
      text:
        'Why not send each message only once? Here every node forwards the rumor to one peer and then stops, ' +
        'which the diagram calls **Removed**. The network loses {loss} of messages.',
      scenario: rumor(stopAfter(1)),
      speed: 2,
      pauseAt: { at: 12_000 },
      baseline: { title: 'with repeated gossip', set: { interest: 'kept' } },
      screen: { metrics: ['informed', 'missed'], chart: 'informed' },
      controls: ['loss'],
      result:
        '**The rumor died after reaching {informed} of the nodes.** It travelled along a single chain, which ends ' +
        'as soon as one message is lost or reaches a node that already has the rumor.',
      claims: [
        { value: 'informed', below: 0.1 },
        { value: 'count.rumor.tires', above: 'count.rumor.hears' },
        { value: 'against.informed', equals: 1 },
      ],
    },
    {
      key: 'scale',
      title: 'Gossip spreads exponentially',
      text:
        'Now every informed node sends the rumor again in each round, so a lost message no longer matters. The ' +
        'cluster has **converged** when all nodes are informed. A cluster of 100 nodes converges in about 3 s.',
      scenario: rumor(),
      speed: 0.5,
      pauseAt: converged,
      baseline: { title: 'with 100 nodes', set: { nodes: 100 } },
      screen: { metrics: ['timeToAll'], chart: 'informed' },
      prediction: {
        question: 'How long does a cluster of {nodes} nodes take to converge?',
        options: [
          {
            label: 'Less than twice as long',
            claims: [{ value: 'timeToAll', below: 'against.timeToAll', factor: 2 }],
            feedback: 'Every informed node becomes a sender, so ten times as many nodes need only a few more rounds.',
          },
          {
            label: 'About five times as long',
            claims: [
              { value: 'timeToAll', atLeast: 'against.timeToAll', factor: 2 },
              { value: 'timeToAll', below: 'against.timeToAll', factor: 7 },
            ],
            feedback: 'The number of senders grows with the rumor, so a few more rounds are enough.',
          },
          {
            label: 'About ten times as long',
            claims: [{ value: 'timeToAll', atLeast: 'against.timeToAll', factor: 7 }],
            feedback: 'That would be true with a single sender, but every informed node becomes a sender.',
          },
        ],
      },
      result:
        '**All {nodes} nodes were informed in {timeToAll}**, compared with {against.timeToAll} for ' +
        '{against.nodes} nodes. The informed count nearly doubles in each early round. It then slows down, ' +
        'because random messages rarely find the last few nodes.',
      claims: [
        { value: 'informed', equals: 1 },
        { value: 'against.timeToAll', atLeast: 2000, atMost: 4000 },
      ],
    },
    {
      key: 'cost',
      title: 'The cost: duplicate messages',
      text:
        'No node can tell that the cluster has converged, so all of them keep sending. A message to a node that ' +
        'already has the rumor is a **duplicate**. Watch the Rumor messages chart.',
      scenario: rumor(),
      speed: 2,
      pauseAt: { at: 10_000 },
      screen: { metrics: ['messagesPerNode'], chart: 'tellings' },
      controls: ['fanout', 'interest'],
      result:
        'Only {news} messages informed a node, and **{known} were duplicates**. The cluster converged after ' +
        '{timeToAll}, but the traffic continues.',
      claims: [
        { value: 'known', above: 'news', factor: 20 },
        { value: 'last.rumor.knew', above: 9500 },
      ],
    },
    {
      key: 'stop-rule',
      title: 'Stopping early saves messages',
      text:
        'A **stop rule** ends the traffic. With the Counter rule, each node sends the rumor k times and then ' +
        'stops. It counts in **Blind** mode: it never learns whether a peer already had the rumor. Here k is {k}, ' +
        'so the cluster sends at most {k} messages per node.',
      scenario: rumor(stopAfter(3)),
      pauseAt: { at: 7000 },
      baseline: { title: 'without a stop rule', set: { interest: 'kept' } },
      screen: { metrics: ['missed', 'messagesPerNode'], chart: 'informed' },
      prediction: {
        question: 'How many of the {nodes} nodes get the rumor?',
        options: [
          {
            label: 'All of them',
            claims: [{ value: 'missed', equals: 0 }],
            feedback: 'Peers are chosen at random, so some nodes are chosen many times and others never.',
          },
          {
            label: 'Most, but dozens are missed',
            claims: [
              { value: 'missed', above: 0 },
              { value: 'informed', atLeast: 0.5 },
            ],
            feedback: 'Peers are chosen at random, so some nodes are never chosen before the senders stop.',
          },
          {
            label: 'Fewer than half',
            claims: [{ value: 'informed', below: 0.5 }],
            feedback: 'Each early sender informs several others, so the rumor still spreads exponentially.',
          },
        ],
      },
      result:
        'The nodes sent {messagesPerNode} messages each instead of {against.messagesPerNode}, but **{missed} ' +
        'nodes never got the rumor**. A higher k misses fewer nodes and costs more messages. A stop rule alone ' +
        'cannot guarantee delivery.',
      claims: [
        { value: 'missed', atLeast: 24 },
        { value: 'count.rumor.tires', above: 'count.rumor.hears' },
        { value: 'messagesPerNode', below: 'against.messagesPerNode', factor: 0.2 },
      ],
    },
    {
      key: 'anti-entropy',
      title: 'Anti-entropy reaches the rest',
      text:
        '**Anti-entropy** is a slow background repair. Every {antiEntropy}, each node compares its full state ' +
        'with one random peer and copies whatever it lacks. The stop rule is unchanged.',
      scenario: rumor({ ...stopAfter(3), antiEntropy: 2000 }),
      pauseAt: { at: 7000 },
      baseline: { title: 'without anti-entropy', set: { antiEntropy: 0 } },
      screen: { metrics: ['missed', 'messagesPerNode'], chart: 'informed' },
      controls: ['antiEntropy', 'k'],
      result:
        '**Every node was informed after {timeToAll}.** Once most nodes have the rumor, almost any peer can ' +
        'supply it, so two or three comparisons are enough. Each costs about one message per node, which raised the ' +
        'total from {against.messagesPerNode} to {messagesPerNode}.',
      claims: [
        { value: 'missed', equals: 0 },
        { value: 'against.missed', above: 0 },
        { value: 'messagesPerNode', above: 'against.messagesPerNode' },
      ],
    },
    {
      key: 'membership',
      title: 'Gossip also reports failures',
      text:
        'Clusters use gossip to track **membership**: which nodes are alive. In the SWIM protocol, each node ' +
        '**probes** one peer every {probeInterval} and gossips that it is **Suspect** if it does not respond. ' +
        'Node 3 crashes at 2 s.',
      scenario: { preset: 'death', keepActs: false, acts: [{ at: 2000, do: 'crash', with: { node: 3 } }] },
      pauseAt: { at: 9000 },
      screen: { metrics: ['allKnew'], chart: 'members' },
      controls: ['probeInterval'],
      result:
        'A live suspect has time to refute the report. Node 3 could not, so **every other node marked it Dead ' +
        'within {allKnew}** of the crash, without any central monitor.',
      claims: [
        { value: 'dead', equals: 1 },
        { value: 'agreement', equals: 1 },
        { value: 'falseDeaths', equals: 0 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: spread fast, repair slowly',
      text:
        'Gossip spreads an update, a stop rule limits duplicates, and anti-entropy repairs the gaps. Every ' +
        'message counts: this run compares state every {antiEntropy} and uses **Feedback**, in which each ' +
        'receiver replies to say whether it had the rumor.',
      scenario: rumor({ interest: 'counter', k: 3, antiEntropy: 1000 }),
      speed: 2,
      pauseAt: { at: 10_000 },
      baseline: { title: 'with Blind and a 2 s interval', set: { response: 'blind', antiEntropy: 2000 } },
      screen: { metrics: ['informed', 'messagesPerNode'], chart: 'traffic' },
      controls: ['k', 'response', 'antiEntropy'],
      result:
        'This run cost **{messagesPerNode} messages per node**. Blind mode sends no replies: it costs **k, plus one per ' +
        'anti-entropy interval**, or {against.messagesPerNode} with a {against.antiEntropy} interval. ' +
        'Anti-entropy never stops, so choose an interval that fits only about three times into your deadline.',
      claims: [
        { value: 'informed', equals: 1 },
        { value: 'against.informed', equals: 1 },
        { value: 'messagesPerNode', above: 'against.messagesPerNode', factor: 2 },
        // k = 3, plus five intervals of 2 s.
        { value: 'against.messagesPerNode', atLeast: 7.5, atMost: 8.5 },
      ],
    },
  ],
}
