import { useEffect } from 'react'
import { usePanels } from '../../../state/page/panels.ts'
import { stopComparing, usePairing } from '../../../state/run/compare.ts'
import { canTune, keepTuning, startTuning } from '../../../state/run/tuning.ts'
import { getTuning, useSession } from '../../../state/session/session.ts'
import { SwitchControl } from '../../../ui/controls/SwitchControl.tsx'
import { useAfterRelease } from '../../../ui/use-after-release.ts'

const HELP =
  'Replays your faults with the current settings from the start, beside the run with the earlier ones. ' +
  'Turn it off to return to your own run.'

/** Ends the tuning. If that leaves nothing to replay, the switch goes, so the focus moves to the setting that was tuned. */
function endTuning(end: () => void): void {
  const setting = document.querySelector(`[data-param="${getTuning(useSession.getState())?.setting}"]`)
  end()
  if (canTune(useSession.getState())) return
  setting
    ?.querySelector<HTMLElement>('[type="range"], [role="switch"], [type="radio"]:checked, [aria-haspopup], select')
    ?.focus({ preventScroll: true })
}

/** Prepares the trade-off until the returned function is called. A failure recurs, and is reported, once tuning starts. */
function startWorker(): () => void {
  const controller = new AbortController()
  import('./store.ts').then(({ prepareTuning }) => prepareTuning(controller.signal)).catch(() => undefined)
  return () => controller.abort()
}

/** Offers to replay the run once a mechanism's setting has changed after a fault, and to keep the result. */
export function TuningSwitch() {
  const on = usePairing() === 'before'
  const isInCourse = usePanels((state) => state.course !== undefined)
  const isOffered = useAfterRelease(useSession((state) => on || (!isInCourse && canTune(state))))
  useEffect(() => (isOffered ? startWorker() : undefined), [isOffered])
  if (!isOffered) return null
  return (
    <div className="without-switch tuning-switch">
      <SwitchControl
        label="Replay with these settings"
        help={HELP}
        on={on}
        onChange={on ? () => endTuning(stopComparing) : startTuning}
      />
      {on && (
        <button
          type="button"
          className="button small"
          data-hint="Continue with the After run"
          onClick={() => endTuning(keepTuning)}
        >
          Keep
        </button>
      )}
    </div>
  )
}
