import './trade-off.css'
import { useEffect } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { isOwn } from '../../../../scenario/tune/prices.ts'
import { useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { followTuning, hasSameFaults, showDownside, useTradeOff } from './store.ts'
import { describeDownside, describeExample } from './trade-off-text.ts'

/** Says whether the user's settings do worse in one of Tune's incidents, and opens the run that shows it. */
export function Downside({ lab }: { readonly lab: AnyLab }) {
  useEffect(() => followTuning(lab), [lab])
  const { verdict, change, failure } = useTradeOff()
  const { example, price } = verdict ?? {}
  const isShown = useSession(
    ({ frame }) => example && frame?.position.time === example.until && hasSameFaults(frame.scenario, example.after),
  )
  const waiting = failure === undefined ? 'Simulating whole incidents…' : `Untested. ${failure}`
  return (
    <section
      className="tuning-downside"
      aria-label="Other incidents"
      data-found={price !== undefined}
      aria-busy={!verdict && failure === undefined}
    >
      <p role="status">
        <b>{price && isOwn(price) ? 'Your incident, rerun to its end.' : 'Other incidents.'}</b>{' '}
        <Quantities text={verdict && change ? describeDownside(lab, verdict, change) : waiting} />
      </p>
      <button
        type="button"
        className="button small"
        style={{ visibility: price ? undefined : 'hidden' }}
        aria-disabled={isShown}
        data-hint={price && describeExample(price)}
        onClick={isShown ? undefined : showDownside}
      >
        {isShown ? 'Shown' : 'Show me'}
      </button>
    </section>
  )
}
