import type { Challenge } from '../../../contract/challenge.ts'
import { defaults } from '../../../contract/param.ts'
import { type HerdParams, params } from '../params.ts'
import { manyKeysParams, refreshAheadParams } from '../presets.ts'

/** Fixes the load, faults, TTL and server count, leaving the other cache settings to the user. */
function challengeSetup(set: Partial<HerdParams>) {
  const fixedDefaults = Object.entries(defaults(params)).filter(
    ([name]) => params[name as keyof HerdParams].group !== 'mechanism',
  )
  return {
    fixed: { ...Object.fromEntries(fixedDefaults), ttl: 5000, servers: 20, ...set },
    acts: [],
    seeds: [1, 2, 3, 4, 5],
  }
}
const slowQuery = { clients: 5000, recomputeTime: 400, recomputeVariation: 0.5 }
const upperBounds = (bounds: Record<string, number>) =>
  Object.entries(bounds).map(([probe, atMost]) => ({ probe, atMost }))

export const challenges: readonly Challenge<typeof params>[] = [
  {
    key: 'fresh',
    title: 'Fresh and fast',
    text:
      'For 40 s, serve every read with a value at most 5 s old, ' +
      'and 99.9% of reads within 50 ms. Use at most 14 queries.',
    background:
      'A read starts an early refresh once the value is older than **Refresh after**. With **background ' +
      'refresh**, that reader does not wait for it.',
    ...challengeSetup(slowQuery),
    until: 40_000,
    goals: upperBounds({ oldest: 5000, p999: 50, queries: 14, failed: 0 }),
    controls: ['scope', 'early', 'refreshAfter', 'background'],
    screen: { chart: 'reads', diagram: 'entry' },
    explain(missed, { early, scope, background }) {
      if (missed === 'oldest' && early === 'never')
        return (
          'A value is cached for 5 s after its query ends, but its age counts from the query’s start. Nothing ' +
          'replaces it before then.'
        )
      if (missed === 'oldest')
        return 'The refresh finished too late, so the previous value was still served when it was over 5 s old.'
      if (scope === 'none' || scope === 'process')
        return 'Refreshes are not coalesced across servers, so several readers run the same query.'
      if (missed === 'p999' && !background) return 'The reader that starts a refresh waits for its query.'
      if (missed === 'queries')
        return 'The value is refreshed earlier than it needs to be, and each refresh costs a query.'
      return (
        'The value expired before a refresh had replaced it, so readers depended on a query. The refresh has ' +
        'to start earlier.'
      )
    },
    hint:
      'Combine coalescing with an early background refresh. A value’s age counts from the start of its query, and a ' +
      'query takes up to 600 ms here. Refreshing too early uses too many queries.',
    solution: { ...refreshAheadParams, refreshAfter: 3000 },
    explanation:
      'One background query replaces the value before it is 5 s old, so no reader waits. Coalescing keeps the ' +
      'other servers from repeating that query.',
  },
  {
    key: 'crash',
    title: 'Survive refresher crashes',
    text:
      '25% of refreshes crash, and there is no grace period. For 60 s, serve every read, 99.9% within 100 ' +
      'ms, using at most 40 queries.',
    background:
      'A read starts an early refresh once the value is older than **Refresh after**. With **background ' +
      'refresh**, that reader does not wait for it.',
    ...challengeSetup({ ...slowQuery, crashShare: 0.25, profile: 'own', grace: 0, staleIfError: 0 }),
    until: 60_000,
    goals: upperBounds({ p999: 100, queries: 40, failed: 0 }),
    controls: ['scope', 'lockTtl', 'early', 'refreshAfter', 'background'],
    screen: { chart: 'waiting', diagram: 'entry' },
    explain(missed, { early, background, scope, lockTtl }, { duplicates = 0 }) {
      if (missed === 'p999' && early === 'never')
        return 'Nothing refreshes the value before it expires, so readers have to wait for a query.'
      if (missed !== 'queries' && !background)
        return 'The reader that starts a refresh waits for its query, and fails if the refresh crashes.'
      if (missed === 'p999' && scope === 'shared' && lockTtl >= 600)
        return (
          'The value expired before a refresh had succeeded, so readers waited. A crashed refresher blocks the next ' +
          'attempt for the lock’s TTL of {lockTtl}.'
        )
      if (missed === 'queries' && duplicates > 5)
        return (
          '{duplicates} queries duplicated one that was already running, ' +
          'because no shared lock covered it to its end.'
        )
      if (missed === 'queries')
        return 'The value is refreshed earlier than it needs to be, and each refresh costs a query.'
      return (
        'The value expired before a refresh had replaced it, so readers depended on a query. The refresh has ' +
        'to start earlier.'
      )
    },
    hint: 'Leave time for several attempts before expiry. Each crash costs one lock TTL.',
    solution: { ...refreshAheadParams, refreshAfter: 2000, lockTtl: 600 },
    explanation:
      'The refresh starts early and its lock expires quickly, so several attempts can crash before the value ' +
      'expires.',
  },
  {
    key: 'spread',
    title: 'Spread out 500 expiries',
    text: '500 keys were cached at the same time. For 20 s, stay within 100 concurrent queries and 2,300 in total.',
    background: '**TTL jitter** shortens each key’s TTL by a random percentage, up to the value that you set.',
    ...challengeSetup(manyKeysParams),
    until: 20_000,
    goals: upperBounds({ mostAtOnce: 100, queries: 2300 }),
    controls: ['ttlJitter'],
    screen: { chart: 'running', diagram: 'entry' },
    explain(missed) {
      if (missed === 'mostAtOnce')
        return (
          'With a jitter of {ttlJitter}, too many keys expire together. Each key needs its own query, so coalescing ' +
          'cannot merge them.'
        )
      return 'Jitter shortens TTLs, so keys are refreshed more often.'
    },
    hint: 'Make the keys expire at different times. Shorter TTLs cause more queries.',
    solution: { ttlJitter: 0.5 },
    explanation:
      'Coalescing cannot merge queries for different keys. Jitter spreads their expiry instead, at the cost of ' +
      'a shorter average TTL.',
  },
]
