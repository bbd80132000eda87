import { formatNumber, formatQuantity, formatRoundedDuration } from '../../../base/units.ts'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import type { FeedbackParams } from '../params.ts'
import type { LoopViewData } from './data.ts'

interface ClientLoopProps {
  readonly system: LoopViewData
  readonly settings: FeedbackParams
}

/** Above this fraction, the retry budget is described as spent. */
const SPENT = 0.95

/** The link from failed attempts back to the load: retries add attempts, and throttling removes them. */
export function ClientLoop({ settings, system }: ClientLoopProps) {
  const { budgetUsed, expired, held, repeated } = system
  const { budget, late, tryAfter } = settings
  const hasGauge = usePictureControls().number('budget') !== undefined
  if (late === 'less')
    return (
      <div className="client-loop" data-tone={held > 0 ? 'fine' : 'idle'} data-object="loop">
        <div>
          <b>Throttle −{formatNumber(held)}/s</b>
          {held > 0 && <span>balancing loop</span>}
        </div>
      </div>
    )
  // Retries of random errors do not cause further failures, so only timeouts close the loop.
  const isReinforcing = expired > 0 && repeated > 0
  return (
    <div className="client-loop" data-tone={isReinforcing ? 'failed' : 'idle'} data-object="loop">
      <div>
        <b>Retries +{formatNumber(repeated)}/s</b>
        {isReinforcing && <span>reinforcing loop</span>}
        {tryAfter > 0 && <span>mean backoff {formatRoundedDuration(tryAfter)}</span>}
        {budget > 0 && !hasGauge && (
          <span
            className="retry-budget"
            data-object="budget"
            style={{ backgroundSize: `${budgetUsed * 100}% 4px, 100% 4px` }}
          >
            {formatQuantity(budget, 'share')} budget{budgetUsed >= SPENT && ' spent'}
          </span>
        )}
        {hasGauge && (
          <div data-object="budget">
            <Gauge param="budget" label="Budget" zero="none" />
          </div>
        )}
      </div>
    </div>
  )
}
