import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'

/** How a parent and its cells share a global limit, and what happens when they lose contact. */
export const lesson: Lesson<typeof params> = {
  goal: 'Share a global limit through leased quotas, and choose a report interval and a fallback for expired leases.',
  steps: [
    {
      key: 'cells',
      title: 'Four cells share one budget',
      text:
        'Four **cells**, independent groups of servers, use one database that accepts requests at {budget}. A ' +
        '**parent** controller divides this **budget** into a **quota** for each cell, and a cell rejects requests ' +
        'above its quota, shown as its limit. Start with equal, static quotas.',
      scenario: { set: { way: 'own', crowd: 1, rate: 60 }, keepActs: false },
      pauseAt: { at: 5100 },
      screen: { metrics: ['served'], chart: 'served' },
      controls: ['rate'],
      result:
        'Each cell’s load is below its limit, so **every request was admitted**. The quotas add up to the budget, ' +
        'which protects the database, and the cells decide locally without sending a single message to the parent.',
      claims: [
        { value: 'count.call.quarterNo', equals: 0 },
        { value: 'count.call.quarterYes', above: 500 },
        { value: 'messages', equals: 0 },
      ],
    },
    {
      key: 'static',
      title: 'Static quotas waste the budget',
      text:
        'Real load is uneven. One cell is now a **hotspot** with {crowd} times the load of the others, and the ' +
        'hotspot moves every {moveEvery}. “Throughput” compares the requests served with the number that the ' +
        'budget would allow.',
      scenario: { set: { way: 'own' } },
      pauseAt: { at: 11_100 },
      speed: 2,
      screen: { metrics: ['served', 'missed'], chart: 'served' },
      controls: ['crowd'],
      result:
        'Throughput is only **{served}**. The cells rejected {missed} requests that the database had capacity ' +
        'for, because the hotspot cannot use the spare quota of the others. No cell can fix this alone, since it sees ' +
        'only its own traffic.',
      claims: [
        { value: 'served', below: 0.9 },
        { value: 'missed', above: 300 },
      ],
    },
    {
      key: 'central',
      title: 'Let the parent decide everything',
      text:
        'The opposite design is **centralized**: a cell asks the parent about every request. The parent sees all ' +
        'the traffic, so it wastes none of the budget. Watch what happens when the parent goes down after 8 s.',
      scenario: { set: { way: 'central' }, acts: [{ at: 8000, do: 'cutAll' }] },
      pauseAt: { at: 13_100 },
      speed: 2,
      screen: { metrics: ['messages'], chart: 'served' },
      result:
        'The cells have **served nothing since the parent went down**, although they and the database are healthy. ' +
        'The parent is a single point of failure. Asking it about every request also costs {messages} messages per ' +
        'second.',
      claims: [
        { value: 'last.call.parentYes', atMost: 8000 },
        { value: 'messages', above: 1000 },
      ],
    },
    {
      key: 'leases',
      title: 'Decide locally, rebalance globally',
      text:
        '**Hierarchical control** combines both designs. Cells admit requests locally and report their demand every ' +
        '{reportEvery}. The parent responds with a **lease**, a quota that is valid for a limited time. Watch the ' +
        'limits when the hotspot moves to cell 2.',
      scenario: {},
      pauseAt: { at: 11_100 },
      baseline: { title: 'with static quotas', set: { way: 'own' } },
      screen: { metrics: ['served', 'messages'], chart: 'limits' },
      result:
        'The parent moved the unused quota to cell 2 in {followed}. Throughput is **{served} instead of ' +
        '{against.served}**, for only {messages} messages per second. Cell 2 still rejects some requests, because ' +
        'the total demand exceeds the budget.',
      claims: [
        { value: 'limit2', above: 'limit1', factor: 1.3 },
        { value: 'served', above: 'against.served', factor: 1.05 },
        { value: 'messages', below: 10 },
        { value: 'limit2', below: 'rate', factor: 4 },
      ],
    },
    {
      key: 'interval',
      title: 'The cost of fewer messages',
      text:
        'Every report costs two messages, a request and a response. To reduce this traffic, “Report interval” is ' +
        'raised to {reportEvery}. The hotspot still moves every {moveEvery}.',
      scenario: { preset: 'slow-parent' },
      pauseAt: { at: 57_900 },
      speed: 5,
      baseline: { title: 'with static quotas', set: { way: 'own' } },
      screen: { metrics: ['served', 'messages'], chart: 'limits' },
      prediction: {
        question: 'How will the throughput compare with that of static quotas?',
        options: [
          {
            label: 'Higher, because late rebalancing beats none',
            claims: [{ value: 'gain', above: 0.01 }],
            feedback: 'Late quota goes to a cell that no longer needs it, and it is taken from cells that do.',
          },
          {
            label: 'Lower',
            claims: [{ value: 'gain', below: -0.01 }],
            feedback:
              'The previous hotspot holds quota that it cannot use, while the new one has less than an equal part.',
          },
          {
            label: 'The same, because the limits hardly change',
            claims: [{ value: 'gain', atLeast: -0.01, atMost: 0.01 }],
            feedback: 'The limits still change, but they follow where the load was several seconds ago.',
          },
        ],
      },
      result:
        'Messages fell to {messages} per second, but throughput fell to **{served}**, below the {against.served} of ' +
        'static quotas. The quota reaches a cell just as the hotspot leaves it. Cells must report several times ' +
        'for each shift in the load.',
      claims: [
        { value: 'served', below: 'against.served' },
        { value: 'messages', below: 1.5 },
      ],
    },
    {
      key: 'expired',
      title: 'A cell loses contact',
      text:
        'A network **partition** now cuts cell 1 off from the parent, but not from the database. Its lease expires ' +
        'after {lease} report intervals, and the parent gives that quota to the other cells. The cell’s “Lease ' +
        'expiry fallback” is Keep last limit.',
      scenario: { preset: 'cut-off' },
      from: 13_000,
      pauseAt: { at: 31_100 },
      speed: 2,
      screen: { metrics: [], chart: 'over' },
      prediction: {
        question: 'What happens to the total load on the database?',
        options: [
          {
            label: 'It exceeds the budget',
            claims: [{ value: 'over', above: 100 }],
            feedback: 'Cell 1 keeps using its quota, and the other cells use the same quota a second time.',
          },
          {
            label: 'It stays within the budget',
            claims: [{ value: 'over', equals: 0 }],
            feedback: 'The parent never leases out more than the budget, but it no longer counts the limit of cell 1.',
          },
        ],
      },
      result:
        'The four limits now add up to more than {budget}, and **{over} requests exceeded the budget**. Keeping the ' +
        'last known value sounds safe, but the cell and the parent disagree about who owns that quota.',
      claims: [
        { value: 'count.lease.expires', equals: 1 },
        { value: 'limit1', above: 0 },
      ],
    },
    {
      key: 'fail-closed',
      title: 'Agree on a fallback',
      text:
        'The cell and the parent must assume the same thing about an expired lease. The strictest “Lease expiry ' +
        'fallback” is **Fail closed**: a cell without a lease admits nothing, so the parent can safely reassign its ' +
        'quota. This is the same partition again.',
      scenario: { preset: 'cut-off', set: { alone: 'stop' } },
      from: 13_000,
      pauseAt: { at: 31_100 },
      speed: 2,
      baseline: { title: 'keeping the last limit', set: { alone: 'goOn' } },
      screen: { metrics: ['missed'], chart: 'limits' },
      controls: ['alone'],
      result:
        '**No requests exceeded the budget**, but cell 1 rejects all of its users until the partition heals. If the ' +
        'parent itself went down, every cell would do the same. The third fallback, **Safe capacity**, lets a cell ' +
        'keep up to an equal part of the budget, which the parent reserves for it.',
      claims: [
        { value: 'over', equals: 0 },
        { value: 'limit1', equals: 0 },
        { value: 'against.over', above: 0 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: fast local, slow global',
      text:
        'In this last run the parent goes down again, and the cells fall back to their safe capacity when their ' +
        'leases expire. Compare the three strategies below the cells.',
      scenario: { preset: 'parent-away' },
      from: 18_000,
      pauseAt: { at: 33_000 },
      speed: 2,
      baseline: { title: 'with centralized limiting', set: { way: 'central' } },
      screen: { metrics: ['served'], chart: 'served' },
      controls: ['way', 'reportEvery', 'alone'],
      result:
        'The cells kept serving within the budget: throughput is {served}, compared with {against.served} when ' +
        'centralized. **Cells make the fast decisions, and the parent makes the slow, global one.** The costs are ' +
        'report traffic, quotas that lag behind the load, and the need for a safe fallback.',
      claims: [
        { value: 'over', equals: 0 },
        { value: 'count.lease.expires', equals: 4 },
        { value: 'served', above: 'against.served', factor: 1.2 },
      ],
    },
  ],
}
