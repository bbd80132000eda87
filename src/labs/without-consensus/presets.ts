import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import type { params, ShopParams } from './params.ts'

export const partitionBetween = (from: number, until: number): readonly PlannedAct[] => [
  { at: from, do: 'cut' },
  { at: until, do: 'heal' },
]

/** Quorum reads and writes of a price, with variable latency. */
export const priceParams: Partial<ShopParams> = { shared: 'price', latencyDistribution: 'exponential' }

/** The lab's scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'tickets',
    title: '60 tickets',
    watch: 'Watch five shops keep selling during a partition.',
    description:
      'Five shops sell from one stock of 60 tickets. From 2 s to 12 s, two shops are partitioned from the other three.',
    acts: partitionBetween(2000, 12_000),
    fault: ['cut', 'heal'],
    pauseAt: { part: 'line.heals', times: 1 },
    summary: [
      'Five shops sold {sold} of {stock} tickets.',
      'Each shop trusted its local replica, so **{bad} tickets were oversold**. Per-shop quotas would oversell ' +
        '{against.bad}, but reject {against.refused} buyers while tickets remained.',
    ],
    baseline: { title: 'with per-shop quotas', set: { way: 'rights' } },
    shows: {
      by: 20_000,
      parts: { 'buyer.oversells': 20, 'meet.agrees': 1, 'rights.runsOut': 5, 'buyer.majorityNo': 20 },
    },
  },
  {
    key: 'likes',
    title: 'Likes',
    watch: 'Open All strategies to see which likes are lost.',
    description:
      'Likes have no limit to enforce, so a partition is harmless. ' +
      'With a CRDT, all replicas converge 2 s after the last like.',
    params: { shared: 'likes', rate: 20 },
    acts: [...partitionBetween(3000, 13_000), { at: 22_000, set: { rate: 0 } }],
    shows: { by: 25_000, parts: { 'buyer.copyYes': 400, 'buyer.majorityNo': 50, 'meet.agrees': 1 } },
  },
  {
    key: 'basket',
    title: 'Shopping basket',
    watch: 'Watch removed items reappear.',
    description:
      'Both sides of a partition add and remove twelve items. Merging by plain set union resurrects removed items.',
    params: { shared: 'basket' },
    acts: [...partitionBetween(3000, 13_000), { at: 15_000, set: { rate: 0 } }],
    shows: { by: 20_000, parts: { 'meet.takes': 40, 'meet.agrees': 1 } },
  },
  {
    key: 'seat',
    title: 'One seat',
    watch: 'Watch five buyers per second compete for one seat.',
    description:
      'The seat is sold twice even on a healthy network, ' +
      'because the next buyer arrives before gossip spreads the first sale.',
    params: { stock: 1, rate: 5 },
    seed: 4,
    shows: { by: 10_000, parts: { 'buyer.oversells': 1, 'rights.runsOut': 1 } },
  },
  {
    key: 'price',
    title: 'Non-overlapping quorums',
    watch: 'Watch how many reads return a stale price.',
    description: 'With R = W = 1, some reads are stale. At 30 s both quorums rise to 2, and stale reads stop.',
    params: priceParams,
    acts: [{ at: 30_000, set: { readAnswers: 2, writeAnswers: 2 } }],
    speed: 2,
    shows: { by: 60_000, parts: { 'buyer.answersOld': 5, 'buyer.answersYes': 500 } },
  },
  {
    key: 'stand-ins',
    title: 'Sloppy quorum',
    watch: 'Watch stale reads occur even though R + W > N.',
    description:
      'R = W = 2 on three replicas, with a partition from 10 s to 30 s. The strict quorum rejects requests. ' +
      'The sloppy quorum uses fallback nodes to stay available, but returns stale prices.',
    params: { ...priceParams, readAnswers: 2, writeAnswers: 2 },
    acts: partitionBetween(10_000, 30_000),
    speed: 2,
    shows: { by: 60_000, parts: { 'buyer.answersNo': 50, 'buyer.answersOld': 50 } },
  },
  {
    key: PLAY,
    title: 'Playground',
    description: 'Five shops start a new sale of 60 tickets every 15 s. Demand is too low to sell them all.',
    params: { rate: 2, saleEvery: 15_000, latency: 50 },
    fault: ['cut', 'heal'],
    shows: { by: 20_000, parts: { 'replica.accepts': 25, 'replica.merges': 100 } },
  },
])
