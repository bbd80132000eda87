import { formatCount, formatNumber } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../view/system/Boxes.tsx'
import { Crowd } from '../../view/system/Crowd.tsx'
import { Lane } from '../../view/system/Lane.tsx'
import { RequestSign } from '../../view/system/LaneMarkers.tsx'
import { computeStreamPhase, type LaneTraffic, mixMarkers } from '../../view/system/lane-animation.ts'
import { useReducedMotion } from '../../view/system/use-reduced-motion.ts'
import { usePictureControls } from '../../view/touch/controls.ts'
import { Gauge } from '../../view/touch/Gauge.tsx'
import { Backend, describeBackend } from './view/Backend.tsx'
import { BreakerBox, breakerStates } from './view/BreakerBox.tsx'
import type { SystemViewData } from './view/data.ts'
import './view/view.css'

/** Markers that represent the users' own call rate, which leaves room on a lane for twice as many retries. */
const MARKERS_AT_USER_RATE = 4

/** The number of waiting callers that fills the Users box. */
const FULL_CROWD = 200

type Responses = readonly (LaneTraffic & { readonly label: string })[]

/** Draws the users, the breaker unless it is disabled, and the backend with its queue. */
export default function View({ compact = false, data, speed }: LabViewProps) {
  const system = data as SystemViewData
  const { callers, expired, now, queued, rate, state, traffic, waits } = system
  const phase = computeStreamPhase(now, speed, useReducedMotion())
  const mix = (kinds: readonly LaneTraffic[]) => mixMarkers(kinds, Math.max(1, rate / MARKERS_AT_USER_RATE), phase)
  const attempts = traffic.sent + traffic.fallback + traffic.rejected
  const retryShare = attempts > 0 ? Math.min(1, traffic.retried / attempts) : 0
  const calls = (total: number) => mix([{ rate: total * (1 - retryShare) }, { rate: total * retryShare, retry: true }])
  const fromBackend: Responses = [
    { rate: traffic.succeeded, tone: 'fine', label: 'success' },
    { rate: traffic.timedOut, tone: 'failed', label: 'timed out' },
    { rate: traffic.failed, tone: 'failed', label: 'failed' },
  ]
  const toUsers: Responses = [
    ...fromBackend,
    { rate: traffic.fallback, tone: 'caution', label: 'fallback' },
    { rate: traffic.rejected, tone: 'refused', label: 'rejected' },
  ]
  const commonest = toUsers.reduce((most, next) => (next.rate > most.rate ? next : most))
  const isRateOnGauge = usePictureControls().number('arrivalRate')?.value === rate
  const hasBreaker = state !== 'disabled'
  const summary =
    `Users make ${formatCount(rate, 'calls')} per second. ` +
    (hasBreaker ? `The breaker is ${breakerStates[state][0]}: ${waits}. ` : 'There is no breaker. ') +
    `The backend is ${describeBackend(system)[1]}, with ${formatCount(queued, 'calls')} queued ` +
    `and ${formatNumber(expired)} expired.`
  return (
    <SystemLayout className={hasBreaker ? 'breaker' : 'breaker breaker-absent'} summary={summary} dense>
      <ServiceBox title="Users" note={`${formatNumber(callers)} waiting`} object="users">
        <Gauge param="arrivalRate" label="Load" />
        {!isRateOnGauge && (
          <span>
            <RequestSign /> {formatNumber(rate)} calls/s
          </span>
        )}
        {traffic.retried > 0 && (
          <span>
            <RequestSign retry /> {formatNumber(Math.round(traffic.retried))} retries/s
          </span>
        )}
        <Crowd count={callers} capacity={FULL_CROWD} tone={traffic.timedOut > 0 ? 'failed' : undefined} />
      </ServiceBox>
      <div className="breaker-lanes">
        <Lane markers={calls(attempts)} idle={attempts === 0} object="calls">
          {retryShare >= 0.1 ? `${Math.round(retryShare * 100)}% retries` : 'calls'}
        </Lane>
        <Lane direction="back" markers={mix(toUsers)} idle={commonest.rate === 0} object="responses">
          {commonest.rate > 0 && <span data-tone={commonest.tone}>{commonest.label}</span>}
        </Lane>
      </div>
      {hasBreaker && (
        <>
          <BreakerBox compact={compact} system={system} />
          <div className="breaker-lanes">
            <Lane markers={calls(traffic.sent)} idle={traffic.sent === 0} />
            <Lane direction="back" markers={mix(fromBackend)} idle={fromBackend.every((kind) => kind.rate === 0)} />
          </div>
        </>
      )}
      <Backend system={system} />
    </SystemLayout>
  )
}
