import { formatNumber } from '../../../base/units.ts'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Grip } from '../../../view/touch/Grip.tsx'
import type { LimiterRow } from './data.ts'
import { formatLevel } from './level.ts'

/** The level of a limiter, or of the tier that counts `by` user, address or everyone. */
export type LimiterLevel = Pick<LimiterRow, 'level' | 'levelLabel' | 'name' | 'top'> & { readonly by?: string }

/** On a longer scale, tokens are too thin to draw one by one. */
const MAX_COUNTABLE = 30
/** A setting with a wider range would leave the bucket too small to see, so it gets a separate gauge. */
const MAX_DRAGGED = 500

interface BucketsProps {
  readonly buckets: readonly LimiterLevel[]
  /** The setting for the capacity of the first bucket. */
  readonly param: string
}

/** Token buckets on one scale, each as high as its capacity. The rim of the first is a handle. */
export function Buckets({ buckets, param }: BucketsProps) {
  const stops = usePictureControls().number(param)?.stops
  const most = stops?.valueAt(stops.last) ?? 0
  const hasGrip = most <= MAX_DRAGGED
  const scale = Math.max(hasGrip ? most : 0, ...buckets.map(({ top }) => top))
  return (
    <>
      <div className="limiter-buckets">
        {buckets.map(({ by, level, name, top }, index) => (
          <div key={name} data-object={by === undefined ? 'tokens' : `${by}-bucket`}>
            <div>
              <div
                className="limiter-bucket"
                data-countable={scale <= MAX_COUNTABLE}
                style={{ height: `${(100 * top) / scale}%`, maskSize: `100% ${100 / top}%` }}
              >
                <i style={{ backgroundSize: `100% ${(100 * Math.max(0, level)) / top}%` }} />
              </div>
              {index === 0 && hasGrip && (
                <Grip param={param} label="Rim of the bucket" place={(tokens) => tokens / scale} vertical />
              )}
            </div>
            <b>{by === undefined ? 'Tokens' : name}</b>{' '}
            <span>
              {formatLevel(level)} of {formatNumber(top)}
            </span>
          </div>
        ))}
      </div>
      {!hasGrip && <Gauge param={param} label="Holds" />}
    </>
  )
}
