import { useMemo, useRef } from 'react'
import type { Chart } from '../../../../contract/chart.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { useSize, useWidth } from '../../../../view/use-width.ts'
import type { ChartsProps } from '../../../charts/chart-props.ts'
import { layoutChartColumn, listVisibleCharts } from '../../../charts/column-layout.ts'
import { useSelectedScope } from '../../../state/page/scope.ts'
import { setTimeCursor } from '../../../state/run/inspection.ts'
import { seek, zoomTo } from '../../../state/run/playback.ts'
import { useTimelineMarkers } from '../../../state/run/timeline-markers.ts'
import { useWatchedScope } from '../../../state/run/watched-scopes.ts'
import { useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { afterFirstPicture } from '../../../ui/first-picture.ts'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { useComparedRun, useReferenceStateHistory } from './use-compared-run.ts'

const Charts = lazyComponent('The charts', () => afterFirstPicture(() => import('../../../charts/Charts.tsx')), {
  fallback: <div className="diagram-wait" />,
})

interface ChartAreaProps {
  readonly lab: AnyLab
  /** Keys of the charts to show. Defaults to those of a system's selected part, or else to all without a scope. */
  readonly only?: readonly string[] | undefined
}

/** A column of charts. Its height is reserved before the chart code loads. */
export function ChartArea({ lab, only }: ChartAreaProps) {
  const area = useRef<HTMLElement>(null)
  const width = useWidth(area)
  const hasReference = useReferenceStateHistory() !== undefined
  const scope = useSelectedScope()
  // Selected as a string, so that the column is laid out again only when the set of charts changes.
  const keys = useDisplayedRun(({ frame }) =>
    listVisibleCharts(lab, frame?.params, only)
      .filter((chart) => only !== undefined || chart.scope === scope || (scope === 'traffic' && !chart.scope))
      .map(({ key }) => key)
      .join(),
  )
  const shown = useMemo(() => keys.split(','), [keys])
  const charts = shown.flatMap((name) => (lab.charts as readonly Chart[]).filter(({ key }) => key === name))
  const { total } = layoutChartColumn(lab, charts, { width, hasReference })
  return (
    <section ref={area} className="chart-area" aria-label="Charts" style={{ minHeight: total }}>
      {width > 0 && <LiveCharts lab={lab} only={shown} width={width} />}
    </section>
  )
}

interface FittedChartsProps extends Pick<LiveChartsProps, 'lab' | 'flags'> {
  readonly charts: readonly Chart[]
}

/** Charts that share the height of their parent. */
export function FittedCharts({ charts, ...rest }: FittedChartsProps) {
  const area = useRef<HTMLElement>(null)
  const [width, height] = useSize(area)
  const keys = charts.map(({ key }) => key).join()
  const only = useMemo(() => keys.split(','), [keys])
  const gauges = useDisplayedRun(({ frame }) => frame?.readings.levels)
  return (
    <section ref={area} className="chart-area chart-fitted" aria-label={charts.length > 1 ? 'Charts' : 'Main chart'}>
      {width > 0 && <LiveCharts {...rest} only={only} width={width} height={height} gauges={gauges} />}
    </section>
  )
}

interface LiveChartsProps
  extends ChartAreaProps,
    Partial<Pick<ChartsProps, 'beside' | 'detail' | 'flags' | 'gauges' | 'keepsZeros' | 'playing' | 'selectedBy'>> {
  readonly width: number
  readonly height?: number
}

/** Charts of the displayed run. The optional props replace that run's own data. */
export function LiveCharts({ lab, ...rest }: LiveChartsProps) {
  const frame = useDisplayedRun((state) => state.frame)
  const detail = useDisplayedRun((state) => state.detail)
  const beside = useComparedRun()
  const reference = useReferenceStateHistory()
  const goals = useDisplayedRun((state) => state.study.goals)
  const flags = useTimelineMarkers()
  const view = useDisplayedRun((state) => state.view)
  const zoomed = useDisplayedRun((state) => state.zoomed)
  const followed = useDisplayedRun((state) => state.followed)
  const cursor = useDisplayedRun((state) => state.cursor)
  const playing = useDisplayedRun((state) => state.playing)
  useWatchedScope(...lab.charts.filter(({ key }) => rest.only?.includes(key) ?? true).map(({ scope }) => scope))
  // Charts are slow to mount, so wait until the simulation has visibly started.
  if (!frame || ((rest.playing ?? playing) && frame.position.event === 0)) return null
  return (
    <Charts
      lab={lab}
      params={frame.params}
      scenario={frame.scenario}
      detail={detail}
      beside={beside}
      reference={reference}
      goals={goals}
      flags={flags}
      position={frame.position.time}
      end={frame.end.time}
      view={view}
      zoomed={zoomed}
      cursor={cursor}
      followed={followed}
      playing={playing}
      {...rest}
      onCursor={setTimeCursor}
      onSeek={seek}
      onView={zoomTo}
    />
  )
}
