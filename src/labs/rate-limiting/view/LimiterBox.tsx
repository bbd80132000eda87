import { formatNumber, formatQuantity } from '../../../base/units.ts'
import { MechanismBox } from '../../../view/system/Boxes.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Buckets, type LimiterLevel } from './Buckets.tsx'
import type { LimiterSystemData } from './data.ts'
import { formatLevel } from './level.ts'

/** Above this capacity, each slot of a gauge represents several tokens or calls. */
const MAX_SLOTS = 10
/** The same for a gauge that has the box to itself and can use several rows. */
const MAX_SLOTS_ALONE = 30

/** Whether the charted limiter has just rejected a call, or would reject one now. */
const isAtLimit = ({ rows, senders }: LimiterSystemData): boolean =>
  rows[0]!.wait > 0 || senders.some(({ rejectedRate }) => rejectedRate > 0)

/** Names the charted limiter and its status, if it reports one. */
export function describeLimiter(system: LimiterSystemData): string {
  const { name, wait } = system.rows[0]!
  return Number.isNaN(wait) ? name : `${name}: ${isAtLimit(system) ? 'at its limit' : 'allowing'}`
}

interface LimiterBoxProps {
  readonly system: LimiterSystemData
  /** Omits the other limiters and the per-IP tier. */
  readonly compact: boolean
}

/** The charted limiter with a gauge for each of its tiers, or else for itself and the limiters that it is compared with. */
export function LimiterBox({ compact, system }: LimiterBoxProps) {
  const { hasBuckets, limits, refill, rows } = system
  const isRefillOffered = usePictureControls().number('refill') !== undefined
  const charted = rows[0]!
  const tiers = limits.filter(({ by }) => !compact || by !== 'address')
  const gauges: readonly LimiterLevel[] = tiers.length > 0 ? tiers : compact ? [charted] : rows
  return (
    <MechanismBox
      title={describeLimiter(system)}
      tone={isAtLimit(system) ? 'caution' : 'fine'}
      note={
        gauges.length === 1 && refill > 0 && !(compact && isRefillOffered)
          ? `refills at ${formatQuantity(refill, '/s')}`
          : ''
      }
      object="limiter"
    >
      {compact && refill > 0 && <Gauge param="refill" label="Refills at" />}
      {compact && hasBuckets ? (
        <Buckets buckets={gauges} param={tiers.length > 0 ? 'userBurst' : 'capacity'} />
      ) : (
        <ul className="limiter-levels" data-count={gauges.length}>
          {[...gauges.entries()].map(([position, gauge]) => (
            <Level key={position} gauge={gauge} isNamed={gauges.length > 1} />
          ))}
        </ul>
      )}
    </MechanismBox>
  )
}

function Level({ gauge, isNamed }: { readonly gauge: LimiterLevel; readonly isNamed: boolean }) {
  const { by, level, levelLabel, name, top } = gauge
  const slots = Number.isNaN(level)
    ? 0
    : !isNamed && top <= MAX_SLOTS_ALONE
      ? Math.ceil(top)
      : Math.min(MAX_SLOTS, Math.ceil(top))
  const fill = (slot: number): string => `${Math.max(0, Math.min(1, (level / top) * slots - slot)) * 100}%`
  return (
    <li data-object={by === undefined ? 'tokens' : `${by}-bucket`}>
      <span>
        {isNamed && <b>{name.includes(':') ? `${name}, ` : `${name}: `}</b>}
        {slots > 0 && `${formatLevel(level)} of ${formatNumber(top)}`}
        {slots > 0 && <span> {levelLabel}</span>}
        {levelLabel === '' && 'decides every call'}
      </span>
      <span className="limiter-slots" data-wraps={slots > MAX_SLOTS} aria-hidden>
        {Array.from({ length: slots }, (_, slot) => slot).map((slot) => (
          <i key={slot} style={{ backgroundSize: `${fill(slot)} 100%` }} />
        ))}
      </span>
    </li>
  )
}
