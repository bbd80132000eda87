import './other-run-button.css'
import type { Millis } from '../../../../base/units.ts'
import { resolveOtherRun } from '../../../../scenario/other-run.ts'
import type { OtherRun } from '../../../../scenario/scenario.ts'
import { useSession } from '../../../state/session/session.ts'

interface OtherRunButtonProps {
  readonly other: OtherRun
  /** The virtual time at which to read the settings that determine the mechanism's name in the label. */
  readonly time: Millis
  readonly onClick: () => void
}

/** A button that compares the user's run with a variant, and is labelled after it: "Compare without “Backend down”". */
export function OtherRunButton({ other, time, onClick }: OtherRunButtonProps) {
  const lab = useSession((session) => session.lab)
  const scenario = useSession(({ frame }) => frame?.scenario)
  if (!lab || !scenario) return null
  return (
    <button type="button" className="button other-run-button" onClick={onClick}>
      Compare {resolveOtherRun(lab, scenario, other, time).title.replace(/^W/, 'w')}
    </button>
  )
}
