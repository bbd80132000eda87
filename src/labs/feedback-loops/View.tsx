import { formatCount, formatNumber, formatQuantity, formatRoundedDuration } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../view/system/Boxes.tsx'
import { Crowd } from '../../view/system/Crowd.tsx'
import { Lane } from '../../view/system/Lane.tsx'
import { computeStreamPhase, mixMarkers } from '../../view/system/lane-animation.ts'
import { Queue } from '../../view/system/Queue.tsx'
import { useReducedMotion } from '../../view/system/use-reduced-motion.ts'
import { usePictureControls } from '../../view/touch/controls.ts'
import { Gauge } from '../../view/touch/Gauge.tsx'
import type { FeedbackParams } from './params.ts'
import { ClientLoop } from './view/ClientLoop.tsx'
import type { LoopViewData } from './view/data.ts'
import { Service } from './view/Service.tsx'
import './view/view.css'

/** Messages per second that one marker on a lane represents. */
const RATE_PER_MARKER = 40
/** The queue length that fills the box: three seconds of work at the nominal capacity. */
const LONG_QUEUE = 900
/** The number of failed requests that fills the Clients box. */
const FULL_CROWD = 4000

function describeResponses({ answered, expired }: LoopViewData, errors: number): string {
  if (expired > 0) return answered > 0 ? 'some time out' : 'all time out'
  if (answered === 0) return 'no responses'
  return errors > 0 ? `${formatQuantity(errors, 'share')} errors` : 'success'
}

/** Draws the clients, the queue and the service, with the loop that leads from failures back to the load. */
export default function View({ compact, data, params, speed }: LabViewProps) {
  const system = data as LoopViewData
  const settings = params as FeedbackParams
  const { answered, capacity, expired, failed, held, now, queued, repeated, users, work } = system
  const { errors, room } = settings
  const phase = computeStreamPhase(now, speed, useReducedMotion())
  const hasDemandGauge = usePictureControls().number('arrivalRate') !== undefined && compact
  const attempts = users - held + repeated
  const sent = [{ rate: users - held }, { rate: repeated, retry: true }]
  const failures = expired > 0 ? Math.max(1, attempts - answered) : attempts * errors
  const responses = mixMarkers(
    [
      { rate: answered, tone: 'fine' },
      { rate: failures, tone: 'failed' },
    ],
    RATE_PER_MARKER,
    phase,
  )
  const summary =
    `Clients send ${formatCount(attempts, 'attempts')} per second, including ${formatCount(repeated, 'retries')}. ` +
    `The service can handle ${formatNumber(Math.round(capacity))} and has ${formatNumber(queued)} queued, ` +
    `of which ${formatNumber(expired)} have expired.`
  return (
    <SystemLayout className="loops" summary={summary} dense>
      <ServiceBox title="Clients" note={`Goodput ${formatNumber(answered)}/s`} object="clients">
        {hasDemandGauge && <Gauge param="arrivalRate" label="Demand" />}
        {!hasDemandGauge && <span>Demand {formatNumber(users)}/s</span>}
        <Crowd count={failed} capacity={FULL_CROWD} tone="failed" />
        <b data-object="failed">{failed > 0 && `${formatNumber(failed)} failed`}</b>
      </ServiceBox>
      <Lane markers={mixMarkers(sent, RATE_PER_MARKER, phase)} idle={attempts === 0} object="attempts">
        {formatNumber(attempts)} attempts/s
      </Lane>
      <Lane direction="back" markers={responses} idle={responses.length === 0} object="responses">
        <span data-tone={failures > 0 ? 'failed' : answered > 0 ? 'fine' : 'idle'}>
          {describeResponses(system, errors)}
        </span>
      </Lane>
      {settings.late !== 'none' && <ClientLoop system={system} settings={settings} />}
      <Queue
        label={
          <>
            Queue: {formatRoundedDuration(work)}
            {expired > 0 && <span>{formatNumber(expired)} expired</span>}
          </>
        }
        groups={[
          ['expired', expired],
          ['waiting', queued - expired],
        ]}
        capacity={Math.min(room, LONG_QUEUE)}
        tone={expired > 0 || queued >= room ? 'failed' : undefined}
      />
      <Service system={system} />
    </SystemLayout>
  )
}
