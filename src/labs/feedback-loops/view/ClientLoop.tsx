import { formatNumber, formatQuantity, formatRoundedDuration } from '../../../base/units.ts'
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
  if (late === 'less')
    return (
      <div className="client-loop" data-tone={held > 0 ? 'fine' : 'idle'} data-object="loop">
        <p>
          <b>Throttle −{formatNumber(held)}/s</b>
          {held > 0 && <span>balancing loop</span>}
        </p>
      </div>
    )
  // Retries of random errors do not cause further failures, so only timeouts close the loop.
  const isReinforcing = expired > 0 && repeated > 0
  return (
    <div className="client-loop" data-tone={isReinforcing ? 'failed' : 'idle'} data-object="loop">
      <p>
        <b>Retries +{formatNumber(repeated)}/s</b>
        {isReinforcing && <span>reinforcing loop</span>}
        {tryAfter > 0 && <span>mean backoff {formatRoundedDuration(tryAfter)}</span>}
        {budget > 0 && (
          <span
            className="retry-budget"
            data-object="budget"
            style={{ backgroundSize: `${budgetUsed * 100}% 4px, 100% 4px` }}
          >
            {formatQuantity(budget, 'share')} budget{budgetUsed >= SPENT && ' spent'}
          </span>
        )}
      </p>
    </div>
  )
}
