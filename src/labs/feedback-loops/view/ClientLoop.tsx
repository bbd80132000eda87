import { Funnel, RotateCw } from 'lucide-react'
import { formatNumber, formatQuantity, formatRoundedDuration } from '../../../base/units.ts'
import { Node } from '../../../view/scene/Node.tsx'
import { Route } from '../../../view/scene/Route.tsx'
import type { PlaceMarkers } from '../../../view/scene/traffic.ts'
import type { Point } from '../../../view/system/LaneMarkers.tsx'
import { type FeedbackParams, isThrottled } from '../params.ts'
import type { LoopViewData } from './data.ts'

interface ClientLoopProps {
  readonly system: LoopViewData
  readonly settings: FeedbackParams
  readonly place: PlaceMarkers
  /** Where the loop leaves the responses at the height `back`, and joins the road. */
  readonly x: number
  readonly road: number
  readonly back: number
}

/** Above this fraction, the retry budget is described as spent. */
const SPENT = 0.95

function describeRetries(
  { budgetUsed, expired, repeated }: LoopViewData,
  { budget, tryAfter }: FeedbackParams,
): string {
  if (budget > 0) return budgetUsed >= SPENT ? 'budget spent' : `budget of ${formatQuantity(budget, 'share')}`
  if (tryAfter > 0) return `mean backoff ${formatRoundedDuration(tryAfter)}`
  return expired > 0 && repeated > 0 ? 'reinforcing loop' : ''
}

/** The link from failed attempts back to the load: retries add attempts, and throttling removes them. */
export function ClientLoop({ back, place, road, settings, system, x }: ClientLoopProps) {
  const { budgetUsed, expired, held, repeated } = system
  const middle = (road + back) / 2
  const arc = Array.from({ length: 17 }, (_, step): Point => {
    const angle = (Math.PI * step) / 16
    return [x + 20 - 36 * Math.sin(angle), middle + (back - middle) * Math.cos(angle)]
  })
  const node = {
    at: arc[8]!,
    size: Math.min(40, (back - road) * 0.4),
    kind: 'peer',
    label: 'right',
    object: 'loop budget',
  } as const
  if (isThrottled(settings)) {
    const tone = held > 0 ? 'fine' : undefined
    return (
      <>
        <Route look="wire" points={arc} markers={[]} tone={tone} />
        <Node
          {...node}
          name="Throttle"
          tone={tone}
          note={
            <>
              −{formatNumber(held)}/s
              <br />
              {held > 0 && 'balancing loop'}
            </>
          }
        >
          <Funnel size={18} />
        </Node>
      </>
    )
  }
  // Retries of random errors do not cause further failures, so only timeouts close the loop.
  const tone = repeated === 0 ? undefined : expired > 0 ? 'failed' : 'caution'
  return (
    <>
      <Route look="wire" points={arc} markers={place([0, 0], { rate: repeated, retry: true })} tone={tone} />
      <Node
        {...node}
        name="Retries"
        tone={tone}
        ring={settings.budget > 0 ? { fraction: 1 - budgetUsed } : undefined}
        note={
          <>
            +{formatNumber(repeated)}/s
            <br />
            {describeRetries(system, settings)}
          </>
        }
      >
        <RotateCw size={18} />
      </Node>
    </>
  )
}
