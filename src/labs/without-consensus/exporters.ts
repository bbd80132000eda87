import { nodeLetter } from '../../base/units.ts'
import type { Exporter } from '../../contract/tools.ts'
import { remainingQuota } from '../../engines/crdt/bounded-counter.ts'
import { applicable, fileText, formatComments } from '../../formats/export.ts'
import { validated } from '../../formats/export-evidence.ts'
import { PRIMARY_COUNT } from './model/quorum.ts'
import { initialQuotas } from './model/world.ts'
import type { params, ShopParams } from './params.ts'

/** Returns each shop's name and initial ticket quota. */
function shares(values: ShopParams): readonly (readonly [shop: string, tickets: number])[] {
  const rights = initialQuotas(values)
  return rights.used.map((_, shop) => [nodeLetter(shop), remainingQuota(rights, shop)])
}

const postgres = (values: ShopParams): string =>
  fileText([
    ...formatComments('#', [
      'Tickets are divided into quotas before the sale, so each shop sells without coordination.',
      'To keep selling during a partition, store each shop’s row in its own database.',
      values.asksBelow > 0
        ? `When a shop has fewer than ${values.asksBelow} left, transfer half of another shop’s quota.`
        : undefined,
    ]),
    "psql <<'SQL'",
    'CREATE TABLE allotment (shop text PRIMARY KEY, tickets integer NOT NULL CHECK (tickets >= 0));',
    `INSERT INTO allotment VALUES ${shares(values)
      .map(([shop, tickets]) => `('${shop}', ${tickets})`)
      .join(', ')};`,
    '-- Sell a ticket in shop A. If no row is returned, its quota is exhausted.',
    "UPDATE allotment SET tickets = tickets - 1 WHERE shop = 'A' AND tickets > 0 RETURNING tickets;",
    'SQL',
  ])

const javascript = (values: ShopParams): string =>
  fileText([
    ...formatComments('//', [
      'A bounded counter CRDT. It tracks quota transfers and sales, and merges by per-entry maximum.',
    ]),
    `const first = ${JSON.stringify(Object.fromEntries(shares(values)))}`,
    'export const start = { given: {}, used: {} } // given["A>B"]: rights that A gave to B so far',
    'const sum = (given, will) => Object.entries(given).reduce((n, [way, count]) => n + (will(way) ? count : 0), 0)',
    'export const left = ({ given, used }, me) =>',
    "  first[me] + sum(given, (way) => way.endsWith('>' + me)) -",
    "  sum(given, (way) => way.startsWith(me + '>')) - (used[me] ?? 0)",
    'export const sell = (state, me) =>',
    '  left(state, me) > 0 ? { ...state, used: { ...state.used, [me]: (state.used[me] ?? 0) + 1 } } : null',
    'const greater = (a, b) =>',
    '  Object.fromEntries(Object.keys({ ...a, ...b }).map((key) => [key, Math.max(a[key] ?? 0, b[key] ?? 0)]))',
    'export const merge = (a, b) => ({ given: greater(a.given, b.given), used: greater(a.used, b.used) })',
  ])

const levels = ['', 'ONE', 'QUORUM', 'ALL']

const cassandra = ({ readAnswers: r, writeAnswers: w }: ShopParams): string =>
  fileText([
    ...formatComments('#', [
      `Three replicas; R = ${r}, W = ${w}: reads ${r + w > PRIMARY_COUNT ? 'always see the latest write' : 'may be stale'}.`,
      'Hints are stored for replicas that are down. They only count toward consistency level ANY, never a quorum.',
    ]),
    `cqlsh -e "CONSISTENCY ${levels[w]}; UPDATE shop.prices SET price = 12 WHERE item = 'seat'"`,
    `cqlsh -e "CONSISTENCY ${levels[r]}; SELECT price FROM shop.prices WHERE item = 'seat'"`,
    '# Counters have no bound, and a retried update may count twice. Use them for likes, not tickets.',
    'cqlsh -e "CREATE TABLE shop.likes (item text PRIMARY KEY, likes counter)"',
    `cqlsh -e "CONSISTENCY ${levels[w]}; UPDATE shop.likes SET likes = likes + 1 WHERE item = 'seat'"`,
  ])

const riak = ({ readAnswers: r, writeAnswers: w }: ShopParams): string =>
  fileText([
    ...formatComments('#', [
      'Likes use a counter CRDT and baskets use a set CRDT. Both merge automatically.',
      'For prices, r and w include fallback nodes. pr and pw count only primaries, so they can fail in a partition.',
    ]),
    `riak-admin bucket-type create likes '{"props":{"datatype":"counter"}}'`,
    `riak-admin bucket-type create baskets '{"props":{"datatype":"set"}}'`,
    `riak-admin bucket-type create prices '{"props":{"n_val":3,"r":${r},"w":${w},"pr":${r},"pw":${w},"dw":${w}}}'`,
    ...['likes', 'baskets', 'prices'].map((type) => `riak-admin bucket-type activate ${type}`),
  ])

const quotaLimitations = ({ asksBelow, shared, way }: ShopParams): readonly string[] =>
  applicable(
    (shared !== 'tickets' || way !== 'rights') &&
      'This code implements ticket quotas, not the selected data type and strategy.',
    asksBelow > 0 && 'This code does not refill quotas, so a shop stops selling when its own quota runs out.',
  )

const storeLimitations = ({ shared }: ShopParams): readonly string[] =>
  applicable(
    shared === 'tickets' && 'These commands do not cover tickets. Their counters cannot enforce a stock limit.',
  )

const cassandraLimitations = (values: ShopParams): readonly string[] =>
  applicable(
    ...storeLimitations(values),
    values.shared === 'basket' && 'These commands cover prices and likes, not baskets.',
  )

/** Exports the current settings as configuration or code for real systems. */
export const exporters: readonly Exporter<typeof params>[] = [
  { key: 'postgres', label: 'PostgreSQL quotas', language: 'shell', text: postgres, limitations: quotaLimitations },
  {
    key: 'javascript',
    label: 'Bounded counter',
    evidence: validated('Node.js'),
    language: 'javascript',
    text: javascript,
    limitations: quotaLimitations,
  },
  { key: 'cassandra', label: 'Cassandra', language: 'shell', text: cassandra, limitations: cassandraLimitations },
  { key: 'riak', label: 'Riak', language: 'shell', text: riak, limitations: storeLimitations },
]
