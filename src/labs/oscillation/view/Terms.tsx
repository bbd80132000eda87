import { formatNumber } from '../../../base/units.ts'
import type { RunPlotData } from './data.ts'

const names = { P: 'error now', I: 'past errors', D: 'trend' } as const

/** The smallest correction that fills a bar, in instances. It keeps noise from looking large. */
const MIN_SCALE = 2

function formatSigned(instances: number): string {
  const rounded = Math.round(instances * 10) / 10
  return rounded > 0 ? `+${formatNumber(rounded)}` : formatNumber(rounded || 0)
}

/** The latest correction as a bar for each of the controller's terms: right adds instances and left removes them. */
export function Terms({ terms }: Pick<RunPlotData, 'terms'>) {
  const scale = Math.max(MIN_SCALE, ...terms.map(([, instances]) => Math.abs(instances)))
  return (
    <div className="loop-terms" data-object="correction">
      <b>Last correction</b>
      {terms.map(([term, instances]) => (
        <p key={term} data-object={term}>
          <span>
            <b>{term}</b> <span>{names[term]}</span>
          </span>
          {formatSigned(instances)}
          <i
            style={{
              left: `${50 + (50 * Math.min(0, instances)) / scale}%`,
              width: `${(50 * Math.abs(instances)) / scale}%`,
            }}
          />
        </p>
      ))}
    </div>
  )
}
