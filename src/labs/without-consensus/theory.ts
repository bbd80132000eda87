import { defineTheory, type Theory } from '../../contract/theory.ts'
import { staleReadProbability } from '../../engines/crdt/quorum.ts'
import { createTrialRunner } from '../../kits/trial.ts'
import { partRegistry } from './diagrams/parts.ts'
import { model } from './model/index.ts'
import { PRIMARY_COUNT } from './model/quorum.ts'
import { params } from './params.ts'

const cut = [{ at: 0, event: { type: 'partition', sides: 0, oneWay: false } }] as const
const trial = createTrialRunner(params, model, partRegistry)

const stale = defineTheory({
  key: 'stale',
  title: 'Stale read probability',
  law:
    'P(stale) = C(3 − W, R) ÷ C(3, R) × λT ÷ (R + λT), ' +
    'for λ writes per second and replication delay T; 0 when R + W > 3',
  source: 'Gifford 1979 for R + W > N; Bailis et al., VLDB 2012, for partial quorums',
  pitfall:
    'This only applies to strict quorums. During a partition, a sloppy quorum can return stale data even if R + W > 3.',
  x: { name: 'time', label: 'Replication delay, ms', min: 20, max: 500 },
  y: { label: 'Fraction of reads' },
  curves: [
    { reads: 1, writes: 1 },
    { reads: 1, writes: 2 },
    { reads: 2, writes: 1 },
    { reads: 2, writes: 2 },
  ],
  // Five operations per second with 10% writes give λ = 0.5.
  expected({ reads, time, writes }) {
    const load = (0.5 * time) / 1000
    return (staleReadProbability(PRIMARY_COUNT, writes, reads, 1) * load) / (reads + load)
  },
  once({ reads, time, writes }, random) {
    const set = {
      shared: 'price',
      rate: 5,
      latency: 1,
      writeTime: time,
      readAnswers: reads,
      writeAnswers: writes,
    } as const
    const register = trial(600_000, { ...set, latencyDistribution: 'exponential' }, random).world.registers[0]!
    return register.stale / register.reads
  },
  replications: 8,
  rows: [
    { at: { time: 100, reads: 1, writes: 1 }, relative: 0.12 },
    { at: { time: 400, reads: 1, writes: 1 }, relative: 0.12 },
    { at: { time: 400, reads: 1, writes: 2 }, relative: 0.15 },
    ...[1, 2, 3].flatMap((reads) =>
      [1, 2, 3]
        .filter((writes) => reads + writes > PRIMARY_COUNT)
        .map((writes) => ({ at: { time: 200, reads, writes }, printed: 0, absolute: 0 })),
    ),
  ],
})

const oversold = defineTheory({
  key: 'oversold',
  title: 'Tickets oversold during a partition',
  law: 'oversold = tickets left when the partition starts × (sides − 1)',
  source: 'Each side independently sells the entire remaining stock',
  pitfall: 'Faster gossip does not help, because it cannot cross the partition.',
  x: { name: 'left', label: 'Tickets left when the partition starts', min: 10, max: 200, whole: true },
  y: { label: 'Tickets oversold with CRDT merge' },
  curves: [{ shops: 5 }, { shops: 9 }],
  expected: ({ left }) => left,
  once: ({ left, shops }, random) =>
    trial(left * 1000 + 20_000, { stock: left, shops, gossipEvery: 200 }, random, cut).world.accepted.merge - left,
  replications: 4,
  rows: [
    { at: { left: 60, shops: 5 }, relative: 0.05, absolute: 4 },
    { at: { left: 200, shops: 5 }, relative: 0.05, absolute: 4 },
    { at: { left: 60, shops: 9 }, relative: 0.05, absolute: 4 },
  ],
})

/** Theoretical results that the model is validated against. */
export const theory: readonly Theory[] = [stale, oversold]
