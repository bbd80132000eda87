import './trade-off.css'
import { useEffect } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { followTuning, hasSameFaults, showCatch, useTradeOff } from './store.ts'
import { describeCatch } from './trade-off-text.ts'

/** What the After run's settings cost over a whole incident, which the user's run may not have shown. */
export function Catch({ lab }: { readonly lab: AnyLab }) {
  useEffect(() => followTuning(lab), [lab])
  const { caught, change, failure } = useTradeOff()
  const example = caught?.example
  const isShown = useSession(
    ({ frame }) => example && frame?.position.time === example.until && hasSameFaults(frame.scenario, example.after),
  )
  const waiting = failure === undefined ? ['', 'Looking for a catch in whole incidents…'] : ['Not tested.', failure]
  const [heading, text = ''] = caught && change ? describeCatch(lab, caught, change.after) : waiting
  return (
    <div className="tuning-catch" data-found={caught?.price !== undefined} aria-busy={!caught && failure === undefined}>
      <p role="status">
        <b>{heading}</b> <Quantities text={text} />
      </p>
      {example && (
        <button
          type="button"
          className="button small"
          aria-disabled={isShown}
          data-hint="Open the most typical of these runs as Before and After. Undo returns to your run."
          onClick={isShown ? undefined : showCatch}
        >
          {isShown ? 'Shown' : 'Show me'}
        </button>
      )}
    </div>
  )
}
