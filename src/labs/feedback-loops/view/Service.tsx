import { formatNumber, formatRoundedDuration } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { Column } from '../../../view/system/Column.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { NOMINAL_CAPACITY } from '../model/index.ts'
import type { LoopViewData } from './data.ts'

/** The least rate that fills the column. It has room for a retry storm, so that paired runs share a scale. */
const FULL_RATE = 1.5 * NOMINAL_CAPACITY

function describeStatus({ expired, now, queued, resumeAt }: LoopViewData, errors: number): readonly [Tone, string] {
  if (now < resumeAt) return ['failed', 'paused']
  if (expired > 0) return ['failed', 'overloaded']
  if (errors > 0) return ['caution', 'errors']
  return queued > NOMINAL_CAPACITY / 2 ? ['caution', 'behind'] : ['fine', 'up']
}

function describeCause({ capacity, now, resumeAt }: LoopViewData): string | undefined {
  if (capacity < 0.95 * NOMINAL_CAPACITY) return 'the queue cuts capacity'
  if (capacity > 1.05 * NOMINAL_CAPACITY) return 'the queue adds capacity'
  return resumeAt >= 0 && now > resumeAt ? `pause ended ${formatRoundedDuration(now - resumeAt)} ago` : undefined
}

/** The service, with the attempts that it receives stacked against its capacity. */
export function Service({ errors, system }: { readonly errors: number; readonly system: LoopViewData }) {
  const { held, now, repeated, resumeAt, users } = system
  const capacity = now < resumeAt ? 0 : system.capacity
  const attempts = users - held + repeated
  return (
    <ServiceBox title="Service" state={describeStatus(system, errors)} note={describeCause(system)} object="service">
      <span className="loops-capacity" data-object="capacity">
        Capacity {formatNumber(Math.round(capacity))}/s
      </span>
      <Column
        parts={[
          ['plain', users - held, 'new requests'],
          ['caution', repeated, 'retries'],
          ['idle', capacity - attempts, 'spare'],
        ]}
        scale={Math.max(FULL_RATE, attempts, capacity)}
        limit={capacity}
        object="spare"
      />
      <Press object="service" name="Service" act="pause" label="Freeze" />
    </ServiceBox>
  )
}
