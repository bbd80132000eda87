import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain: ({ other, params }) =>
    params.shared === 'tickets' &&
    params.way === 'merge' &&
    other['oversold'] === 0 &&
    other['forgotten'] === 0 &&
    'No sale was overwritten even without CRDT merge. ' +
      'Merging keeps every sale when shops sell while they cannot hear from each other.',
}
