import { formatNumber, type Millis } from '../../base/units.ts'
import type { Tone } from '../../machine/part.ts'
import { ToneShape } from '../ToneShape.tsx'
import { Total, useShowsTotals } from '../Total.tsx'
import './pieces.css'

interface DroppedWorkProps {
  readonly count: number
  /** What happened to the work, shown after the count: "dropped", "rejected". */
  readonly label: string
  readonly tone?: Tone
  readonly object?: string
  /**
   * The time since the count of dropped work last grew. A comparison shows no count, so there an old heap of dropped
   * work fades, or it would look like ongoing harm.
   */
  readonly sinceLatest?: Millis
}

const MAX_SHAPES = 10
/** In a comparison, a heap of dropped work keeps its colour for this long after it has stopped growing. */
const LINGER: Millis = 10_000

/** Work that left the system unfinished: a heap that gains a shape each time the count doubles. Empty at zero. */
export function DroppedWork({ count, label, object = 'dropped', sinceLatest = 0, tone = 'failed' }: DroppedWorkProps) {
  const isPast = !useShowsTotals() && sinceLatest >= LINGER
  const thresholds = Array.from({ length: MAX_SHAPES }, (_, power) => 1 << power)
  const shapes = thresholds.filter((least) => count >= least)
  return (
    <div className="dropped-work" data-tone={tone} data-object={object} data-past={isPast || undefined}>
      {count > 0 && (
        <>
          <span aria-hidden>
            {shapes.map((least) => (
              <ToneShape key={least} tone={tone} />
            ))}
          </span>
          <b>
            <Total>{formatNumber(count)}</Total> {label}
          </b>
        </>
      )}
    </div>
  )
}
