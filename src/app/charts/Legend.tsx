import { type KeyboardEvent, memo, useState } from 'react'
import { formatTimestamp, type Millis } from '../../base/units.ts'
import type { Chart } from '../../contract/chart.ts'
import { legendEntryWidth } from './column-layout.ts'
import { LegendSwatch } from './LegendMark.tsx'
import { type SeriesStyle, seriesStyles } from './series-style.ts'

interface LegendProps {
  readonly chart: Chart
  /** The formatted value of each series at the cursor. */
  readonly values: readonly string[]
  /** The time that the values describe. Undefined during playback. */
  readonly time: Millis | undefined
  readonly hidden: ReadonlySet<string>
  readonly onToggle: (chart: string, probe: string) => void
}

/** A unit is set off from the title, unless the title names it or it continues the title, as "per second" does. */
function formatUnit({ title, unit }: Chart): string {
  if (unit === '' || title.toLowerCase().split(' ').includes(unit)) return ''
  if (unit === '/s') return 'per second'
  return /^(per|in|of) |\(/.test(unit) ? unit : `(${unit})`
}

/** A chart's title, unit and series values. Clicking a series hides or shows it. */
export const Legend = memo(function Legend(props: LegendProps) {
  const { chart, time } = props
  return (
    <>
      <div className="chart-heading">
        <p className="chart-title" title={`${chart.title} ${chart.unit}`}>
          {chart.title} <span>{formatUnit(chart)}</span>
        </p>
        {time !== undefined && <span className="chart-time">{formatTimestamp(time)}</span>}
      </div>
      <Toggles {...props} />
    </>
  )
})

/** The legend's show/hide buttons. They share one tab stop, and arrow keys move between them. */
function Toggles({ chart, values, hidden, onToggle }: LegendProps) {
  const [reached, setReached] = useState(0)
  const move = (event: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key] ?? 0
    if (by === 0) return
    event.preventDefault()
    event.stopPropagation()
    const next = (reached + by + chart.series.length) % chart.series.length
    setReached(next)
    event.currentTarget.querySelectorAll('button')[next]?.focus()
  }
  return (
    <div role="toolbar" className="chart-legend" aria-label={`${chart.title} series`} onKeyDown={move}>
      {chart.series.map(({ probe, label, theory }, i) => (
        <button
          key={probe}
          type="button"
          className="chart-series"
          style={{ width: legendEntryWidth({ probe, label }) }}
          tabIndex={i === reached ? 0 : -1}
          aria-pressed={!hidden.has(probe)}
          data-off={hidden.has(probe) || undefined}
          title={theory === undefined ? label : `${label}, ${theory}`}
          onFocus={() => setReached(i)}
          onClick={() => onToggle(chart.key, probe)}
        >
          <Line chart={chart} i={i} value={hidden.has(probe) ? 'off' : (values[i] ?? '')} />
        </button>
      ))}
    </div>
  )
}

function Line({ chart, i, value }: { readonly chart: Chart; readonly i: number; readonly value: string }) {
  const series = chart.series[i]
  const seriesStyle = seriesStyles(chart)[i]
  if (!series || !seriesStyle) return null
  return (
    <>
      <LegendSwatch chart={chart} series={series} seriesStyle={seriesStyle as SeriesStyle} />
      <span className="chart-series-label">{value ? `${series.label}:` : series.label}</span>
      <span className="chart-value">{value === '–' ? 'n/a' : value}</span>
    </>
  )
}
