import type { ReactNode } from 'react'
import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeStreamPhase, mixMarkers } from '../../../view/system/lane-animation.ts'
import { Pile } from '../../../view/system/Pile.tsx'
import { growCapacity } from '../../../view/system/pile-cells.ts'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import type { LimiterSystemData } from './data.ts'
import { describeLimiter, LimiterBox } from './LimiterBox.tsx'
import type { Sender } from './traffic.ts'
import './system.css'

/** Calls per second that one marker represents. */
const RATE_PER_MARKER = 4
/** The number of calls that a pile has room for at first. */
const MIN_PILE = 25

/** Shows who sends calls, whose calls the charted limiter rejects, and the load that reaches the backend. */
export function LimiterSystem({ compact = false, compared, data, speed }: LabViewProps) {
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
          <SenderRow key={Number(sender.isFirst)} sender={sender} isAlone={senders.length === 1} phase={phase}>
            {compact && senders.length === 1 && (
              <>
                <Gauge param="background" label="Send" />
                <Gauge param="patternCalls" label="Send" />
              </>
            )}
          </SenderRow>
        ))}
      </div>
      {hasLimiter && (
        <>
          <LimiterBox system={system} compact={compact} />
          <Lane markers={mixMarkers([{ rate: allowedRate }], RATE_PER_MARKER, phase)} idle={allowedRate === 0} />
        </>
      )}
      <Backend
        system={system}
        allowed={allowed}
        otherPeak={(compared as LimiterSystemData | undefined)?.rows[0]?.peak ?? 0}
      />
    </SystemLayout>
  )
}

interface SenderRowProps {
  readonly sender: Sender
  readonly isAlone: boolean
  readonly phase: number
  readonly children: ReactNode
}

/** A sender that loses calls although it stays under the rate limit is drawn as a victim. */
function SenderRow({ children, isAlone, phase, sender }: SenderRowProps) {
  const { allowed, allowedRate, isFirst, isUnderLimit, meanRate, rejected, rejectedRate } = sender
  const isVictim = isUnderLimit && rejected > 0
  const rate = `${formatNumber(Math.round(meanRate * 10) / 10)}/s`
  const title = isAlone ? 'Clients' : isFirst ? 'User 1' : 'Others'
  const object = isAlone ? 'clients' : isFirst ? 'noisy-user' : 'other-users'
  const rejections = mixMarkers([{ rate: rejectedRate, tone: 'refused' }], RATE_PER_MARKER, phase)
  return (
    <div data-victim={isVictim || undefined}>
      <ServiceBox title={title} object={object}>
        {children}
        <span>
          {isAlone
            ? formatCount(allowed + rejected, 'calls')
            : isFirst
              ? `${formatNumber(Math.round(allowedRate + rejectedRate))}/s`
              : `${rate} each`}
          {isAlone && isVictim && `, on average ${rate}: under the rate limit`}
        </span>
        <Pile
          groups={[
            ['fine', allowed],
            ['failed', rejected],
          ]}
          capacity={growCapacity(MIN_PILE, allowed + rejected)}
        />
        <div className="limiter-outcomes">
          <span data-tone="fine">
            <ToneShape tone="fine" /> {formatNumber(allowed)} allowed
          </span>
          <b data-tone="refused" data-object={isFirst ? 'rejected' : 'others-rejected'}>
            {rejected > 0 && (
              <>
                <ToneShape tone="refused" /> {formatNumber(rejected)} rejected
              </>
            )}
          </b>
        </div>
        {isFirst && <Press name={title} act="burst" label="Flood" quiet={!isAlone} />}
      </ServiceBox>
      <div className="limiter-ways">
        <Lane markers={mixMarkers([{ rate: allowedRate + rejectedRate }], RATE_PER_MARKER, phase)} />
        {rejected > 0 && <Lane direction="back" markers={rejections} idle={rejectedRate === 0} />}
      </div>
    </div>
  )
}

interface BackendProps {
  readonly system: LimiterSystemData
  readonly allowed: number
  /** The peak of the compared run, which is drawn on the same scale. */
  readonly otherPeak: number
}

/** Draws the busiest window's calls against the backend's capacity or, if that is unknown, the limiter's own limit. */
function Backend({ allowed, otherPeak, system }: BackendProps) {
  const { capacity, now, rows, senders, window } = system
  const { bound, peak, peakAt } = rows[0]!
  const isKnown = capacity > 0
  const most = isKnown ? capacity : bound
  if (senders.length > 1 || most === Infinity)
    return (
      <ServiceBox title="Backend" note={`${formatCount(allowed, 'calls')} received`} object="backend">
        <Pile groups={[['fine', allowed]]} capacity={growCapacity(MIN_PILE, allowed)} />
      </ServiceBox>
    )
  const excess = Math.max(0, peak - most)
  const isOver = excess > 0 && now - peakAt < window
  return (
    <ServiceBox
      title="Backend"
      state={isOver ? ['failed', isKnown ? 'overloaded' : 'over limit'] : undefined}
      note={
        <>
          <i className="limiter-limit" /> {isKnown ? 'can handle' : 'limit'}{' '}
          <span>
            {formatNumber(most)} in {formatDuration(window)}
          </span>
        </>
      }
      object="backend"
    >
      <b>
        Peak: {formatNumber(peak)} in {formatDuration(window)}
      </b>
      <Pile
        groups={[
          ['fine', peak - excess],
          ['free', Math.max(0, most - peak)],
          ['failed', excess],
        ]}
        capacity={growCapacity(1.25 * most, peak, otherPeak)}
        limit={most}
        object="load"
      />
    </ServiceBox>
  )
}
