import type { Answer } from './answer.ts'

/** Answers on oscillation, push versus pull, and coordination without consensus. */
export const researchQuestions: readonly Answer[] = [
  {
    key: 'oscillation-cause',
    lab: 'oscillation',
    question: 'Why do control systems oscillate?',
    explanation:
      'The controller acts on old information. During the **delay** between an action and its measured effect, it ' +
      'keeps correcting an error that it has already fixed. If its **gain**, the fraction of the error that it ' +
      'corrects each time, is too high for that delay, each overshoot causes a larger one in the other direction.',
    title: 'with stale metrics',
    scenario: { preset: 'late' },
    baseline: { title: 'with fresh metrics', set: { delay: 0 } },
    pauseAt: { at: 30_000 },
    result:
      'After one load change, a controller with {delay} of delay oscillates with an **amplitude of {swing} ' +
      'instances**. Without the delay, the same controller settles in {against.recovery}.',
    claims: [
      { value: 'swing', above: 50 },
      { value: 'against.swing', below: 1 },
      { value: 'gain', equals: 'against.gain' },
    ],
  },
  {
    key: 'oscillation-flapping',
    lab: 'autoscaling',
    listedUnder: 'oscillation',
    question: 'What makes an autoscaler flap?',
    explanation:
      'New instances take time to start, so an autoscaler without a cooldown keeps adding more for the same ' +
      'overload. When they all become ready, utilization falls below the lower threshold and it removes too many. ' +
      'Thresholds that are close together and large steps make this worse.',
    title: 'without a cooldown',
    scenario: { preset: 'flapping' },
    baseline: { title: 'with a cooldown', set: { cooldownUp: 180_000, cooldownDown: 180_000 } },
    pauseAt: { at: 600_000 },
    result:
      'Under constant load, the autoscaler takes **{actions} scaling actions** in {pause.time}. With a cooldown ' +
      'that is longer than the startup time, it takes {against.actions}.',
    claims: [
      { value: 'flaps', above: 5 },
      { value: 'against.flaps', equals: 0 },
      { value: 'against.cooldownUp', above: 'startUp' },
      { value: 'actions', above: 'against.actions', factor: 10 },
    ],
  },
  {
    key: 'oscillation-damping',
    lab: 'oscillation',
    question: 'How do you damp an oscillation?',
    explanation:
      'Shorten the delay if you can. Otherwise **lower the gain**, wait for one full delay between actions, or ' +
      'subtract the corrections that are still in flight. Averaging the metric is not a fix, because it adds ' +
      'delay. A lower gain is the simplest option, but it responds more slowly.',
    title: 'with a low gain',
    scenario: { preset: 'late', set: { gain: 0.1 } },
    baseline: { title: 'with a high gain', set: { gain: 0.5 } },
    pauseAt: { at: 30_000 },
    result:
      'With the same delay, lowering the gain from {against.gain} to {gain} lets the instance count **settle in ' +
      '{recovery}**. The success rate rises from {against.good} to {good}.',
    claims: [
      { value: 'swing', below: 1 },
      { value: 'against.swing', above: 50 },
      { value: 'good', above: 'against.good' },
    ],
  },
  {
    key: 'push-pull-choice',
    lab: 'push-or-pull',
    question: 'When should a controller push, and when should agents pull?',
    explanation:
      '**Push** suits urgent, one-off commands to agents that you know are reachable. **Pull** suits state that ' +
      'must hold for a long time in a fleet where agents restart or lose contact: an agent that missed a change ' +
      'gets it with its next poll. Reliable push needs acknowledgements and retries.',
    title: 'with pull',
    scenario: { preset: 'cut-off', set: { way: 'pull' } },
    baseline: { title: 'with push', set: { way: 'push' } },
    pauseAt: { at: 25_000 },
    result:
      'Half of the agents are partitioned during a change. After the network heals, plain push leaves ' +
      '{against.wrong} of {agents} out of sync. Pull leaves **{wrong}**, and push with retries leaves {wrongAck}.',
    claims: [
      { value: 'against.wrong', atLeast: 50 },
      { value: 'wrong', equals: 0 },
      { value: 'wrongAck', equals: 0 },
    ],
  },
  {
    key: 'push-pull-kubernetes',
    lab: 'push-or-pull',
    question: 'How does Kubernetes differ from an orchestrator that pushes commands?',
    explanation:
      'A push orchestrator is **edge-triggered**: it sends a command when something changes and then considers ' +
      'the job done. Kubernetes is **level-triggered**: each agent watches the desired state and keeps comparing ' +
      'it with what is running. That also repairs drift, such as a worker that dies long after the command.',
    title: 'with watch and reconcile',
    scenario: { preset: 'release', set: { way: 'watch' } },
    baseline: { title: 'with acknowledged push', set: { way: 'ack' } },
    pauseAt: { at: 60_000 },
    result:
      'Workers die at random. After {pause.time}, acknowledged push has {against.wrong} of {agents} agents out of ' +
      'sync. Watching and reconciling has **{wrong}**.',
    claims: [
      { value: 'against.drifted', above: 10 },
      { value: 'wrong', below: 'against.wrong', factor: 0.2 },
    ],
  },
  {
    key: 'push-pull-costs',
    lab: 'push-or-pull',
    question: 'What are the trade-offs between push and pull?',
    explanation:
      'Push is fast and sends nothing while idle, but the controller must track every agent. Pull repairs itself, ' +
      'but a change takes up to one **polling interval** to arrive, and polls cost messages even when nothing ' +
      'changes. A watch combines them: updates are streamed, and agents resynchronize periodically.',
    title: 'with pull',
    scenario: { preset: 'release', set: { way: 'pull', lifetime: 0, loss: 0 } },
    baseline: { title: 'with push', set: { way: 'push' } },
    pauseAt: { at: 30_000 },
    result:
      'Without faults, push reaches every agent in {against.reached} with {sentPush} messages. Pull takes ' +
      '**{reached} and {sentPull} messages** over {pause.time}.',
    claims: [
      { value: 'reached', above: 'against.reached', factor: 10 },
      { value: 'reached', below: 'pullEvery', factor: 1.05 },
      { value: 'sentPull', above: 'sentPush', factor: 5 },
    ],
  },
  {
    key: 'coordination-quotas',
    lab: 'without-consensus',
    question: 'How do you coordinate without consensus?',
    explanation:
      'Make each decision safe to take locally. Either use updates that merge in any order, or divide a limited ' +
      'resource into **quotas** in advance (escrow), so that each replica spends only its own. The cost is that one ' +
      'replica can run out while another has some left.',
    title: 'with quotas',
    scenario: { preset: 'tickets', set: { way: 'rights' } },
    baseline: { title: 'with a CRDT counter', set: { way: 'merge' } },
    pauseAt: { at: 12_000 },
    result:
      'Partitioned shops sell {stock} tickets. With a CRDT counter, they oversell {against.bad}. With quotas, they ' +
      '**oversell {bad}**, but reject {refused} buyers while tickets remain elsewhere.',
    claims: [
      { value: 'against.bad', above: 0 },
      { value: 'bad', equals: 0 },
      { value: 'refused', above: 0 },
    ],
  },
  {
    key: 'coordination-eventual',
    lab: 'without-consensus',
    question: 'When is eventual consistency enough?',
    explanation:
      'It is enough when readers can tolerate stale values and no rule, such as a stock limit or a unique name, ' +
      'spans the replicas. The merge must also keep concurrent updates. A conflict-free replicated data type ' +
      '(**CRDT**) does that, whereas last-writer-wins discards all but one.',
    title: 'with a CRDT counter',
    scenario: { preset: 'likes' },
    pauseAt: { at: 26_000 },
    view: 'counters',
    result:
      'Replicas accept {sold} likes, some during a partition. Afterwards, **every CRDT replica counts {least}**. ' +
      'Last-writer-wins counts only {overwrite}.',
    claims: [
      { value: 'least', equals: 'sold' },
      { value: 'most', equals: 'sold' },
      { value: 'overwrite', below: 'sold' },
    ],
  },
  {
    key: 'coordination-gossip',
    lab: 'without-consensus',
    question: 'What can gossip not do?',
    explanation:
      'Gossip spreads information, but it does not produce **agreement**. A node never knows whether it has heard ' +
      'everything, updates take several rounds, and a partition looks the same as a crash. Decisions that must ' +
      'have one winner, such as a lock or the last seat, need a quorum or a single owner.',
    title: 'with gossip',
    scenario: { preset: 'seat' },
    baseline: { title: 'with majority approval', set: { way: 'majority' } },
    pauseAt: { at: 5000 },
    result:
      'Even on a healthy network, **one seat is sold {sold} times**, because buyers arrive before the gossip does. ' +
      'With majority approval, it is sold once.',
    claims: [
      { value: 'stock', equals: 1 },
      { value: 'loss', equals: 0 },
      { value: 'sold', above: 1 },
      { value: 'against.sold', equals: 1 },
    ],
  },
]
