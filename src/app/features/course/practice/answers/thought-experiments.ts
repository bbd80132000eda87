import type { Answer } from './answer.ts'

/** Answers for the thundering herd, cascading timeouts and split brain. */
export const thoughtExperiments: readonly Answer[] = [
  {
    key: 'herd-coalescing',
    lab: 'thundering-herd',
    question: 'A key that 10,000 clients read expires. How do you keep them from all querying the backend?',
    explanation:
      'Use **request coalescing**: the first reader that misses takes a lock and recomputes the value, and the ' +
      'others wait for its result. Without it, every miss starts a query. Those queries slow each other down, ' +
      'which keeps the key missing for longer and lets in even more of them.',
    title: 'with a shared lock',
    scenario: { preset: 'expiry', set: { scope: 'shared' } },
    baseline: { title: 'without coalescing', set: { scope: 'none' } },
    pauseAt: { at: 9500 },
    view: 'herd',
    result:
      'Without coalescing, one expiry causes {against.queries} queries and reads take up to {against.slowest}. ' +
      'With a shared lock it causes **{queries} query**, and the slowest read takes {slowest}.',
    claims: [
      { value: 'clients', equals: 10_000 },
      { value: 'queries', equals: 1 },
      { value: 'against.queries', above: 500 },
      { value: 'slowest', below: 'against.slowest', factor: 0.2 },
    ],
  },
  {
    key: 'herd-early-refresh',
    lab: 'thundering-herd',
    question: 'Should the solution use a distributed lock or a probabilistic refresh?',
    explanation:
      'A lock allows one query, but readers wait for it, and the lock needs a TTL in case its holder crashes. With ' +
      '**probabilistic early refresh** (XFetch), each read may refresh the key, with a probability that rises as ' +
      'expiry approaches. That needs no coordination but allows a few duplicates, and it cannot protect a key that ' +
      'is already missing. Combine the two for very hot keys.',
    title: 'with early refresh',
    scenario: { preset: 'expiry', set: { early: 'chance' } },
    baseline: { title: 'with a shared lock', set: { early: 'never', scope: 'shared' } },
    pauseAt: { at: 18_000 },
    view: 'herd',
    result:
      'In {pause.time}, the lock needs {against.queries} queries and makes {against.waited} reads wait. Early ' +
      'refresh needs {queries} queries, and **only {waited} reads wait**: the ones that refresh the key.',
    claims: [
      { value: 'queries', above: 'against.queries' },
      { value: 'waited', equals: 'queries' },
      { value: 'waited', below: 'against.waited', factor: 0.1 },
    ],
  },
  {
    key: 'timeouts-queueing',
    lab: 'cascading-timeouts',
    question: 'A calls B and B calls C, each with a 5 s timeout. C takes 4 s. What happens when requests pile up?',
    explanation:
      'Only one second of the timeout is left for queueing. Once the wait at C exceeds it, every caller times out ' +
      'before its response arrives. C does not know that and keeps processing abandoned requests, so it stays ' +
      'fully busy while its **goodput**, the rate of useful responses, falls to zero.',
    title: 'with 5 s timeouts',
    scenario: { preset: 'document', keepActs: false },
    pauseAt: { at: 29_000 },
    view: 'work',
    result:
      'C receives twice the load that it can serve. After {pause.time}, **{answered} of {offered} requests** have ' +
      'succeeded, {line} calls are queued, and {forNobody} of C’s recent work was for callers that had given up.',
    claims: [
      { value: 'callTimeout', equals: 5000 },
      { value: 'serviceTime', equals: 4000 },
      { value: 'arrivalRate', equals: 'workers', factor: 2 / 4 },
      { value: 'answered', below: 'offered', factor: 0.1 },
      { value: 'forNobody', equals: 1 },
    ],
  },
  {
    key: 'timeouts-deadlines',
    lab: 'cascading-timeouts',
    question: 'How should timeouts be set along a call chain?',
    explanation:
      'Set one deadline at the edge and use **deadline propagation**: each hop passes on the time that remains, ' +
      'minus a reserve for its own work. Inner timeouts are then always shorter than outer ones. A service should ' +
      'also reject a request at once if it cannot finish before the deadline.',
    title: 'with deadlines',
    scenario: { preset: 'document', keepActs: false, set: { passesDeadline: true, begins: 'canFinish' } },
    baseline: { title: 'with 5 s timeouts', set: { passesDeadline: false, begins: 'anything' } },
    pauseAt: { at: 29_000 },
    view: 'work',
    result:
      'Under the same overload, **{answered} requests succeed instead of {against.answered}**, and wasted work at C ' +
      'falls from {against.wasted} to {wasted}. Deadlines add no capacity, so {refused} requests are rejected.',
    claims: [
      { value: 'answered', above: 'against.answered', factor: 5 },
      { value: 'wasted', below: 0.01 },
      { value: 'refused', above: 0 },
    ],
  },
  {
    key: 'partition-sides',
    lab: 'split-brain',
    question: 'Five nodes decide by majority, and the network splits them three to two. What happens on each side?',
    explanation:
      'The three nodes still form a **quorum**. They elect a leader if they have none and continue to commit ' +
      'writes. The other two can neither elect a leader nor commit, even if the old leader is one of them. They ' +
      'catch up from the majority when the partition heals.',
    title: 'during the partition',
    scenario: { preset: 'document' },
    pauseAt: { at: 12_000 },
    result:
      'The old leader is on the minority side. The majority replaces it in {takeover} and commits {largeSide} ' +
      'writes, while the minority commits **{smallSide}**.',
    claims: [
      { value: 'smallSide', equals: 0 },
      { value: 'largeSide', above: 100 },
      { value: 'term', equals: 2 },
      { value: 'leaders', equals: 1 },
    ],
  },
  {
    key: 'partition-conflicts',
    lab: 'split-brain',
    question: 'How do you keep the two sides from making conflicting decisions?',
    explanation:
      'Make every election quorum **overlap** every write quorum, for example by requiring a majority for both. A ' +
      'new leader then always hears from a node that has the latest committed write. Number each leadership with ' +
      'a term, so that nodes reject messages from an old leader.',
    title: 'with majority quorums',
    scenario: { preset: 'document' },
    baseline: { title: 'with quorums of one', set: { votesNeeded: 1, copiesNeeded: 1, checkQuorum: false } },
    pauseAt: { at: 20_000 },
    result:
      'With quorums of one, both sides commit, and healing the partition erases {against.lost} committed writes. ' +
      'With majorities, there are **{contradicted} conflicts and {lost} lost writes**.',
    claims: [
      { value: 'against.smallSide', above: 0 },
      { value: 'against.largeSide', above: 0 },
      { value: 'against.lost', above: 0 },
      { value: 'contradicted', equals: 0 },
      { value: 'lost', equals: 0 },
    ],
  },
  {
    key: 'partition-availability',
    lab: 'split-brain',
    question: 'How do you stay as available as possible during the partition?',
    explanation:
      'No design keeps both sides fully available and consistent, so decide for each operation. Keep writes on the ' +
      'majority side, and route clients there if they can reach it. Let the minority serve **stale reads** where ' +
      'old data is acceptable. To accept writes on both sides, you need data that can be merged, such as a CRDT.',
    title: 'with stale reads',
    scenario: { preset: 'document', set: { minority: 'stale' } },
    baseline: { title: 'with a minority that rejects', set: { minority: 'refuse' } },
    pauseAt: { at: 14_000 },
    result:
      'Serving reads on the minority side raises the read success rate **from {against.answered} to {answered}**. ' +
      'The cost is {stale} stale reads. No writes conflict.',
    claims: [
      { value: 'answered', above: 'against.answered', factor: 1.3 },
      { value: 'stale', above: 0 },
      { value: 'against.stale', equals: 0 },
      { value: 'contradicted', equals: 0 },
    ],
  },
]
