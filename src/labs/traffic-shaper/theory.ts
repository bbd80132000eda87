import { defaults } from '../../contract/param.ts'
import { defineTheory, type Theory } from '../../contract/theory.ts'
import { fairShares } from '../../engines/leasing-budget.ts'
import { createDiscipline, type Discipline } from '../../engines/scheduling/queue.ts'
import { type Arrival, maxServiceGap, packetTrain, replay } from '../../engines/scheduling/replay.ts'
import { rateOf } from '../../kits/flows/counter.ts'
import { flowControlTheory } from '../../kits/flows/theory.ts'
import type { Random } from '../../sim/random.ts'
import { Simulation } from '../../sim/simulation.ts'
import { partRegistry } from './diagrams/parts.ts'
import { model } from './model/index.ts'
import { MBIT, UPLOADS } from './model/world.ts'
import { params } from './params.ts'

/** Packet size in bytes. The link sends one such packet per millisecond. */
const SIZE = 1000
const kinds = ['fifo', 'priority', 'roundRobin', 'drr', 'wfq', 'fqCodel'] as const
/** Cumulative load of three classes with loads 0.3, 0.3 and 0.2. */
const loadUpTo = [0, 0.3, 0.6, 0.8]

/** Measures the mean wait of 1 ms packets with Poisson arrivals and no drops, for one class or for all. */
function meanWait(kind: Discipline['kind'], random: Random, only?: number): number {
  let at = 0
  const arrivals = Array.from({ length: 25_000 }, (): Arrival => {
    at += random.exponential(1 / 0.8)
    return [at, Math.floor(random.below(8) / 3), SIZE]
  })
  const all = replay(createDiscipline(kind, { priorities: [0, 1, 2], target: Infinity }), SIZE, arrivals)
  const own = all.filter(({ mark }) => mark === (only ?? mark))
  return own.reduce((sum, { arrived, left }) => sum + left - arrived, 0) / own.length
}

const conservation = defineTheory({
  key: 'conservation',
  title: 'Scheduling only redistributes delay',
  law: 'Σ ρₖ Wₖ = ρ W₀ ÷ (1 − ρ) for every work-conserving scheduler; here ρ = 0.8 and W₀ = 0.4 ms',
  source: 'Kleinrock, A Conservation Law for a Wide Class of Queueing Disciplines, 1965',
  pitfall:
    'This assumes unresponsive senders. Uploads in this lab react to loss, so dropping packets shortens their queue.',
  x: { name: 'scheduler', label: 'FIFO, priority, round robin, DRR, WF2Q+, fq', min: 1, max: 6, whole: true },
  y: { label: 'Σ load × wait, ms' },
  expected: () => (0.8 * 0.4) / (1 - 0.8),
  once: ({ scheduler }, random) => 0.8 * meanWait(kinds[scheduler - 1]!, random),
  replications: 8,
  rows: [1, 4].map((scheduler) => ({ at: { scheduler }, printed: 1.6, relative: 0.06 })),
})

const priority = defineTheory({
  key: 'priority',
  title: 'Queue delay under strict priority',
  law: 'Wₖ = W₀ ÷ ((1 − σₖ₋₁)(1 − σₖ)), where σₖ is the load of the classes up to k: 0.3, 0.6, 0.8',
  source: 'Cobham, Priority Assignment in Waiting Line Problems, 1954',
  pitfall: 'Even the top class waits, because a transmission in progress is not preempted.',
  x: { name: 'k', label: 'Class k', min: 1, max: 3, whole: true },
  y: { label: 'Mean wait, ms' },
  expected: ({ k }) => 0.4 / ((1 - loadUpTo[Math.round(k) - 1]!) * (1 - loadUpTo[Math.round(k)]!)),
  once: ({ k }, random) => meanWait('priority', random, k - 1),
  replications: 8,
  rows: [0.571, 1.429, 5].map((printed, i) => ({ at: { k: i + 1 }, printed, relative: i < 2 ? 0.03 : 0.07 })),
})

const demands = [1, 2.5, 9, 12]

const maxMin = defineTheory({
  key: 'maxmin',
  title: 'Max-min fair shares',
  law:
    'Allocations grow in proportion to weight until each demand is met. ' +
    'Here demands of 1, 2.5, 9 and 12 share a capacity of 10',
  source: 'Bertsekas and Gallager, Data Networks, 1992',
  pitfall: 'A weight does not fix a rate: the result depends on the other active flows. Measured with DRR and WF2Q+.',
  x: { name: 'weight', label: 'Weight of flow 4 (others have 1)', min: 1, max: 8 },
  y: { label: 'Throughput of flow 4' },
  curves: [{ wfq: 0 }, { wfq: 1 }],
  expected: ({ weight }) => fairShares(demands, 10, [1, 1, 1, weight])[3]!,
  once({ weight, wfq }) {
    const arrivals = demands.flatMap((demand, flow) => packetTrain(flow, demand * 200, SIZE, 10 / demand))
    const sent = replay(createDiscipline(wfq ? 'wfq' : 'drr', { weights: [1, 1, 1, weight] }), SIZE, arrivals, 2000)
    return sent.filter(({ mark }) => mark === 3).length / 200
  },
  rows: [0, 1].map((wfq) => ({ at: { weight: 3, wfq }, printed: 5.4, relative: 0.01 })),
})

const deficit = defineTheory({
  key: 'drr',
  title: 'Fairness bound of DRR',
  law: 'service gap between two flows < 2 × largest packet + quantum; here packets have 64 or 1,500 bytes',
  source: 'Shreedhar and Varghese, Efficient Fair Queuing Using Deficit Round Robin, 1995',
  pitfall: 'This is an upper bound. Mixed packet sizes approach it, but equal sizes do not.',
  x: { name: 'quantum', label: 'Quantum, bytes', min: 1500, max: 6000 },
  y: { label: 'Maximum service gap, bytes' },
  expected: ({ quantum }) => 2 * 1500 + quantum,
  once({ quantum }, random) {
    const arrivals = Array.from({ length: 20_000 }, (_, i): Arrival => [0, i % 2, random.bernoulli(0.5) ? 64 : 1500])
    return maxServiceGap(replay(createDiscipline('drr', { quantum, capacity: Infinity }), SIZE, arrivals, 14_000), 0, 1)
  },
  replications: 2,
  rows: [{ at: { quantum: 1500 }, printed: 4500, relative: 0.04 }],
})

const delay = defineTheory({
  key: 'wfq',
  title: 'Delay bound of weighted fair queueing',
  law: 'delay ≤ σ ÷ g + L ÷ C, for burst σ, guaranteed rate g and link rate C; here g = C ÷ 10 and L ÷ C = 1 ms',
  source: 'Parekh and Gallager, A Generalized Processor Sharing Approach to Flow Control, 1993',
  pitfall: 'The bound holds regardless of other traffic, but a low delay requires a large bandwidth share.',
  x: { name: 'burst', label: 'Burst σ, packets', min: 1, max: 30, whole: true },
  y: { label: 'Delay of the last packet, ms' },
  expected: ({ burst }) => burst * 10 + 1,
  once({ burst }) {
    const arrivals = Array.from({ length: 10 }, (_, flow) => packetTrain(flow, flow === 9 ? burst : 40, SIZE)).flat()
    return replay(createDiscipline('wfq'), SIZE, arrivals).filter(({ mark }) => mark === 9)[burst - 1]!.left + 1
  },
  rows: [{ at: { burst: 12 }, printed: 121, absolute: 1 }],
})

const policed = {
  calls: 0,
  films: 0,
  pages: 0,
  uploads: 1,
  lineRate: 100,
  uploadsLimit: 'police',
  uploadsRate: 5,
} as const

const policing = defineTheory({
  key: 'policing',
  title: 'Throughput under a policer, by burst size',
  law: 'throughput ÷ limit ≈ min(1, burst ÷ (rate × RTT)), for one upload policed to 5 Mbit/s',
  source: 'A rule of thumb: a sender without pacing sends its whole window at once',
  pitfall: 'The estimate is optimistic near rate × RTT. Use twice that burst size.',
  x: { name: 'burst', label: 'Burst, kB', min: 5, max: 125, log: true },
  y: { label: 'Throughput ÷ limit' },
  curves: [{ roundTrip: 50 }, { roundTrip: 20 }],
  expected: ({ burst, roundTrip }) => Math.min(1, (burst * 1000) / (5 * MBIT * roundTrip)),
  once({ burst, roundTrip }) {
    const values = { ...defaults(params), ...policed, roundTrip, uploadsBurst: burst * 1000 }
    const run = new Simulation({ model, params: values, seed: 1, parts: partRegistry.names.length })
    run.advance({ time: 15_000, event: Infinity })
    return rateOf(run.world.flows.delivered, UPLOADS, 10_000, run.now) / (5 * MBIT)
  },
  rows: [10, 62, 125].map((burst) => ({ at: { burst, roundTrip: 50 }, absolute: 0.05 })),
})

export const theory: readonly Theory[] = [
  conservation,
  priority,
  maxMin,
  deficit,
  delay,
  policing,
  ...flowControlTheory,
]
