import { usePanels } from '../../../state/page/panels.ts'
import { usePairing } from '../../../state/run/compare.ts'
import { canTune, discardTuning, keepTuning, startTuning } from '../../../state/run/tuning.ts'
import { useSession } from '../../../state/session/session.ts'
import { SwitchControl } from '../../../ui/controls/SwitchControl.tsx'
import { useAfterRelease } from '../../../ui/use-after-release.ts'

const HELP =
  'Replays your faults with the current settings from the start, beside the run with the earlier ones. ' +
  'Turn it off to return to your own run.'

/** Keep removes its own button, so the focus moves to the setting that was tuned. */
function keep(): void {
  const { tuning } = useSession.getState().study
  const setting = document.querySelector(`[data-param="${tuning}"]`)
  setting
    ?.querySelector<HTMLElement>('[type="range"], [role="switch"], [type="radio"]:checked, [aria-haspopup], select')
    ?.focus({ preventScroll: true })
  keepTuning()
}

/** Offers to replay the run once a mechanism's setting has changed after a fault, and to keep the result. */
export function TuningSwitch() {
  const on = usePairing() === 'before'
  const isInCourse = usePanels((state) => state.course !== undefined)
  const isOffered = useAfterRelease(useSession((state) => on || (!isInCourse && canTune(state))))
  if (!isOffered) return null
  return (
    <div className="without-switch tuning-switch">
      <SwitchControl
        label="Replay with these settings"
        help={HELP}
        on={on}
        onChange={on ? discardTuning : startTuning}
      />
      {on && (
        <button type="button" className="button small" data-hint="Continue with the After run" onClick={keep}>
          Keep
        </button>
      )}
    </div>
  )
}
