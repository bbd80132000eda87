import { formatCount, formatPercent, formatQuantity } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import type { RequestPathData } from './data.ts'

export const perSecond = (rate: number): string => formatQuantity(Math.round(rate), '/s')

/** Share of slow responses from which users count as waiting. A healthy pool has a few. */
const NOTABLY_SLOW = 0.05

function describeUsers({ errorRate, slowRate }: RequestPathData['users']): readonly [Tone, string] | undefined {
  if (Number.isNaN(errorRate)) return undefined
  if (errorRate > 0)
    return [errorRate >= 0.05 ? 'failed' : 'caution', `${formatPercent(Math.max(0.01, errorRate))} fail`]
  return slowRate >= NOTABLY_SLOW ? ['caution', `${formatPercent(slowRate)} slow`] : ['fine', 'served']
}

interface ClientsProps {
  readonly traffic: RequestPathData
  /** Opens the trace of a recent request. Without it, there is no button. */
  readonly onTrace: (() => void) | undefined
}

/** Draws the ordinary users with the outcome of their legitimate requests, and any abusive client below them. */
export function Clients({ traffic: { users, flood, crashed }, onTrace }: ClientsProps) {
  // Beside the trace button there is no room for it.
  const hasGauge = usePictureControls().number('noisyRate') !== undefined && !onTrace
  const rejected =
    flood.rejected > flood.rate / 20 ? `${formatPercent(flood.rejected / flood.rate)} rejected` : 'admitted'
  return (
    <div className="gateway-clients">
      <ServiceBox title={formatCount(users.count, 'users')} state={describeUsers(users)} object="users">
        <span>{perSecond(users.rate)}</span>
        <DroppedWork count={users.failed} label="failed" />
        {users.failed === 0 && <DroppedWork count={users.slow} label="slow" tone="caution" />}
        {onTrace && (
          <button type="button" className="gateway-trace" onClick={onTrace}>
            Trace one
          </button>
        )}
      </ServiceBox>
      {flood.name !== undefined && (
        <div data-tone="caution" data-object="flood">
          <b>{flood.name}</b>{' '}
          {hasGauge ? <Gauge param="noisyRate" label="Sends" /> : <span>{perSecond(flood.rate)}</span>}{' '}
          <span>{rejected}</span>
        </div>
      )}
      {flood.name === undefined && crashed > 0 && (
        <div data-tone="failed">
          <b>Poison request</b> <span>crashed {formatCount(crashed, 'backends')}</span>
        </div>
      )}
    </div>
  )
}
