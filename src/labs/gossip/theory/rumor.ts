import { sum } from '../../../base/math.ts'
import { coordinate, estimateMean, type Theory, type TheoryRow } from '../../../contract/theory.ts'
import {
  createRumor,
  type Rumor,
  type RumorConfig,
  receiveRumor,
  runRumorCycle,
} from '../../../engines/gossip/rumor.ts'
import { exp } from '../../../sim/exact.ts'
import type { Random } from '../../../sim/random.ts'

const NOTATION = 'Of n nodes, the fraction s has not heard the rumor and I spreads it, and m is the messages per node.'

type At = Readonly<Record<string, number>>

/** The measurements in the tables of Demers et al. */
type Column = 'residue' | 'traffic' | 'last' | 'average'

/** Predicted values for one table row, from a mean-field recurrence or closed form. */
type Prediction = Readonly<Record<Column, number>>

const columns: Readonly<Record<Column, { readonly title: string; readonly label: string; readonly log?: boolean }>> = {
  residue: { title: 'residue', label: 'Residue s (fraction never informed)', log: true },
  traffic: { title: 'traffic', label: 'Messages per node, m' },
  last: { title: 'last arrival', label: 'Cycle in which the last node is informed' },
  average: { title: 'average arrival', label: 'Mean cycle of first delivery' },
}

const measured: Readonly<Record<Column, (rumor: Rumor) => number>> = {
  residue: (rumor) => 1 - rumor.informed / rumor.nodes,
  traffic: (rumor) => rumor.transmissions / rumor.nodes,
  last: (rumor) => rumor.receivedAt.reduce((last, at) => Math.max(last, at), 0),
  average: (rumor) => rumor.receivedAt.reduce((sum, at) => sum + Math.max(0, at), 0) / rumor.informed,
}

/** Starts a rumor at node 0 and runs until no node is infective. */
export function simulateRumor(config: RumorConfig, nodes: number, random: Random): Rumor {
  const rumor = createRumor(nodes)
  receiveRumor(rumor, 0, 0)
  while (rumor.infective > 0) runRumorCycle(rumor, config, random)
  return rumor
}

interface TableDeclaration {
  readonly key: string
  readonly title: string
  readonly law: string
  readonly table: number
  readonly pitfall: string
  readonly config: Omit<RumorConfig, 'k'>
  readonly predict: (n: number, k: number) => Prediction
  readonly rows: Partial<Record<Column, readonly TheoryRow[]>>
}

/** Creates one theory entry for each column of a table. */
function lawsOf(table: TableDeclaration): readonly Theory[] {
  return (Object.entries(table.rows) as [Column, readonly TheoryRow[]][]).map(([column, rows]) => ({
    key: `${table.key}.${column}`,
    title: `${table.title}: ${columns[column].title}`,
    law: `${table.law}${column === 'last' ? '; this predicts the last arrival to within about two cycles' : ''}. ${NOTATION}`,
    source: `Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987, table ${table.table}`,
    pitfall: table.pitfall,
    x: { name: 'k', label: 'Repeats before stopping (k)', min: 1, max: 5, whole: true },
    y: { label: columns[column].label, log: columns[column].log ?? false },
    curves: [{ n: 1000 }],
    expected: (at) => table.predict(coordinate(at, 'n'), Math.round(coordinate(at, 'k')))[column],
    measure: (at: At, replications, random) => {
      const config: RumorConfig = { ...table.config, k: Math.round(coordinate(at, 'k')) }
      return estimateMean(replications, () => measured[column](simulateRumor(config, coordinate(at, 'n'), random)))
    },
    replications: 200,
    rows,
  }))
}

const row = (k: number, printed?: number, absolute?: number): TheoryRow => ({
  at: { n: 1000, k },
  ...(printed === undefined ? {} : { printed }),
  ...(absolute === undefined ? {} : { absolute }),
})

const FIRST_TABLE: RumorConfig = {
  way: 'push',
  fanout: 1,
  response: 'feedback',
  interest: 'counter',
  k: 1,
  judged: 'cycleStart',
  counts: 'consecutive',
  moves: 'eachTime',
}

const ITERATIONS = 400

/**
 * Derives the table columns from the susceptible fraction after each cycle. After cycle t, another first delivery
 * follows with probability 1 − exp(−n (s_t − s_end)).
 */
function columnsOf(n: number, susceptible: readonly number[], traffic: number): Prediction {
  const residue = susceptible.at(-1) as number
  let last = 0
  let average = 0
  susceptible.forEach((s, t) => {
    last += 1 - exp(-n * (s - residue))
    if (t > 0) average += (t * ((susceptible[t - 1] as number) - s)) / (1 - residue)
  })
  return { residue, traffic, last, average }
}

/** Mean-field recurrence for push. `infective[j]` is the fraction of nodes with j consecutive duplicates. */
function pushWithCounter(n: number, k: number): Prediction {
  let s = 1 - 1 / n
  let infective = [1 / n, ...Array.from({ length: k - 1 }, () => 0)]
  const susceptible = [s]
  let traffic = 0
  for (let t = 0; t < ITERATIONS; t += 1) {
    const all = sum(infective)
    const next = s * exp(-all)
    traffic += all
    infective = infective.map((_, j) => (j === 0 ? s - next + s * all : (1 - s) * (infective[j - 1] as number)))
    s = next
    susceptible.push(s)
  }
  return columnsOf(n, susceptible, traffic)
}

/** Mean-field recurrence in which an infective node stops with probability 1/k after each push. */
function pushWithBlindCoin(n: number, k: number): Prediction {
  if (k === 1) return chain(n)
  let s = 1 - 1 / n
  let infective = 1 / n
  const susceptible = [s]
  let traffic = 0
  for (let t = 0; t < ITERATIONS; t += 1) {
    const next = s * exp(-infective)
    traffic += infective
    infective = s - next + infective * (1 - 1 / k)
    s = next
    susceptible.push(s)
  }
  return columnsOf(n, susceptible, traffic)
}

/**
 * With one push per node, the rumor stops at its first duplicate. As in the birthday problem, it reaches about √(πn /
 * 2) nodes.
 */
function chain(n: number): Prediction {
  let reached = 1
  let goesOn = 1
  let average = 0
  for (let length = 1; length < n; length += 1) {
    goesOn *= (n - length) / (n - 1)
    reached += goesOn
    average += goesOn / 2
  }
  return { residue: 1 - reached / n, traffic: reached / n, last: reached - 1, average }
}

/**
 * Mean-field recurrence for pull. `unasked` is the probability that no peer polls a node, and `useless` that no
 * susceptible peer does.
 */
function pullWithCounter(n: number, k: number): Prediction {
  let s = 1 - 1 / n
  let infective = [1 / n, ...Array.from({ length: k - 1 }, () => 0)]
  const susceptible = [s]
  let traffic = 0
  const unasked = exp(-1)
  for (let t = 0; t < ITERATIONS; t += 1) {
    const all = sum(infective)
    const next = s * (1 - all)
    const useless = exp(-s)
    traffic += all
    infective = infective.map((share, j) =>
      j === 0
        ? s - next + (1 - useless) * all + unasked * share
        : (useless - unasked) * (infective[j - 1] as number) + unasked * share,
    )
    s = next
    susceptible.push(s)
  }
  return columnsOf(n, susceptible, traffic)
}

const NO_AVERAGE = 'The published average delays (t_ave) are omitted because no tested interpretation reproduces them.'

const firstTable = lawsOf({
  key: 'demersPush',
  title: 'Push with feedback and counter',
  law: "recurrence for n → ∞: s' = s · exp(−I), m = ΣI; I₀' = (s − s') + s · I, Iⱼ₊₁' = (1 − s) · Iⱼ",
  table: 1,
  pitfall: `A push resets the counter if its target was susceptible at the start of the cycle. ${NO_AVERAGE}`,
  config: FIRST_TABLE,
  predict: pushWithCounter,
  rows: {
    residue: [row(1, 0.18, 0.0095), row(2), row(3, 0.011, 0.0015), row(4, 0.0036, 0.00056), row(5)],
    traffic: [row(1, 1.7, 0.06), row(2), row(3, 4.5, 0.06), row(4, 5.6, 0.061), row(5)],
    last: [row(1, 16.8, 0.42), row(2), row(3, 17.4, 0.36), row(4, 17.5, 0.39), row(5)],
  },
})

const secondTable = lawsOf({
  key: 'demersBlind',
  title: 'Push, blind, with a coin',
  law: 's = exp(−k · (1 − s)), m = k · (1 − s); with k = 1, the rumor follows one chain until a duplicate',
  table: 2,
  pitfall: `With k = 1, run length varies by about 50%, and the paper does not state its sample size. ${NO_AVERAGE}`,
  config: { ...FIRST_TABLE, response: 'blind', interest: 'coin' },
  predict: pushWithBlindCoin,
  rows: {
    residue: [row(1, 0.96, 0.011), row(2, 0.2, 0.013), row(3), row(4, 0.021, 0.002), row(5)],
    traffic: [row(1, 0.04, 0.011), row(2, 1.6, 0.074), row(3), row(4, 3.9, 0.084), row(5)],
    last: [row(1, 38, 6.44), row(2, 33, 1.72), row(3), row(4, 32, 1.89), row(5)],
  },
})

const thirdTable = lawsOf({
  key: 'demersPull',
  title: 'Pull with feedback and counter',
  law: "recurrence for n → ∞: s' = s − s · I, m = ΣI, with one counter update per cycle",
  table: 3,
  pitfall:
    'Pull requests do not count as traffic. ' +
    'The counter is updated once per cycle and resets if any response was useful.',
  config: { ...FIRST_TABLE, way: 'pull', moves: 'oncePerCycle' },
  predict: pullWithCounter,
  rows: {
    residue: [row(1, 0.031, 0.0023), row(2), row(3, 4e-6, 5e-5)],
    traffic: [row(1, 2.7, 0.06), row(2), row(3, 6.1, 0.06)],
    average: [row(1, 9.97, 0.4), row(2), row(3, 10.08, 0.4)],
    last: [row(1, 17.6, 0.65), row(2), row(3, 14, 0.45)],
  },
})

/** The root below 1 of s = exp(−(k + 1) (1 − s)), by fixed-point steps. */
function residueOf(k: number): number {
  let s = 0
  for (let i = 0; i < ITERATIONS; i += 1) s = exp(-(k + 1) * (1 - s))
  return s
}

const fixedPoint: Theory = {
  key: 'rumorFixedPoint',
  title: 'Push that stops at random after a duplicate, which it detects at once',
  law:
    's = exp(−(k + 1) · (1 − s)), for the fraction s of n nodes that never hears the rumor; ' +
    'k = 1 gives the constant 0.203188 of Daley and Kendall',
  source: 'Demers et al. 1987, section 1.4; Daley and Kendall, Stochastic Rumours, 1965',
  pitfall:
    'If duplicates are determined at the start of the cycle, as in Table 1, the residue is lower: 0.174 at k = 1.',
  x: { name: 'k', label: 'k (stop probability 1/k per duplicate)', min: 1, max: 5 },
  y: { label: 'Residue s (fraction never informed)', log: true },
  curves: [{ n: 1000 }],
  expected: (at) => residueOf(coordinate(at, 'k')),
  measure(at, replications, random) {
    const config: RumorConfig = { ...FIRST_TABLE, interest: 'coin', judged: 'instant', k: coordinate(at, 'k') }
    return estimateMean(replications, () => measured.residue(simulateRumor(config, coordinate(at, 'n'), random)))
  },
  replications: 200,
  rows: [row(1, 0.20319, 0.0047), row(2, 0.05952, 0.0026), row(3), row(4, 0.00698, 0.00099)],
}

/** Rumor mongering results from Demers et al.: three tables and the residue equation. */
export const rumorTheory: readonly Theory[] = [...firstTable, ...secondTable, ...thirdTable, fixedPoint]
