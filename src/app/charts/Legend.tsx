import { formatTimestamp, type Millis } from '../../base/units.ts'
import type { Chart, Series } from '../../contract/chart.ts'
import { memoByValue } from '../../view/memo-by-value.ts'
import { type ChartRowLayout, legendEntryWidth } from './column-layout.ts'
import { LegendSwatch } from './LegendMark.tsx'
import type { SeriesStyle } from './series-style.ts'

/** A series with its formatted value at the cursor. */
export interface LegendEntry {
  readonly series: Series
  readonly style: SeriesStyle
  readonly value: string
}

interface LegendProps {
  readonly chart: Chart
  readonly names: ChartRowLayout['names']
  readonly entries: readonly LegendEntry[]
  /** The series of another run. */
  readonly other: LegendEntry | undefined
  /** The time that the values describe. Undefined during playback. */
  readonly time: Millis | undefined
  readonly hidden: ReadonlySet<string>
}

/** A unit is set off from the title, unless the title names it or it continues the title, as "per second" does. */
function formatUnit({ title, unit }: Chart): string {
  if (unit === '' || title.toLowerCase().split(' ').includes(unit)) return ''
  if (unit === '/s') return 'per second'
  return /^(per|in|of) |\(/.test(unit) ? unit : `(${unit})`
}

/** A chart's title, unit and series values. */
export const Legend = memoByValue(function Legend({ chart, names, entries, other, time, hidden }: LegendProps) {
  const only = names === 'title' ? entries[0] : undefined
  return (
    <>
      <div className="chart-heading">
        <p className="chart-title" title={`${chart.title} ${chart.unit}`}>
          {chart.title} <span>{formatUnit(chart)}</span>
        </p>
        {only && (
          <p className="chart-series">
            <Entry kind={chart.kind} {...only} />
          </p>
        )}
        {time !== undefined && <span className="chart-time">{formatTimestamp(time)}</span>}
      </div>
      {names === 'legend' && (
        <div className="chart-legend">
          {entries.map(({ series, style, value }) => (
            <p
              key={series.probe}
              className="chart-series"
              style={{ width: legendEntryWidth(series) }}
              data-off={hidden.has(series.probe) || undefined}
              title={series.theory === undefined ? series.label : `${series.label}, ${series.theory}`}
            >
              <Entry kind={chart.kind} series={series} style={style} value={value} />
            </p>
          ))}
          {other && (
            <p className="chart-series" style={{ width: legendEntryWidth(other.series) }}>
              <Entry kind="lines" {...other} />
            </p>
          )}
        </div>
      )}
    </>
  )
})

function Entry({ kind, series, style, value }: LegendEntry & Pick<Chart, 'kind'>) {
  return (
    <>
      <LegendSwatch kind={kind} series={series} seriesStyle={style} />
      <span className="chart-series-label">{`${series.label}:`}</span>
      <span className="chart-value" translate="no">
        {value}
      </span>
    </>
  )
}
