import { coordinate, estimateMean, type Theory, type TheoryRow } from '../../../contract/theory.ts'
import { createService, type LockConfig, lockOf, redisLock } from '../../../engines/lock/service.ts'
import { acquire, expire, extend, release } from '../../../engines/lock/service-operations.ts'
import { exp, power } from '../../../sim/exact.ts'
import type { Random } from '../../../sim/random.ts'

/** Models a shared channel as a lock that is held during transmission. */
const channel: LockConfig = { ...redisLock, over: 'atOrAfter' }

/** The channel capacity in Mb/s. `SLOT` is the slot time in microseconds. */
const CAPACITY = 3
const SLOT = 16
const ACQUISITIONS = 2000

const soleSenderProbability = (contenders: number): number => power(1 - 1 / contenders, contenders - 1)

/** A packet's transmission time in microseconds. */
const holdOf = (bits: number): number => bits / CAPACITY

/** Simulates a slot in which each of Q stations sends with probability 1 ÷ Q. Returns the sole sender's ID, or 0. */
function simulateSlot(contenders: number, random: Random): number {
  let found = 0
  let count = 0
  for (let client = 1; client <= contenders; client += 1) {
    if (!random.bernoulli(1 / contenders)) continue
    found = client
    count += 1
  }
  return count === 1 ? found : 0
}

/** Measures the fraction of time that the channel carries a packet. */
function efficiency(contenders: number, bits: number, random: Random): number {
  const service = createService(1)
  const hold = holdOf(bits)
  let now = 0
  while (service.released < ACQUISITIONS) {
    const client = simulateSlot(contenders, random)
    if (client === 0) {
      now += SLOT
      continue
    }
    const claim = { client, owner: client }
    acquire(service, channel, 0, claim, hold + SLOT, now)
    now += hold
    release(service, channel, 0, claim, now)
  }
  return (service.released * hold) / now
}

const packets: readonly [bits: number, printed: Readonly<Record<number, number>>][] = [
  [4096, { 2: 0.9884, 5: 0.9834, 32: 0.9807, 256: 0.9803 }],
  [1024, { 2: 0.9552, 5: 0.9367, 32: 0.9272, 256: 0.9257 }],
  [512, { 2: 0.9143, 5: 0.881, 32: 0.8642, 256: 0.8616 }],
  [48, { 2: 0.5, 5: 0.4096, 32: 0.3737, 256: 0.3686 }],
]

const ethernetRows: readonly TheoryRow[] = packets.flatMap(([P, printed]) =>
  [2, 3, 5, 10, 32, 256].map((Q) => ({
    at: { Q, P },
    ...(printed[Q] === undefined ? {} : { printed: printed[Q] }),
    relative: 0.015,
  })),
)

const ethernet: Theory = {
  key: 'ethernet',
  title: 'Ethernet efficiency under contention',
  law:
    'E = (P ÷ C) ÷ (P ÷ C + W T), W = (1 − A) ÷ A, A = (1 − 1 ÷ Q)^(Q − 1); ' +
    'packets of P bits, capacity C = 3 Mb/s, slot T = 16 µs',
  source: 'Metcalfe and Boggs, Ethernet: Distributed Packet Switching for Local Computer Networks, CACM 1976, table 1',
  pitfall:
    'The formula assumes that every contender knows Q, which real backoff only estimates. For a lock, P ÷ C is ' +
    'the hold time and T the cost of a collision. At P = 48 they are equal, and E falls to 1 ÷ e.',
  x: { name: 'Q', label: 'Contenders Q', min: 2, max: 256, log: true, whole: true },
  y: { label: 'Channel utilization' },
  curves: packets.map(([P]) => ({ P })),
  expected(at) {
    const hold = holdOf(coordinate(at, 'P'))
    const probability = soleSenderProbability(Math.round(coordinate(at, 'Q')))
    return hold / (hold + ((1 - probability) / probability) * SLOT)
  },
  measure: (at, replications, random) =>
    estimateMean(replications, () => efficiency(Math.round(coordinate(at, 'Q')), coordinate(at, 'P'), random)),
  replications: 10,
  rows: ethernetRows,
}

const SLOTS = 2000

/**
 * Measures collision-free frames per slot. The first frame locks the channel for one slot, and each overlapping frame
 * extends the lock. A frame succeeds if no other frame overlaps it.
 */
function alohaThroughput(rate: number, slotted: boolean, random: Random): number {
  const service = createService(1)
  const lock = lockOf(service, 0)
  let good = 0
  let collided = true
  for (let at = random.exponential(1 / rate), frame = 1; at < SLOTS; at += random.exponential(1 / rate), frame += 1) {
    const now = slotted ? Math.ceil(at) : at
    if (expire(service, channel, 0, now) && !collided) good += 1
    const taken = acquire(service, channel, 0, { client: frame, owner: frame }, 1, now) === 'granted'
    collided = !taken
    if (!taken) extend(service, channel, 0, { client: lock.client, owner: lock.owner }, lock.token, 1, now)
  }
  return good / SLOTS
}

const alohaRows = (printed: readonly (number | undefined)[]): readonly TheoryRow[] =>
  [0.5, 1, 2].map((G, i) => ({
    at: { G },
    ...(printed[i] === undefined ? {} : { printed: printed[i] }),
    absolute: 0.012,
  }))

const aloha = (slotted: boolean): Theory => ({
  key: slotted ? 'slottedAloha' : 'pureAloha',
  title: slotted ? 'Slotted ALOHA throughput' : 'Pure ALOHA throughput',
  law: slotted ? 'G · e^(−G), at most 1 ÷ e at G = 1' : 'G · e^(−2 G), at most 1 ÷ 2e at G = ½',
  source: slotted
    ? 'Roberts, ALOHA Packet System With and Without Slots and Capture, 1975'
    : 'Abramson, The ALOHA System, 1970',
  pitfall: 'G includes retries. Beyond the peak, retrying more often lowers throughput.',
  x: { name: 'G', label: 'Attempts per slot G', min: 0.05, max: 4 },
  y: { label: 'Successes per slot' },
  curves: [{}],
  expected: (at) => coordinate(at, 'G') * exp(-(slotted ? 1 : 2) * coordinate(at, 'G')),
  measure: (at, replications, random) =>
    estimateMean(replications, () => alohaThroughput(coordinate(at, 'G'), slotted, random)),
  replications: 10,
  rows: alohaRows(slotted ? [0.3033, 0.3679, undefined] : [0.1839, 0.1353, undefined]),
})

/** Theory checks for contention on a shared channel: Ethernet efficiency and ALOHA throughput. */
export const contentionTheory: readonly Theory[] = [ethernet, aloha(true), aloha(false)]
