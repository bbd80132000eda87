import { defineChallenges } from '../../../contract/declare.ts'
import type { BudgetParams, params } from '../params.ts'
import { initialHotspotMove } from '../presets.ts'

const load: Partial<BudgetParams> = { way: 'handed', budget: 400, rate: 80, crowd: 4, moveEvery: 10_000 }

/** Tuning challenges, each scored across several seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'few-words',
    title: 'Minimize control traffic',
    text:
      'Cell 1 is partitioned for 40 s, and later all cells for 20 s. Serve 88% of the achievable throughput ' +
      'with at most 5 messages per second, without exceeding the budget.',
    fixed: load,
    acts: [
      initialHotspotMove,
      { at: 20_000, do: 'cut' },
      { at: 60_000, do: 'heal' },
      { at: 80_000, do: 'cutAll' },
      { at: 100_000, do: 'heal' },
    ],
    until: 120_000,
    goals: [
      { probe: 'served', atLeast: 0.88 },
      { probe: 'messages', atMost: 5 },
      { probe: 'over', atMost: 0 },
    ],
    controls: ['alone', 'reportEvery', 'lease'],
    screen: { chart: 'leasedLoad' },
    explain(missed, { alone }) {
      if (missed === 'messages') return 'The cells exchange eight messages with the parent every {reportEvery}.'
      if (missed === 'over')
        return (
          'A disconnected cell kept using quota that the parent had given to other cells, ' +
          'so together they exceeded the budget.'
        )
      if (alone === 'stop')
        return 'A disconnected cell rejects everything once its lease expires, even while budget is unused.'
      return (
        'The busy cell rejected requests while quota lay unused elsewhere. The hotspot moves every 10 s, and ' +
        'cells report every {reportEvery}.'
      )
    },
    hint:
      'Which fallback lets the parent reserve capacity for a disconnected cell? The four cells exchange eight ' +
      'messages with the parent per report interval.',
    solution: { alone: 'safe', reportEvery: 1750 },
    explanation:
      'The parent reserves a disconnected cell’s safe capacity, so that cell keeps serving within the budget. ' +
      'Reports are about as frequent as the message limit allows.',
  },
  {
    key: 'only-use',
    title: 'Allocate from usage alone',
    text: 'Cells report only their usage, not their demand. Serve 89% of the achievable throughput.',
    background: 'A cell requests its measured rate plus a percentage of **headroom**.',
    fixed: { ...load, hears: 'used', reportEvery: 1000 },
    acts: [initialHotspotMove],
    until: 120_000,
    goals: [{ probe: 'served', atLeast: 0.89 }],
    controls: ['extra'],
    screen: { chart: 'limits' },
    explain(_missed, { extra }) {
      if (extra < 0.1)
        return (
          'A cell cannot use more than its quota, so its usage hides its demand. With {extra} of headroom, the busy ' +
          'cell’s quota does not grow fast enough.'
        )
      return (
        'With {extra} of headroom, quiet cells hold quota that they do not use, ' +
        'while the busy cell rejects requests.'
      )
    },
    hint: 'Too little headroom hides demand, and too much wastes budget.',
    solution: { extra: 0.1 },
    explanation:
      'A little headroom lets a busy cell’s quota grow with each report, and leaves little unused at the quiet ' +
      'cells.',
  },
])
