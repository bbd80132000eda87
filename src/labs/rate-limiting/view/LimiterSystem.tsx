import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeStreamPhase, mixMarkers } from '../../../view/system/lane-animation.ts'
import { Queue } from '../../../view/system/Queue.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import type { LimiterSystemData } from './data.ts'
import { describeLimiter, LimiterBox } from './LimiterBox.tsx'
import type { Sender } from './traffic.ts'
import './system.css'

/** Calls per second that one marker represents. */
const RATE_PER_MARKER = 4

/** Shows who sends calls, whose calls the charted limiter rejects, and the load that reaches the backend. */
export function LimiterSystem({ compact = false, data, speed }: LabViewProps) {
  const system = data as LimiterSystemData
  const { isUnlimited, now, senders } = system
  const phase = computeStreamPhase(now, speed, useReducedMotion())
  const sum = (count: (sender: Sender) => number): number => senders.reduce((all, sender) => all + count(sender), 0)
  const allowed = sum((sender) => sender.allowed)
  const allowedRate = sum((sender) => sender.allowedRate)
  const hasLimiter = !(compact && isUnlimited)
  const counts = `${formatNumber(allowed)} allowed, ${formatNumber(sum((sender) => sender.rejected))} rejected`
  return (
    <SystemLayout
      className="limiter-system"
      summary={`${hasLimiter ? describeLimiter(system) : 'No limit'}. ${counts}.`}
      dense
    >
      <div className="limiter-senders" data-count={senders.length}>
        {senders.map((sender) => (
          <SenderRow key={Number(sender.isFirst)} sender={sender} isAlone={senders.length === 1} phase={phase} />
        ))}
      </div>
      {hasLimiter && (
        <>
          <LimiterBox system={system} compact={compact} />
          <Lane markers={mixMarkers([{ rate: allowedRate }], RATE_PER_MARKER, phase)} idle={allowedRate === 0} />
        </>
      )}
      <Backend system={system} allowed={allowed} />
    </SystemLayout>
  )
}

interface SenderRowProps {
  readonly sender: Sender
  readonly isAlone: boolean
  readonly phase: number
}

/** A sender that loses calls although it stays under the rate limit is drawn as a victim. */
function SenderRow({ isAlone, phase, sender }: SenderRowProps) {
  const { allowed, allowedRate, isFirst, isUnderLimit, meanRate, rejected, rejectedRate } = sender
  const isVictim = isUnderLimit && rejected > 0
  const rate = `${formatNumber(Math.round(meanRate * 10) / 10)}/s`
  const title = isAlone ? 'Clients' : isFirst ? 'User 1' : 'Others'
  const object = isAlone ? 'clients' : isFirst ? 'noisy-user' : 'other-users'
  const rejections = mixMarkers([{ rate: rejectedRate, tone: 'refused' }], RATE_PER_MARKER, phase)
  return (
    <div data-victim={isVictim || undefined}>
      <ServiceBox title={title} object={object}>
        <span>
          {isAlone
            ? formatCount(allowed + rejected, 'calls')
            : isFirst
              ? `${formatNumber(Math.round(allowedRate + rejectedRate))}/s`
              : `${rate} each`}
          {isAlone && isVictim && `, on average ${rate}: under the rate limit`}
        </span>
        <DroppedWork
          count={rejected}
          label="rejected"
          tone="refused"
          object={isFirst ? 'rejected' : 'others-rejected'}
        />
      </ServiceBox>
      <div className="limiter-ways">
        <Lane markers={mixMarkers([{ rate: allowedRate + rejectedRate }], RATE_PER_MARKER, phase)} />
        {rejected > 0 && <Lane direction="back" markers={rejections} idle={rejectedRate === 0} />}
      </div>
    </div>
  )
}

/** Draws the busiest window's calls against the backend's capacity or, if that is unknown, the limiter's own limit. */
function Backend({ allowed, system }: { readonly allowed: number; readonly system: LimiterSystemData }) {
  const { capacity, now, rows, senders, window } = system
  const { bound, peak, peakAt } = rows[0]!
  const isKnown = capacity > 0
  const most = isKnown ? capacity : bound
  if (senders.length > 1 || most === Infinity)
    return <ServiceBox title="Backend" note={`${formatCount(allowed, 'calls')} received`} object="backend" />
  const excess = Math.max(0, peak - most)
  const isOver = excess > 0 && now - peakAt < window
  return (
    <ServiceBox
      title="Backend"
      state={isOver ? ['failed', isKnown ? 'overloaded' : 'over limit'] : undefined}
      note={
        <>
          {isKnown ? 'can handle' : 'limit'}{' '}
          <span>
            {formatNumber(most)} in {formatDuration(window)}
          </span>
        </>
      }
      object="backend"
    >
      <Queue
        label={`Peak: ${formatNumber(peak)} in ${formatDuration(window)}`}
        groups={[
          ['waiting', peak - excess],
          ['expired', excess],
        ]}
        capacity={Math.max(most, peak)}
        tone={excess > 0 ? 'failed' : undefined}
        object="load"
      />
    </ServiceBox>
  )
}
