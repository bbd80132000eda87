import { formatEventTime } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { useBaselineRun } from '../../../state/run/baseline-store.ts'
import { useSession } from '../../../state/session/session.ts'

/** Returns the headings of the user's run and of the run without the mechanism, and what that run lacks or restores. */
export function usePairTitles(lab: AnyLab): { readonly own: string; readonly other: string; readonly name: string } {
  const mechanism = useSession(({ frame }) => frame && lab.play?.without?.name(frame.params as never))
  const { isRestored, name = mechanism ?? 'it', removedAt } = useBaselineRun((state) => state.variation) ?? {}
  const isOff = useSession(({ frame }) => frame?.outcome?.isOff)
  const since = removedAt === undefined ? '' : ` from ${formatEventTime(removedAt)}`
  return {
    own: isOff || isRestored ? 'Your run' : `With ${name}`,
    other: `${isRestored ? 'With' : 'Without'} ${name}${since}`,
    name,
  }
}
