import type { Chart, Series } from '../../contract/chart.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import { isSystem } from '../../contract/system/lab.ts'
import type { ShownSeries } from './shown-series.ts'
import { getMainStateMachine } from './tones.ts'

/** The vertical position of a plot or state strip, in CSS pixels. */
export interface RowLayout {
  readonly top: number
  readonly height: number
  /** Height of the title and legend above it. */
  readonly header: number
}

/** A chart's row. Its series are named in a legend or at the ends of their lines, or the title names the only one. */
export interface ChartRowLayout extends RowLayout {
  readonly names: 'legend' | 'ends' | 'title'
  readonly hasAxis: boolean
}

/** The geometry of a chart column. It is known before Recharts loads, so that the page can reserve the space. */
export interface ChartColumnLayout {
  /** Space to the left of the plots, for the y-axis. */
  readonly left: number
  readonly right: number
  /** The state strip, if the lab has a main state machine. */
  readonly strip: RowLayout | undefined
  /** A second state strip for the built-in mechanism, shown while a user's design runs. */
  readonly reference: RowLayout | undefined
  readonly rows: readonly ChartRowLayout[]
  /** The bottom edge of the last plot. */
  readonly axis: number
  readonly total: number
}

interface ColumnOptions {
  readonly width: number
  /** Stretches the plots to fill this height. */
  readonly height?: number | undefined
  readonly hasReference?: boolean
  /** The settings do not use the main state machine, so its strip would be empty. */
  readonly isMainInactive?: boolean
  /** The series that each chart draws, by default all. A plot takes the space that its legend does not need. */
  readonly shown?: readonly ShownSeries[]
}

/** Height of the lane at the top that holds action flags. */
export const FLAG_LANE_HEIGHT = 22
export const AXIS_HEIGHT = 20
const STRIP_HEIGHT = 18
const TITLE_HEIGHT = 18
const LEGEND_LINE_HEIGHT = 18
const LEGEND_GAP = 6
const PADDING = 12
const ROW_GAP = 12
const MIN_PLOT_HEIGHT = 24
/** The space to the right of the plots, for half of the last time label. */
const RIGHT_MARGIN = 18
/** A label at the end of a line has two lines of text. */
export const END_LABEL_HEIGHT = 26
const MAX_END_LABELS = 3
/** The largest part of the column's width that labels at the ends of lines may take from the plots. */
const MAX_END_LABEL_SHARE = 0.22
/** The first chart has the lab's own quantity, so it is this many times as high as each other. */
const FIRST_CHART_WEIGHT = 1.3
/** A column that scrolls repeats the time axis after this many charts, so that one is always in view. */
const CHARTS_PER_AXIS = 3
/** Minimum column height, in pixels, at which the state strip is shown. */
const MIN_HEIGHT_FOR_STRIP = 190

/** A legend entry has a fixed width, so that the legend does not reflow as values change. */
export const legendEntryWidth = ({ label }: Series): number => Math.max(30, label.length * 6) + 61

function legendHeight(series: readonly Series[], width: number): number {
  let lines = 0
  let remaining = 0
  for (const entry of series.map(legendEntryWidth)) {
    if (entry > remaining) {
      lines += 1
      remaining = width - 2 * PADDING
    }
    remaining -= entry
  }
  return lines * LEGEND_LINE_HEIGHT
}

const endLabelWidth = ({ series }: Chart): number => Math.max(48, ...series.map(({ label }) => label.length * 6.3)) + 10

/** Decides from all of a chart's series, so that the names keep their place when another series appears. */
function placeNames(chart: Chart, width: number): ChartRowLayout['names'] {
  const { kind, series, title, unit } = chart
  if (kind !== 'lines') return 'legend'
  if (series.length > 1)
    return series.length <= MAX_END_LABELS && endLabelWidth(chart) <= width * MAX_END_LABEL_SHARE ? 'ends' : 'legend'
  const heading = 7 * (title.length + unit.length + 3) + Math.max(...series.map(legendEntryWidth))
  return heading <= width - 2 * PADDING ? 'title' : 'legend'
}

/** The charts that apply with the given parameters, which default to the lab's defaults. `only` selects and orders them. */
export function listVisibleCharts(lab: AnyLab, params?: ParamValues, only?: readonly string[]): readonly Chart[] {
  const values =
    params ?? Object.fromEntries(Object.entries(lab.params as Params).map(([key, param]) => [key, param.default]))
  const charts = lab.charts as readonly Chart[]
  const selected = only?.flatMap((name) => charts.filter(({ key }) => key === name)) ?? charts
  return selected.filter(({ shownWhen }) => shownWhen?.(values as never) ?? true)
}

/** Stacks the state strips and the charts above one time axis. */
export function layoutChartColumn(
  lab: AnyLab,
  charts: readonly Chart[],
  { width, height, hasReference, isMainInactive, shown }: ColumnOptions,
): ChartColumnLayout {
  const hasStrip =
    !isMainInactive &&
    getMainStateMachine(lab) !== undefined &&
    (height === undefined || height >= MIN_HEIGHT_FOR_STRIP)
  const strip = hasStrip ? { top: FLAG_LANE_HEIGHT, height: STRIP_HEIGHT, header: 0 } : undefined
  const reference = strip && hasReference ? { ...strip, top: FLAG_LANE_HEIGHT + STRIP_HEIGHT + 3 } : undefined
  let bottom = strip ? (reference ?? strip).top + STRIP_HEIGHT : FLAG_LANE_HEIGHT - ROW_GAP
  let right = RIGHT_MARGIN
  const share =
    height === undefined ? undefined : (height - bottom - AXIS_HEIGHT) / (charts.length - 1 + FIRST_CHART_WEIGHT)
  const rows = charts.map((chart, i): ChartRowLayout => {
    const { own = chart.series, other } = shown?.[i] ?? {}
    const usualNames = placeNames(chart, width)
    const usualPlot = (chart.tall ? 96 : 80) + (usualNames === 'legend' ? legendHeight(chart.series, width) : 0)
    const weight = i === 0 ? FIRST_CHART_WEIGHT : 1
    const room = share === undefined ? usualPlot : share * weight - ROW_GAP - TITLE_HEIGHT - LEGEND_GAP
    const isCramped = usualNames === 'ends' && room < chart.series.length * END_LABEL_HEIGHT
    const names = other || isCramped ? 'legend' : usualNames
    const legend = names === 'legend' ? legendHeight(other ? [...own, other] : own, width) : 0
    const header = TITLE_HEIGHT + legend + LEGEND_GAP
    const hasAxis = i === charts.length - 1 || (share === undefined && (i + 1) % CHARTS_PER_AXIS === 0)
    const row = {
      top: bottom + ROW_GAP + header,
      height: Math.max(MIN_PLOT_HEIGHT, room - legend),
      header,
      names,
      hasAxis,
    }
    bottom = row.top + row.height + (hasAxis ? AXIS_HEIGHT : 0)
    if (names === 'ends') right = Math.max(right, endLabelWidth(chart))
    return row
  })
  const left = reference ? 78 : lab.perNode || isSystem(lab) ? 60 : 48
  return { left, right, strip, reference, rows, axis: bottom - AXIS_HEIGHT, total: bottom }
}
