import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'

const earlyRefresh = { early: 'age', refreshAfter: 2000, background: true } as const

export const lesson: Lesson<typeof params> = {
  goal: 'Explain why one expired cache entry can overload a database, and prevent it with coalescing and early refresh.',
  steps: [
    {
      key: 'parts',
      title: 'A cache protects a database',
      text:
        'Clients read one popular key, such as a home page, 1,000 times per second. The database needs ' +
        '{recomputeTime} to compute its value, so a **cache** keeps a copy. The copy is fresh for {ttl}, its **time ' +
        'to live** (TTL).',
      scenario: {},
      pauseAt: { at: 4000 },
      screen: { metrics: ['served', 'queries'] },
      controls: ['ttl', 'clients'],
      result:
        'All {reads} reads were **hits**: they found a fresh value in the cache, and the database did no work. A ' +
        'read that finds no usable value is a **miss**. That reader must query the database and store the result.',
      claims: [
        { value: 'fresh', equals: 'reads' },
        { value: 'queries', equals: 0 },
      ],
    },
    {
      key: 'stampede',
      title: 'The key expires',
      text:
        'The value is about to expire, and 1,000 reads arrive per second. Every reader that misses starts its own ' +
        'query. A query takes {recomputeTime} on an idle database, but queries slow each other down when more than ' +
        '{cores} run at once.',
      scenario: {},
      from: 4000,
      speed: 0.25,
      pauseAt: { at: 5700 },
      screen: { metrics: ['queries'], chart: 'running' },
      prediction: {
        question: 'How many queries will this one expiry cause?',
        options: [
          {
            label: 'One',
            claims: [{ value: 'queries', equals: 1 }],
            feedback: 'One query would be enough, but the other readers do not know that a query is already running.',
          },
          {
            label: 'About 200',
            claims: [{ value: 'queries', atLeast: 100, atMost: 300 }],
            feedback:
              'About 200 reads arrive during one normal query, but they slow that query down, so more reads miss.',
          },
          {
            label: 'More than 500',
            claims: [{ value: 'queries', above: 500 }],
            feedback: 'Each duplicate delays the first result, and every read until then is another miss.',
          },
        ],
      },
      result:
        'The database is running **{running} identical queries**, and none has finished yet. This overload is a ' +
        '**thundering herd**, also called a cache stampede. It grows until the first result reaches the cache.',
      claims: [
        { value: 'running', equals: 'queries' },
        { value: 'needed', equals: 1 },
        { value: 'count.entry.stores', equals: 0 },
      ],
    },
    {
      key: 'coalescing',
      title: 'Let one reader do the work',
      text:
        '**Request coalescing** merges identical queries into one. With “Shared lock” selected, the first reader ' +
        'that misses takes a lock and queries the database. The other readers find the lock taken, so they wait and ' +
        'share its result.',
      scenario: { set: { scope: 'shared' } },
      from: 4000,
      speed: 0.25,
      pauseAt: { at: 5190 },
      baseline: { title: 'without coalescing', set: { scope: 'none' } },
      screen: { metrics: ['queries'], chart: 'waiting' },
      controls: ['scope'],
      result:
        'The database is running **{running} query** at full speed. Without coalescing, it would already have ' +
        '{against.running}. The database is safe, but {waiting} readers are waiting until that query finishes.',
      claims: [
        { value: 'queries', equals: 1 },
        { value: 'running', equals: 1 },
        { value: 'against.running', above: 100 },
        { value: 'waiting', above: 100 },
      ],
    },
    {
      key: 'crash',
      title: 'The cost of a lock',
      text:
        'The reader that holds the lock is called the **refresher**. This time it crashes during its query and never ' +
        'releases the lock. The lock expires by itself after {lockTtl}, the “Lock TTL”. Each reader waits at most ' +
        '{patience}.',
      scenario: { set: { scope: 'shared' }, acts: [{ at: 5050, do: 'kill' }] },
      from: 4000,
      pauseAt: { at: 11_000 },
      baseline: { title: 'with a lock TTL of 1 s', set: { lockTtl: 1000 } },
      screen: { metrics: ['slow'], chart: 'waiting' },
      prediction: {
        question: 'What happens to the other readers?',
        options: [
          {
            label: 'They wait, and many of them time out',
            claims: [{ value: 'count.read.givesUp', above: 100 }],
            feedback: 'The lock outlasts their timeout, and no reader may query the database while it is held.',
          },
          {
            label: 'One of them takes over immediately',
            claims: [
              { value: 'queries', equals: 2 },
              { value: 'slowest', below: 1000 },
            ],
            feedback: 'Readers cannot tell a crashed refresher from a slow one, so they wait for the lock to expire.',
          },
          {
            label: 'They all query the database',
            claims: [{ value: 'queries', above: 100 }],
            feedback: 'The lock is still held, so it keeps them away from the database.',
          },
        ],
      },
      result:
        'The database is idle, yet {waiting} readers are waiting and **{failed} reads have failed**. With a lock TTL ' +
        'of 1 s, another reader takes over, and only the crashed read fails. Set the lock TTL a little longer than ' +
        'the slowest query.',
      claims: [
        { value: 'running', equals: 0 },
        { value: 'waiting', above: 1000 },
        { value: 'against.failed', equals: 1 },
      ],
    },
    {
      key: 'stale',
      title: 'Serve the old value meanwhile',
      text:
        'Readers do not have to wait. During a “Grace period” after the TTL, the cache serves the expired, or ' +
        '**stale**, value while one query replaces it. This is **stale-while-revalidate**. With “Background ' +
        'refresh”, even the refresher does not wait.',
      scenario: { set: { scope: 'shared', grace: 2000, background: true } },
      from: 4000,
      speed: 0.25,
      pauseAt: { at: 5190 },
      baseline: { title: 'without a grace period', set: { grace: 0 } },
      screen: { picture: false, diagram: 'entry', nested: true, metrics: [], chart: 'ages' },
      controls: ['grace', 'background'],
      result:
        'The refresh is running and **no reader is waiting**. Without the grace period, {against.waiting} would be. ' +
        'The cost is freshness: {stale} reads received a stale value, up to {oldest} old.',
      claims: [
        { state: 'entry.stale' },
        { value: 'running', equals: 1 },
        { value: 'waiting', equals: 0 },
        { value: 'against.waiting', above: 100 },
        { value: 'stale', above: 100 },
      ],
    },
    {
      key: 'early',
      title: 'Refresh before the key expires',
      text:
        'If stale values are not acceptable, replace the value while it is still fresh. With “Early refresh” set to ' +
        '“By age”, a read starts a background refresh once the value has been cached for {refreshAfter}, the ' +
        '“Refresh after” time.',
      scenario: { set: { ...earlyRefresh, scope: 'shared' } },
      speed: 2,
      pauseAt: { at: 14_000 },
      baseline: { title: 'without early refresh', set: { early: 'never' } },
      screen: { picture: false, diagram: 'entry', nested: true, metrics: ['queries'], chart: 'ages' },
      controls: ['early', 'refreshAfter', 'background'],
      result:
        'The key **never expired**, and no reader waited. The cost is {queries} queries instead of ' +
        '{against.queries}. The oldest value served was {oldest} old: the “Refresh after” time plus two query times, ' +
        'one to compute the value and one to replace it.',
      claims: [
        { value: 'count.entry.expires', equals: 0 },
        { value: 'slowest', equals: 0 },
        { value: 'queries', above: 'against.queries' },
        { value: 'oldest', atLeast: 2380, atMost: 2420 },
      ],
    },
    {
      key: 'unlocked',
      title: 'A mistake: early refresh without a lock',
      text:
        'The key no longer expires, so the lock may seem unnecessary. This run keeps the background refresh after ' +
        '{refreshAfter}, but sets “Request coalescing” back to “None”.',
      scenario: { set: earlyRefresh },
      from: 1000,
      speed: 0.25,
      pauseAt: { at: 2700 },
      baseline: { title: 'with a shared lock', set: { scope: 'shared' } },
      screen: { metrics: ['queries'], chart: 'running' },
      prediction: {
        question: 'What happens when the refresh is due?',
        options: [
          {
            label: 'One query runs, as before',
            claims: [{ value: 'queries', equals: 1 }],
            feedback:
              'Until a new value is stored, every read sees that a refresh is due. Only the lock prevented duplicates.',
          },
          {
            label: 'Hundreds of queries run, but no reader waits',
            claims: [
              { value: 'queries', above: 200 },
              { value: 'waiting', equals: 0 },
            ],
            feedback: 'Every read gets the cached value and also starts its own background query.',
          },
          {
            label: 'Hundreds of queries run, and readers wait',
            claims: [{ value: 'waiting', above: 200 }],
            feedback: 'The cached value is still fresh, so readers get it immediately. Only the database is affected.',
          },
        ],
      },
      result:
        'Readers notice nothing, but the database is running **{running} queries** where one would be enough. ' +
        'Refreshing at a fixed age only moves the stampede to an earlier time, so it still needs request coalescing.',
      claims: [
        { value: 'slowest', equals: 0 },
        { value: 'running', above: 200 },
        { value: 'against.queries', equals: 1 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary',
      text:
        'A thundering herd starts when many readers recompute the same value at once. Request coalescing protects ' +
        'the database, and an early or stale value keeps readers from waiting. This run combines a lock with early ' +
        'refresh at twice the traffic.',
      scenario: { set: { ...earlyRefresh, scope: 'shared', clients: 20_000 } },
      speed: 2,
      pauseAt: { at: 11_000 },
      baseline: { title: 'without protection', set: { scope: 'none', early: 'never' } },
      screen: { metrics: ['slow', 'queries'], chart: 'running' },
      controls: ['scope', 'early', 'refreshAfter'],
      result:
        'The cache served all {reads} reads immediately with **{queries} queries**. Without protection, it would ' +
        'have started {against.queries}. Each technique has a cost: a lock can block readers, a grace period serves ' +
        'older values, and early refresh adds queries.',
      claims: [
        { value: 'served', equals: 'reads' },
        { value: 'slowest', equals: 0 },
        { value: 'queries', below: 'against.queries', factor: 0.01 },
      ],
    },
  ],
}
