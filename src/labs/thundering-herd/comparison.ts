import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Protection spares the database when many readers miss one key.',
  explainNoGain: ({ other, own }) =>
    other['failed'] === 0 &&
    own['failed'] === 0 &&
    'The database coped even without stampede protection, and no read failed.',
}
