import { useEffect } from 'react'
import { showSettings } from '../../../state/page/panels.ts'
import {
  isAtPausePoint,
  replayPreset,
  takeControl as takeOver,
  usePresetPlayback,
} from '../../../state/run/preset-playback.ts'
import { useSession } from '../../../state/session/session.ts'

/** Buttons to replay the scenario or take control, shown at its pause point. */
export function PausePointActions() {
  const playback = usePresetPlayback()
  const hasArrived = useSession((state) => isAtPausePoint(state, playback))
  return hasArrived ? <PausePointButtons /> : null
}

function takeControl(): void {
  takeOver()
  showSettings()
  document.querySelector<HTMLElement>('.fault-button')?.focus()
}

function PausePointButtons() {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { target } = event
      if (event.key !== 'Enter' || event.defaultPrevented) return
      if (target instanceof Element && target.closest('button, a, input, select, textarea, dialog, [tabindex="0"]'))
        return
      event.preventDefault()
      takeControl()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
  return (
    <span className="pause-point-actions" data-picture="out">
      <button type="button" className="button small" onClick={replayPreset}>
        Watch again
      </button>
      <button type="button" className="button small primary" aria-keyshortcuts="Enter" onClick={takeControl}>
        Try it yourself
      </button>
    </span>
  )
}
