import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Protection spares the database when many readers miss one key.',
}
