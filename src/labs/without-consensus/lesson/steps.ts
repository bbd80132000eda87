import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'

/** What replicas can do without agreeing first: merge counters and spend quotas. */
export const lesson: Lesson<typeof params> = {
  goal: 'Decide whether replicated data needs a merge, quotas or consensus, and explain what each costs in a partition.',
  steps: [
    {
      key: 'replicas',
      title: 'Replicas and gossip',
      text:
        'Five shops, A to E, count likes for a product. Each updates its own copy of the count, called a ' +
        '**replica**, without asking the others. Every {gossipEvery} it exchanges state with a random peer, which is ' +
        'called **gossip**. Watch the boxes under “CRDT merge”.',
      scenario: { preset: 'likes', keepActs: false, acts: [{ at: 4000, set: { rate: 0 } }] },
      pauseAt: { at: 8000 },
      screen: { metrics: [], chart: 'beliefs' },
      controls: ['rate', 'gossipEvery'],
      result:
        'The replicas disagreed while likes were arriving. Once the likes stopped, they **converged**: within ' +
        '{agreed}, every shop showed {most}. This is **eventual consistency**. The next two steps explain how the ' +
        'shops combine their counts.',
      claims: [
        { value: 'least', equals: 'most' },
        { value: 'agreed', above: 0, atMost: 4000 },
      ],
    },
    {
      key: 'overwrite',
      title: 'Overwriting loses updates',
      text:
        'The simplest way to combine two replicas is **last-writer-wins**: the newer count overwrites the older one. ' +
        'Watch the “Overwrite” card. This run also has a network **partition**, during which shops D and E cannot ' +
        'reach the others.',
      scenario: { preset: 'likes', set: { way: 'overwrite' } },
      pauseAt: { at: 12_500 },
      speed: 2,
      screen: { metrics: ['bad'], chart: 'counted' },
      controls: ['gossipEvery'],
      result:
        'Users sent {merge} likes, but the newest count is only **{overwrite}**. Whenever two shops count likes at ' +
        'the same time, one count replaces the other and its likes are lost. Healing the partition cannot bring ' +
        'them back.',
      claims: [{ state: 'line.cut' }, { value: 'overwrite', below: 'merge', factor: 0.5 }],
    },
    {
      key: 'crdt',
      title: 'Merge instead of overwriting',
      text:
        'A **CRDT** (conflict-free replicated data type) can be merged in any order without losing updates. In this ' +
        'counter, each replica keeps one entry per shop and increments only its own. A merge takes the larger value ' +
        'of each entry.',
      scenario: { preset: 'likes', acts: [{ at: 13_000, set: { rate: 0 } }] },
      from: 8000,
      pauseAt: { at: 18_000 },
      screen: { picture: 'counters', metrics: ['good', 'bad'], chart: 'counted' },
      controls: ['rate'],
      result:
        'After the partition healed, every replica converged on **all {merge} likes**. No shop had to wait for ' +
        'another or reject a request. The cost is that a shop’s count is **stale** (out of date) until gossip ' +
        'reaches it.',
      claims: [
        { value: 'bad', equals: 0 },
        { value: 'refused', equals: 0 },
        { value: 'least', equals: 'merge' },
      ],
    },
    {
      key: 'oversell',
      title: 'Selling a limited stock',
      text:
        'The shops now sell {stock} tickets and count the sales with the same CRDT. A shop sells as long as its ' +
        'replica shows tickets left. There are more buyers than tickets, and the network is partitioned for most ' +
        'of the sale.',
      scenario: { preset: 'tickets' },
      pauseAt: { at: 16_000 },
      speed: 2,
      screen: { metrics: ['bad'], chart: 'sold' },
      prediction: {
        question: 'How many tickets will the shops sell?',
        options: [
          {
            label: 'Exactly {stock}, because no sale is lost',
            claims: [{ value: 'sold', equals: 'stock' }],
            feedback: 'Every sale is counted eventually, but a shop decides before it has heard about the others.',
          },
          {
            label: 'Fewer, because isolated shops stop selling',
            claims: [{ value: 'sold', below: 'stock' }],
            feedback: 'A shop consults only its own replica, so a partition does not stop it from selling.',
          },
          {
            label: 'Far more than {stock}',
            claims: [{ value: 'sold', above: 'stock', factor: 1.3 }],
            feedback: 'Each side of the partition sells the remaining stock without seeing the other side’s sales.',
          },
        ],
      },
      result:
        'The shops sold {sold} tickets, so **{bad} were oversold**. Every replica now shows the same negative stock. ' +
        'A CRDT makes replicas converge, but it cannot enforce an **invariant**, a rule that must always hold, such ' +
        'as “never sell more than the stock”.',
      claims: [
        { value: 'least', equals: 'most' },
        { value: 'most', below: 0 },
      ],
    },
    {
      key: 'majority',
      title: 'Consensus protects the limit',
      text:
        'With **consensus**, the shops agree before they act: more than half of them must approve each sale. Only ' +
        'one side of a partition can contain a majority, so two sides can never sell the same ticket. Watch shops D ' +
        'and E under “Majority”.',
      scenario: { preset: 'tickets', set: { way: 'majority' } },
      pauseAt: { at: 7500 },
      screen: { metrics: ['bad', 'refused'] },
      controls: ['way'],
      result:
        'Nothing was oversold, but D and E could not reach a majority and **rejected {refused} buyers** while ' +
        'tickets remained. Consensus costs **availability**: the smaller side of a partition cannot serve anyone.',
      claims: [{ state: 'line.cut' }, { value: 'bad', equals: 0 }, { value: 'refused', above: 10 }],
    },
    {
      key: 'quotas',
      title: 'Divide the stock in advance',
      text:
        'A limit can also be enforced without a vote. Before the sale, each shop receives a **quota**, its own part ' +
        'of the {stock} tickets, and it sells only from that quota. This technique is called **escrow**.',
      scenario: { preset: 'tickets', set: { way: 'rights' } },
      pauseAt: { at: 11_900 },
      speed: 2,
      baseline: { title: 'with majority approval', set: { way: 'majority' } },
      screen: { metrics: ['bad', 'refused'], chart: 'sold' },
      controls: ['way'],
      result:
        'Both sides of the partition kept selling, and **nothing was oversold**, because the quotas add up to the ' +
        'stock. Quotas have a cost too: {refused} buyers were rejected by a shop that had run out while another ' +
        'shop still had tickets.',
      claims: [
        { value: 'bad', equals: 0 },
        { value: 'refused', above: 0 },
        { value: 'sold', atLeast: 'stock', factor: 0.9 },
      ],
    },
    {
      key: 'skew',
      title: 'Quotas in the wrong place',
      text:
        'Shop A now has {busier} times the demand of shop E, but “Initial quotas” is still Equal. To compensate, a ' +
        'shop asks a peer for more when its quota falls below the “Quota refill threshold”. The quiet shops, D and ' +
        'E, are the ones that get partitioned.',
      scenario: { preset: 'tickets', set: { way: 'rights', busier: 5, asksBelow: 3 } },
      pauseAt: { at: 8000 },
      baseline: { title: 'without refills', set: { asksBelow: 0 } },
      screen: { metrics: ['refused'], chart: 'refused' },
      prediction: {
        question: 'Will refills stop the busy shops from rejecting buyers?',
        options: [
          {
            label: 'No, they make little difference',
            claims: [{ value: 'refused', above: 'against.refused', factor: 0.7 }],
            feedback: 'The spare quota is at D and E, and a refill request cannot cross the partition.',
          },
          {
            label: 'Yes, spare quota moves to where it is needed',
            claims: [{ value: 'refused', below: 'against.refused', factor: 0.3 }],
            feedback: 'A refill needs a reachable peer with spare quota. The busy shops can only reach each other.',
          },
        ],
      },
      result:
        'The shops **rejected {refused} buyers** with refills, and would have rejected {against.refused} without. ' +
        'The unsold tickets are stranded on the other side of the partition. Quota must already be in the right ' +
        'place when the network fails.',
      claims: [
        { state: 'line.cut' },
        { value: 'sold', below: 'stock' },
        { value: 'least', equals: 0 },
        { value: 'refused', above: 10 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: start from the invariant',
      text:
        'Finally, the shops sell a single seat on a healthy network. One seat cannot be divided into quotas, and ' +
        'buyers arrive faster than gossip can spread the first sale. Compare the four cards.',
      scenario: { preset: 'seat', set: { way: 'majority', rate: 10 } },
      pauseAt: { at: 4000 },
      baseline: { title: 'with CRDT merge', set: { way: 'merge' } },
      screen: { metrics: ['sold', 'bad'] },
      controls: ['way', 'stock'],
      result:
        'The majority sold the seat once, while the CRDT sold it {against.sold} times. Use a **CRDT** when there is ' +
        'no limit to enforce, and accept stale reads. Use **quotas** for a limit that can be divided, and accept ' +
        'some rejections. A unique resource needs one owner or **consensus**.',
      claims: [
        { value: 'sold', equals: 1 },
        { value: 'against.sold', atLeast: 2 },
      ],
    },
  ],
}
