import { formatTimestamp } from '../../../../base/units.ts'
import type { Disagreement } from '../../../../contract/design/design-slot.ts'
import { isCode } from '../../../../contract/param.ts'

/** Describes the first decision on which `design`, a diagram or code, differs from the reference. */
export function describeDifference(found: Disagreement | undefined, design: string): string {
  if (!found) return 'No decision has differed from the reference in this run yet.'
  const { after, reference, subject, time, yours } = found
  const difference =
    `Differs at ${formatTimestamp(time)}: for ${subject} your ${isCode(design) ? 'code' : 'design'} decides ` +
    `“${yours}”, the reference “${reference}”.`
  if (after)
    return (
      `${difference} Settings had changed, most recently “${after.label}” at ${formatTimestamp(after.time)}. ` +
      'Implementations may apply a change differently, so this is not by itself a bug.'
    )
  return isCode(design) ? `${difference} Use Check to see whether that breaks a rule.` : difference
}
