import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params.ts'
import { partitionBetween, priceParams } from '../presets.ts'

/** Tuning challenges. Each is evaluated over several random seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'share',
    title: 'Allocate quotas to match demand',
    text:
      '300 tickets are divided into quotas. Shop A has six times the demand of shop E, and the network is ' +
      'partitioned from 5 s to 13 s. Reject at most 80 buyers while tickets remain.',
    background: '**Initial quotas** decides how the tickets are divided before the sale.',
    fixed: { shared: 'tickets', way: 'rights', stock: 300, rate: 36, busier: 6, shops: 5, apart: 2 },
    acts: partitionBetween(5000, 13_000),
    until: 20_000,
    goals: [
      { probe: 'bad', atMost: 0 },
      { probe: 'refused', atMost: 80 },
    ],
    controls: ['firstShare', 'asksBelow'],
    screen: { chart: 'harm', pictureHeight: 190 },
    explain(_missed, { firstShare }) {
      if (firstShare === 'equal')
        return (
          'With equal quotas, the busy shops sold out during the partition, while unused tickets were out of reach ' +
          'on the other side.'
        )
      return 'Shops ran out of quota while others still had tickets, and rejected buyers until more arrived.'
    },
    hint: 'Quota cannot move across the partition. Which shops will need the most?',
    solution: { firstShare: 'demand' },
    explanation:
      'Quota cannot cross a partition, so it has to be in the right place beforehand. Divided by demand, it ' +
      'runs out at all shops at about the same time.',
  },
  {
    key: 'answers',
    title: 'Choose read and write quorums',
    text:
      'A price is replicated on three shops. Choose R and W so that no read is stale, with a mean latency of ' +
      'at most 25 ms for reads and 120 ms for writes.',
    background:
      'A write waits for a **write quorum (W)** of replicas. A read waits for a **read quorum (R)**, and ' +
      'returns the latest version among them.',
    fixed: { ...priceParams, latency: 10, writeTime: 100, rate: 20, jitter: 0 },
    until: 60_000,
    goals: [
      { probe: 'bad', atMost: 0 },
      { probe: 'readTime', atMost: 25 },
      { probe: 'writeTaken', atMost: 120 },
    ],
    controls: ['readAnswers', 'writeAnswers'],
    screen: { chart: 'stale', series: ['staleHomes'], pictureHeight: 190 },
    explain(missed) {
      if (missed === 'bad')
        return (
          'With R = {readAnswers} and W = {writeAnswers} of three replicas, a read can miss every replica that has ' +
          'the latest write.'
        )
      if (missed === 'readTime') return 'Each read waits for the slowest of {readAnswers} replicas.'
      return 'Each write waits for the slowest of {writeAnswers} replicas.'
    },
    hint: 'Every read quorum must overlap every write quorum.',
    solution: { readAnswers: 2, writeAnswers: 2 },
    explanation:
      'R + W exceeds the three replicas, so every read meets the latest write. Neither has to wait for the ' +
      'slowest replica.',
  },
])
