import type { Chart, Series } from '../../contract/chart.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import { isSystem } from '../../contract/system/lab.ts'
import { getMainStateMachine } from './tones.ts'

/** The vertical position of a plot or state strip, in CSS pixels. */
export interface RowLayout {
  readonly top: number
  readonly height: number
  /** Height of the title and legend above it. */
  readonly header: number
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
  readonly rows: readonly RowLayout[]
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
}

/** Height of the lane at the top that holds action flags. */
export const FLAG_LANE_HEIGHT = 22
export const AXIS_HEIGHT = 20
const STRIP_HEIGHT = 18
const TITLE_HEIGHT = 18
/** A legend's entries are buttons, so they have the minimum target size of WCAG 2.2. */
const LEGEND_LINE_HEIGHT = 24
const LEGEND_GAP = 6
const PADDING = 12
const ROW_GAP = 10
const MIN_PLOT_HEIGHT = 24
/** Minimum column height, in pixels, at which the state strip is shown. */
const MIN_HEIGHT_FOR_STRIP = 190

/** A legend entry has a fixed width, so that the legend does not reflow as values change. */
export const legendEntryWidth = ({ label }: Series): number => Math.max(30, label.length * 6) + 61

function headerHeight({ series }: Chart, width: number): number {
  let lines = 0
  let remaining = 0
  for (const entry of series.map(legendEntryWidth)) {
    if (entry > remaining) {
      lines += 1
      remaining = width - 2 * PADDING
    }
    remaining -= entry
  }
  return TITLE_HEIGHT + lines * LEGEND_LINE_HEIGHT + LEGEND_GAP
}

/** The charts that apply with the given parameters, which default to the lab's defaults. `only` selects and orders them. */
export function listVisibleCharts(lab: AnyLab, params?: ParamValues, only?: readonly string[]): readonly Chart[] {
  const values =
    params ?? Object.fromEntries(Object.entries(lab.params as Params).map(([key, param]) => [key, param.default]))
  const charts = lab.charts as readonly Chart[]
  const selected = only?.flatMap((name) => charts.filter(({ key }) => key === name)) ?? charts
  return selected.filter(({ shownWhen }) => shownWhen?.(values as never) ?? true)
}

/** Stacks the state strips and the charts, each with its legend above and its time axis below. */
export function layoutChartColumn(
  lab: AnyLab,
  charts: readonly Chart[],
  { width, height, hasReference, isMainInactive }: ColumnOptions,
): ChartColumnLayout {
  const hasStrip =
    !isMainInactive &&
    getMainStateMachine(lab) !== undefined &&
    (height === undefined || height >= MIN_HEIGHT_FOR_STRIP)
  const strip = hasStrip ? { top: FLAG_LANE_HEIGHT, height: STRIP_HEIGHT, header: 0 } : undefined
  const reference = strip && hasReference ? { ...strip, top: FLAG_LANE_HEIGHT + STRIP_HEIGHT + 3 } : undefined
  let bottom = strip ? (reference ?? strip).top + STRIP_HEIGHT : FLAG_LANE_HEIGHT - ROW_GAP
  const rowHeight = height === undefined ? undefined : (height - bottom) / charts.length
  const rows = charts.map((chart) => {
    const header = headerHeight(chart, width)
    const plot = rowHeight === undefined ? (chart.tall ? 80 : 64) : rowHeight - ROW_GAP - header - AXIS_HEIGHT
    const row = { top: bottom + ROW_GAP + header, height: Math.max(MIN_PLOT_HEIGHT, plot), header }
    bottom = row.top + row.height + AXIS_HEIGHT
    return row
  })
  const left = reference ? 78 : lab.perNode || isSystem(lab) ? 60 : 48
  return { left, right: 22, strip, reference, rows, axis: bottom - AXIS_HEIGHT, total: bottom }
}
