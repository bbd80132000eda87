import { parseGoals } from '../../scenario/sweep/trial.ts'
import { workbenchOf } from '../state/session/workbench.ts'
import { useHighlightedSettings } from '../ui/highlighted-settings.ts'
import './charts.css'
import { type RefObject, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { formatTimestamp, type Millis, nodeLetter } from '../../base/units.ts'
import type { Chart } from '../../contract/chart.ts'
import { isTabInactive } from '../../contract/display/layout.ts'
import type { Machine } from '../../machine/machine.ts'
import { useSameValue } from '../../view/memo-by-value.ts'
import { stateAt } from '../state/page/spans.ts'
import { ChartRow } from './ChartRow.tsx'
import { ChartTools } from './ChartTools.tsx'
import { Cursor } from './Cursor.tsx'
import type { ChartsProps, StateHistory } from './chart-props.ts'
import {
  type ChartColumnLayout,
  type ChartRowLayout,
  layoutChartColumn,
  listVisibleCharts,
  type RowLayout,
} from './column-layout.ts'
import { markHarm } from './harm.ts'
import { RedrawScheduler } from './redraw-scheduler.ts'
import { StateRow } from './StateRow.tsx'
import { type ShownSeries, selectSeries } from './shown-series.ts'
import { TimeRangeContext, TimeShift } from './TimeShift.tsx'
import {
  chartThresholds,
  goalThresholds,
  listSettingsPeriods,
  plottedGauges,
  type SettingsPeriod,
  type Threshold,
} from './thresholds.ts'
import { getMainStateMachine, stateLabel } from './tones.ts'
import { useChartPointer } from './use-pointer.ts'
import { useRedraw } from './use-redraw.ts'

const NONE: ReadonlySet<string> = new Set()
const NO_LEVELS: readonly number[] = []
const NO_MARKS: readonly Threshold[] = []

/** A lab's charts, stacked under the state strip. They share one time range and one cursor. */
export default function Charts(props: ChartsProps) {
  const { lab, params, detail, beside, cursor, playing, position, only, height } = props
  const hasReference = props.reference !== undefined
  const isMainInactive = lab.main !== undefined && isTabInactive(lab, lab.main, params)
  const figure = useRef<HTMLElement>(null)
  const charts = useMemo(() => listVisibleCharts(lab, params, only), [lab, params, only])
  const shown = useShownSeries(props, charts)
  const layout = useMemo(
    () => layoutChartColumn(lab, charts, { width: props.width, height, hasReference, isMainInactive, shown }),
    [lab, charts, props.width, height, hasReference, isMainInactive, shown],
  )
  const newest = useLatest({ samples: detail?.samples, beside: beside?.samples, view: props.view })
  const latest = useLatest(props)
  const gauges = useSameValue(charts.map((chart) => (cursor === undefined ? gaugesOf(chart, props.gauges) : undefined)))
  const width = Math.max(80, props.width - layout.left - layout.right)
  const marks = useMarks(props, params, charts, usePeriods(props))
  const marksBeside = useMarks(props, beside?.params ?? params, charts)
  const levels = useMemo(
    () => marks.map((own, i) => [...own, ...(marksBeside[i] ?? [])].flatMap(valuesOf)),
    [marks, marksBeside],
  )
  const [scheduler] = useState(() => new RedrawScheduler())
  const samples = useMemo(
    () => detail?.samples && [detail.samples, beside?.samples],
    [detail?.samples, beside?.samples],
  )
  useRedraw(scheduler, playing, samples)
  const [hidden, toggle] = useHidden()
  return (
    <figure ref={figure} className="charts" style={{ width: props.width, height: layout.total }} aria-label="Charts">
      <TimeRangeContext value={props.view}>
        <Strips {...props} layout={layout} plot={width} />
        {charts.map((chart, i) => (
          <ChartRow
            key={chart.key}
            lab={lab}
            chart={chart}
            shown={shown[i] as ShownSeries}
            row={layout.rows[i] as ChartRowLayout}
            left={layout.left}
            width={width}
            newest={newest}
            gauges={gauges[i]}
            marks={marks[i] ?? NO_MARKS}
            levels={levels[i] ?? NO_LEVELS}
            at={cursor ?? (playing ? undefined : position)}
            scheduler={scheduler}
            hidden={hidden[chart.key] ?? NONE}
          />
        ))}
      </TimeRangeContext>
      <Pointer {...props} layout={layout} plot={width} />
      <ChartTools
        lab={lab}
        zoomed={props.zoomed}
        onView={props.onView}
        latest={latest}
        charts={charts}
        figure={figure}
        scheduler={scheduler}
        hidden={hidden}
        onToggle={toggle}
      />
    </figure>
  )
}

/** The current value of each series that is a gauge. */
const gaugesOf = ({ series }: Chart, levels: ChartsProps['gauges']): readonly (number | undefined)[] =>
  series.map(({ probe }) => levels?.[probe])

/** Exposes the latest data through a ref, so that new data does not re-render the tools or the charts that are off screen. */
function useLatest<Value>(newest: Value): RefObject<Value> {
  const ref = useRef(newest)
  useLayoutEffect(() => {
    ref.current = newest
  })
  return ref
}

const valuesOf = ({ steps = [], value }: Threshold): readonly number[] => [
  value,
  ...steps.flatMap((step) => step.value ?? []),
]

/** The settings that applied in the time range, up to the furthest time played. */
function usePeriods({ end, lab, params, scenario, view }: ChartsProps): readonly SettingsPeriod[] | undefined {
  const played = scenario?.acts.findLastIndex(({ at }) => at <= end) ?? -1
  return useMemo(
    () => scenario && listSettingsPeriods(lab, { ...scenario, acts: scenario.acts.slice(0, played + 1) }, params, view),
    [lab, scenario, played, params, view],
  )
}

/** The threshold lines of each chart. The arrays keep their identity until their content changes. */
function useMarks(
  { lab, goals }: ChartsProps,
  params: ChartsProps['params'],
  charts: readonly Chart[],
  periods?: readonly SettingsPeriod[],
): readonly (readonly Threshold[])[] {
  const { names } = useHighlightedSettings()
  const marks = useMemo(
    () =>
      charts.map((chart) => [
        ...chartThresholds(chart, lab.params, params, periods, names),
        ...goalThresholds(lab, parseGoals(lab, goals), plottedGauges(lab, chart)),
      ]),
    [lab, goals, params, charts, periods, names],
  )
  return useSameValue(marks)
}

/** The series that each chart draws. They keep their identity until another series appears. */
function useShownSeries(
  { detail, beside, keepsZeros, params, selectedBy }: ChartsProps,
  charts: readonly Chart[],
): readonly ShownSeries[] {
  const [own = detail?.samples, other = beside?.samples] = selectedBy ?? []
  const shown = useMemo(
    () =>
      charts.map((chart) =>
        keepsZeros
          ? { own: chart.series }
          : selectSeries(chart, own, other, beside?.name, beside?.params && [params, beside.params]),
      ),
    [charts, own, other, beside?.name, beside?.params, keepsZeros, params],
  )
  return useSameValue(shown)
}

type Hidden = Readonly<Record<string, ReadonlySet<string>>>

/** Hidden series by chart key. */
function useHidden(): readonly [Hidden, (chart: string, probe: string) => void] {
  const [hidden, setHidden] = useState<Hidden>({})
  const toggle = useCallback((chart: string, probe: string) => {
    setHidden((before) => {
      const probes = new Set(before[chart])
      if (!probes.delete(probe)) probes.add(probe)
      return { ...before, [chart]: probes }
    })
  }, [])
  return [hidden, toggle]
}

interface ColumnProps extends ChartsProps {
  readonly layout: ChartColumnLayout
  readonly plot: number
}

/** Selects the history for the state strip: that of the selected node, or else that of the main state machine. */
function stripOf({ lab, detail, end, followed = -1, reference }: ChartsProps): StateHistory {
  const spans = detail?.nodeSpans?.[followed]
  if (!spans || !lab.perNode)
    return {
      title: reference ? 'Yours' : workbenchOf(lab).stripTitle,
      machine: getMainStateMachine(lab),
      spans: detail?.spans ?? [],
      harms: detail?.harms,
      end,
    }
  return {
    title: `Node ${nodeLetter(followed)}`,
    machine: lab.partRegistry.diagrams[lab.perNode.machine] as Machine,
    spans,
    end,
  }
}

function Strips(props: ColumnProps) {
  const { layout, reference } = props
  return (
    <>
      {layout.strip && <States {...props} {...stripOf(props)} strip={layout.strip} />}
      {layout.reference && reference && <States {...props} {...reference} strip={layout.reference} />}
    </>
  )
}

/** A state strip. It is redrawn when new data arrives and shifted with the time range in between. */
function States(props: ColumnProps & StateHistory & { readonly strip: RowLayout }) {
  const { detail, end, view, layout, strip, plot, title, machine, spans, harms } = props
  const latest = { end, view }
  // biome-ignore lint/correctness/useExhaustiveDependencies: end and view are captured only when new data arrives
  const drawn = useMemo(() => latest, [detail, spans, plot])
  return (
    <div className="chart-row" style={{ top: strip.top, height: strip.height }}>
      <p className="chart-title chart-strip-title">{title}</p>
      <div className="chart-plot chart-clip" style={{ left: layout.left, width: plot, height: strip.height }}>
        <TimeShift drawn={drawn.view} width={plot}>
          <StateRow
            machine={machine}
            spans={spans}
            harms={harms}
            end={drawn.end}
            view={drawn.view}
            width={plot}
            row={strip}
          />
        </TimeShift>
      </div>
    </div>
  )
}

/** The input layer over all plots, exposed as a slider that moves the cursor. */
function Pointer(props: ColumnProps) {
  const { lab, view, position, end, cursor, layout, plot } = props
  const at = cursor ?? position
  const { drag, handlers } = useChartPointer({ ...props, width: plot, every: lab.sampleInterval, cursor: at })
  return (
    <div
      className="chart-pointer"
      role="slider"
      tabIndex={0}
      aria-label="Chart cursor"
      aria-valuemin={0}
      aria-valuemax={Math.round(end)}
      aria-valuenow={Math.round(at)}
      aria-valuetext={describeCursor(props, at)}
      style={{ left: layout.left, width: plot, height: layout.total }}
      {...handlers}
    >
      <Cursor
        layout={layout}
        width={plot}
        view={view}
        position={position}
        end={end}
        cursor={cursor}
        flags={props.flags}
        drag={drag}
      />
    </div>
  )
}

/** The cursor's time and the state at that time, for screen readers. */
function describeCursor(props: ChartsProps, at: Millis): string {
  const history = stripOf(props)
  const { machine, spans } = markHarm(history, history.harms)
  const state = machine && stateAt(spans, at)
  return state === undefined ? formatTimestamp(at) : `${formatTimestamp(at)}, ${stateLabel(machine, state)}`
}
