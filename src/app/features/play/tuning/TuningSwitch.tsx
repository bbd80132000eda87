import { useEffect } from 'react'
import { isTunable } from '../../../../scenario/scenario.ts'
import { usePanels } from '../../../state/page/panels.ts'
import { stopComparing, usePairing } from '../../../state/run/compare.ts'
import { canTune, keepTuning, startTuning } from '../../../state/run/tuning.ts'
import { getTuning, type Session, useSession } from '../../../state/session/session.ts'
import { SwitchControl } from '../../../ui/controls/SwitchControl.tsx'
import { useLayout } from '../../../ui/layout.ts'
import { useAfterRelease } from '../../../ui/use-after-release.ts'

const HELP =
  'Replays your faults with the current settings from the start, beside the run with the earlier ones. ' +
  'Turn it off to return to your own run.'

const findControl = (setting: string | undefined): Element | null =>
  document.querySelector(`[data-param="${setting}"] > .control`)

/** Keep disappears with the tuning, so the focus moves to the setting that was tuned. */
function keep(): void {
  const control = findControl(getTuning(useSession.getState())?.setting)
  keepTuning()
  control
    ?.querySelector<HTMLElement>('[type="range"], [role="switch"], [type="radio"]:checked, [aria-haspopup], select')
    ?.focus({ preventScroll: true })
}

/** Prepares the trade-off until the returned function is called. A failure recurs, and is reported, once tuning starts. */
function startWorker(): () => void {
  const controller = new AbortController()
  import('./store.ts').then(({ prepareTuning }) => prepareTuning(controller.signal)).catch(() => undefined)
  return () => controller.abort()
}

/** What the run lacks before it can be replayed, if anything. */
function describeNeed(session: Session): string | undefined {
  const { lab, frame } = session
  if (canTune(session)) return undefined
  const hasTrouble = frame?.scenario.acts.some(
    (act) =>
      lab && act.at <= frame.position.time && (!act.set || Object.keys(act.set).some((name) => !isTunable(lab, name))),
  )
  return hasTrouble ? 'Tune a setting first' : 'Inject a fault first'
}

/** Replays the run once a mechanism's setting has changed after a fault. Until then, it says what it needs. */
export function TuningSwitch() {
  const on = usePairing() === 'before'
  const isInCourse = usePanels((state) => state.course !== undefined)
  const lacks = useAfterRelease(useSession((session) => (isInCourse ? 'Leave the task first' : describeNeed(session))))
  const needs = on ? undefined : lacks
  useEffect(() => (needs ? undefined : startWorker()), [needs])
  const layout = useLayout()
  useEffect(() => {
    if (!on || layout === 'laptop') return
    findControl(getTuning(useSession.getState())?.setting)?.scrollIntoView({ block: 'nearest' })
  }, [on, layout])
  return (
    <div className="without-switch tuning-switch">
      <SwitchControl
        label={
          <>
            Replay<span className={needs && 'unseen'}> with these settings</span>
          </>
        }
        help={HELP}
        on={on}
        needs={needs}
        onChange={on ? stopComparing : startTuning}
      />
    </div>
  )
}

/** Ends a tuning and continues with the After run. */
export function KeepButton() {
  return (
    <button
      type="button"
      className="button small"
      data-picture="out"
      data-hint="Continue with the After run"
      onClick={keep}
    >
      Keep
    </button>
  )
}
