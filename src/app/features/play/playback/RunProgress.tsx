import { formatTimeRemaining } from '../../../../base/time-remaining.ts'
import { pause } from '../../../state/run/playback.ts'
import { useSession } from '../../../state/session/session.ts'

/** The bar's place depends on the focus, and must not change during a click. */
const keepFocus = (event: React.MouseEvent): void => event.preventDefault()

/** Progress of a slow seek or replay, with the estimated time remaining and a stop button. */
export function RunProgress() {
  const since = useSession((state) => state.since)
  const underway = useSession((state) => state.frame?.underway)
  if (since === undefined || !underway) return null
  const { what, share } = underway
  return (
    <div className="underway">
      <div>
        <span>{what}</span>
        {share !== undefined && ': '}
        {share !== undefined && (
          <span className="underway-share">
            {Math.floor(share * 100)}%, {formatTimeRemaining(performance.now() - since, share)}
          </span>
        )}
      </div>
      <progress aria-label={what} value={share} />
      <button type="button" className="button small" onMouseDown={keepFocus} onClick={pause}>
        Stop here
      </button>
    </div>
  )
}
