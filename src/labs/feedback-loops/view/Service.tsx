import { formatNumber, formatRoundedDuration } from '../../../base/units.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { Column } from '../../../view/system/Column.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { NOMINAL_CAPACITY } from '../model/index.ts'
import type { LoopViewData } from './data.ts'

/** The rate that fills the column. It is fixed, so that the capacity's line moves only if the capacity does. */
const FULL_RATE = 2 * NOMINAL_CAPACITY

/** Never empty, because a note that came and went would move the capacity's line. */
function describeCause(system: LoopViewData, spare: number): string {
  const { capacity, failedAttempts, now, resumeAt, status, timeouts } = system
  if (capacity < 0.95 * NOMINAL_CAPACITY) return 'the queue cuts capacity'
  if (capacity > 1.05 * NOMINAL_CAPACITY) return 'the queue adds capacity'
  if (status[0] === 'idle') return 'clients throttle'
  // A service that is not steady despite spare capacity needs a reason.
  if (spare > 0 && status[0] !== 'fine')
    return failedAttempts - timeouts > system.answered ? 'returns errors' : 'is recovering'
  return resumeAt >= 0 && now > resumeAt ? `resumed ${formatRoundedDuration(now - resumeAt)} ago` : '\u00a0'
}

/** The service, with the attempts that it receives stacked against its capacity. Those above it are the excess. */
export function Service({ system }: { readonly system: LoopViewData }) {
  const { held, now, repeated, resumeAt, status, users } = system
  const capacity = now < resumeAt ? 0 : system.capacity
  const attempts = users - held + repeated
  const admitted = Math.min(users - held, capacity)
  const scale = Math.max(FULL_RATE, capacity)
  return (
    <ServiceBox title="Service" state={status} note={describeCause(system, capacity - attempts)} object="service">
      <span className="loops-capacity" data-object="capacity">
        Capacity {formatNumber(Math.round(capacity))}/s
      </span>
      <Column
        parts={[
          ['plain', admitted, 'new requests'],
          ['caution', Math.min(repeated, capacity - admitted), 'retries'],
          ['failed', Math.min(attempts, scale) - capacity, 'excess load'],
          ['idle', capacity - attempts, 'spare'],
        ]}
        scale={scale}
        limit={capacity}
        object="spare"
      />
      <Press object="service" name="Service" act="pause" label="Pause service" />
    </ServiceBox>
  )
}
