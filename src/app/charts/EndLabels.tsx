import { memo } from 'react'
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
  return entries.map((entry, i) => (
    <EndLabel key={entry.series.probe} {...entry} kind={chart.kind} left={width + 5} top={Math.round(tops[i] ?? 0)} />
  ))
}

interface EndLabelProps extends LegendEntry, Pick<Chart, 'kind'> {
  readonly left: number
  readonly top: number
}

const EndLabel = memo(function EndLabel({ kind, left, series, style, top, value }: EndLabelProps) {
  return (
    <p className="chart-end" style={{ left, top }}>
      <span>{series.label}</span>
      <LegendSwatch kind={kind} series={series} seriesStyle={style} />
      <span className="chart-value" translate="no">
        {value}
      </span>
    </p>
  )
})
