import { DESIGN } from '../../../../contract/design/design-slot.ts'
import { isCode, type ParamValues } from '../../../../contract/param.ts'

/** Names run A, which runs `design`. It is the user's own work if run B's `overrides` restore the built-in mechanism. */
export function labelFirstRun(design: string, overrides: ParamValues): string {
  if (design === '' || overrides[DESIGN] !== '') return 'Baseline'
  return isCode(design) ? 'Your code' : 'Your design'
}
