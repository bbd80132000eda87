import type { AnyLab } from '../../../../contract/lab.ts'
import type { ImportInput } from '../../../../contract/tools.ts'
import { loadBreakingPoints } from '../../../../labs/breaking-point-catalog.ts'
import { listLabsForText } from '../../../../labs/format-catalog.ts'
import { fetchLabs } from '../../../state/session/loaded-labs.ts'

/** Loads, with their tools, only those labs whose importers might recognise a text. */
export async function fetchLabsForText(input: ImportInput): Promise<readonly AnyLab[]> {
  const ids = await listLabsForText(input)
  // The formulas of the limits are needed next, and a load error is reported then.
  void Promise.allSettled([import('../../../../scenario/config/entry-results.ts'), ...ids.map(loadBreakingPoints)])
  return fetchLabs(ids)
}
