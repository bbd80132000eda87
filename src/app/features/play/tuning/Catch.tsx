import './trade-off.css'
import { type ReactNode, useEffect } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { startBeforeRun } from '../../../state/run/paired-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { followTuning, hasSameFaults, showCatch, useTradeOff } from './store.ts'
import { describeExample, describeVerdict, type VerdictLine } from './trade-off-text.ts'

/** The band that gives the gain and the catch of After's settings over whole incidents. `children` are further buttons. */
export function Catch({ lab, children }: { readonly lab: AnyLab; readonly children?: ReactNode }) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the Before run closes when another lab opens
  useEffect(startBeforeRun, [lab])
  useEffect(() => followTuning(lab), [lab])
  const { verdict, change, failure } = useTradeOff()
  const { example, price } = verdict ?? {}
  const isShown = useSession(
    ({ frame }) => example && frame?.position.time === example.until && hasSameFaults(frame.scenario, example.after),
  )
  const waiting: VerdictLine = failure === undefined ? ['', 'Simulating whole incidents…'] : ['Untested.', failure]
  const lines = verdict && change ? describeVerdict(lab, verdict, change) : [waiting]
  return (
    <div className="tuning-catch" data-found={price !== undefined} aria-busy={!verdict && failure === undefined}>
      <div role="status">
        {lines.map(([heading, text]) => (
          <p key={heading}>
            <b>{heading}</b> <Quantities text={text} />{' '}
          </p>
        ))}
      </div>
      <div className="tuning-buttons">
        <button
          type="button"
          className="button small"
          style={{ visibility: price ? undefined : 'hidden' }}
          aria-disabled={isShown}
          data-hint={price && describeExample(price)}
          onClick={isShown ? undefined : showCatch}
        >
          {isShown ? 'Shown' : 'Show me'}
        </button>
        {children}
      </div>
    </div>
  )
}
