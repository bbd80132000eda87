import type { Chart } from '../../contract/chart.ts'
import { END_LABEL_HEIGHT } from './column-layout.ts'
import type { LegendEntry } from './Legend.tsx'
import { LegendSwatch } from './LegendMark.tsx'
import { spreadApart } from './line-spacing.ts'
import type { ChartRowData } from './row-data.ts'

interface EndLabelsProps {
  readonly chart: Chart
  readonly entries: readonly LegendEntry[]
  readonly data: ChartRowData
  readonly width: number
  readonly height: number
}

/** Each line's name and value beside the plot, at the height at which the line ends. */
export function EndLabels({ chart, entries, data: { rows, range }, width, height }: EndLabelsProps) {
  const ends = entries.map(({ series: { probe } }) => {
    const value = rows.findLast((row) => typeof row[probe] === 'number')?.[probe] ?? 0
    return ((range.top - value) / (range.top - range.bottom)) * height - END_LABEL_HEIGHT / 2
  })
  const tops = spreadApart(ends, END_LABEL_HEIGHT, height - END_LABEL_HEIGHT)
  return entries.map(({ series, style, value }, i) => (
    <p key={series.probe} className="chart-end" style={{ left: width + 5, top: Math.round(tops[i] ?? 0) }}>
      <span>{series.label}</span>
      <LegendSwatch kind={chart.kind} series={series} seriesStyle={style} />
      <span className="chart-value" translate="no">
        {value}
      </span>
    </p>
  ))
}
