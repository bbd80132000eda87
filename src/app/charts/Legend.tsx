import { type KeyboardEvent, useState } from 'react'
import { formatTimestamp, type Millis } from '../../base/units.ts'
import type { Chart, Series } from '../../contract/chart.ts'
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
  /** The series of another run, which cannot be hidden. */
  readonly other: LegendEntry | undefined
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

/** A chart's title, unit and series values. Clicking a series in a legend hides or shows it. */
export function Legend(props: LegendProps) {
  const { chart, names, entries, time } = props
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
      {names === 'legend' && <Toggles {...props} />}
    </>
  )
}

/** The legend's show/hide buttons. They share one tab stop, and arrow keys move between them. */
function Toggles({ chart, entries, other, hidden, onToggle }: LegendProps) {
  const [last, setReached] = useState(0)
  const reached = Math.min(last, entries.length - 1)
  const move = (event: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key] ?? 0
    if (by === 0) return
    event.preventDefault()
    event.stopPropagation()
    const next = (reached + by + entries.length) % entries.length
    setReached(next)
    event.currentTarget.querySelectorAll('button')[next]?.focus()
  }
  return (
    <div role="toolbar" className="chart-legend" aria-label={`${chart.title} series`} onKeyDown={move}>
      {entries.map(({ series, style, value }, i) => (
        <button
          key={series.probe}
          type="button"
          className="chart-series"
          style={{ width: legendEntryWidth(series) }}
          tabIndex={i === reached ? 0 : -1}
          aria-pressed={!hidden.has(series.probe)}
          data-off={hidden.has(series.probe) || undefined}
          title={series.theory === undefined ? series.label : `${series.label}, ${series.theory}`}
          onFocus={() => setReached(i)}
          onClick={() => onToggle(chart.key, series.probe)}
        >
          <Entry kind={chart.kind} series={series} style={style} value={value} />
        </button>
      ))}
      {other && (
        <p className="chart-series" style={{ width: legendEntryWidth(other.series) }}>
          <Entry kind="lines" {...other} />
        </p>
      )}
    </div>
  )
}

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
