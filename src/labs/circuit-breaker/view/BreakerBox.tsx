import type { Tone } from '../../../machine/part.ts'
import { MechanismBox } from '../../../view/system/Boxes.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import type { SystemViewData } from './data.ts'

/** The name and tone of each breaker state. */
export const breakerStates: Readonly<Record<SystemViewData['state'], readonly [word: string, tone: Tone]>> = {
  closed: ['closed', 'fine'],
  open: ['open', 'failed'],
  halfOpen: ['half-open', 'caution'],
  forcedOpen: ['forced open', 'failed'],
  disabled: ['disabled', 'idle'],
}

/** Draws the breaker as a switch, above what its next transition depends on: recent results or the recovery timer. */
export function BreakerBox({ compact, system }: { readonly compact: boolean; readonly system: SystemViewData }) {
  const { failures, hasBackoff, isDesigned, leaks, results, state, waited, waits } = system
  const [word, tone] = breakerStates[state]
  return (
    <MechanismBox title={`Breaker: ${word}`} tone={tone} note={waits} object="breaker">
      <div className="breaker-switch" data-state={leaks ? 'closed' : state} aria-hidden>
        <i />
      </div>
      <div className="breaker-evidence" aria-hidden>
        {tone === 'failed' && <b>{leaks ? 'still allows calls' : 'fails fast'}</b>}
        {waited >= 0 && (
          <i className="breaker-wait">
            <i style={{ inlineSize: `${waited * 100}%` }} />
          </i>
        )}
        {[...results.entries()].map(([place, result]) => (
          <ToneShape key={place} tone={result} />
        ))}
      </div>
      {compact && !isDesigned && (
        <div className="breaker-settings">
          <Gauge param="failuresToOpen" label="Opens at" noun="failures" level={failures} />
          <Gauge param="openWait" label={hasBackoff ? 'First wait' : 'Stays open'} />
        </div>
      )}
    </MechanismBox>
  )
}
