import type { LabComparison } from '../../contract/comparison.ts'
import { type params, resolveCacheSettings } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Protection spares the database when many readers miss one key.',
  explainNoGain({ had, other, own }) {
    if (other['failed'] === 0)
      return own['failed'] === 0 && 'Even without stampede protection, the queries finished before any read failed.'
    return (
      !had((values) => resolveCacheSettings(values).scope !== 'none') &&
      'Request coalescing is off, so every reader that missed the key queried the database.'
    )
  },
}
