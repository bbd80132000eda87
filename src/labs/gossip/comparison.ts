import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  removables: [
    {
      name: 'the failure detector',
      set: { watch: 'off' },
      gain: 'unnoticed',
      hint: 'It declares a node dead only after a long enough silence.',
      applies: ({ did, had, params }) =>
        params.rumors && did('crash') && !did('partition') && !had(({ loss }) => loss > 0),
    },
  ],
  explainNoGain({ did, had, other, own, params }) {
    if (!params.rumors) return false
    if (did('partition') && own['missed']! > 0)
      return (
        'No message crosses a partition, so rumors missed nodes with gossip too. ' +
        'Its repeated messages make up for random loss, not for a split network.'
      )
    return (
      other['missed'] === 0 &&
      !had(({ loss }) => loss > 0) &&
      'One direct message per node delivered every rumor, so gossip only added traffic. ' +
        'Its repeated messages pay off when the network loses some.'
    )
  },
}
