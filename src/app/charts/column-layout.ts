import type { TimelineMarker } from '../../worker/protocol.ts'
import type { TimelineRow } from './rows.ts'

/** The room that a row asks for, in CSS pixels. */
export interface RowNeeds {
  readonly row: TimelineRow
  /** The bounds of its plot's height. */
  readonly min: number
  readonly max: number
  /** The width of the names or ticks to the left of its plot. */
  readonly gutter: number
  readonly titleWidth: number
  /** The width of each entry of its legend. */
  readonly entries: readonly number[]
  readonly notes: readonly TimelineMarker[]
  /** It has an axis of its own, and stands above the actions. */
  readonly isApart: boolean
}

/** The vertical position of a row's plot. */
export interface RowLayout extends RowNeeds {
  readonly top: number
  readonly height: number
  /** The height of the title, legend and notes above the plot. */
  readonly header: number
  /** The legend starts below the title. */
  readonly isLegendBelow: boolean
  readonly hasAxis: boolean
}

export interface ChartColumnLayout {
  /** The left edge and the width of all plots. */
  readonly left: number
  readonly width: number
  readonly actions: { readonly top: number; readonly lanes: number }
  readonly rows: readonly RowLayout[]
  /** The bottom edge of the last plot. */
  readonly axis: number
  readonly total: number
}

export const LANE_HEIGHT = 19
export const NOTE_HEIGHT = 21
export const AXIS_HEIGHT = 24
export const PADDING = 12
const LINE_HEIGHT = 16
/** The gaps above and below a header leave room for half of a tick label. */
const ROW_GAP = 6
const HEADER_GAP = 5
const TOP_MARGIN = 4
const APART_GAP = 8
const MIN_GUTTER = 42
const MIN_WIDTH = 80
/** The main row takes this many shares of the spare height. */
const MAIN_WEIGHT = 1.6
/** In a column that scrolls: the spare height per share, and the number of rows after which the axis is repeated. */
const SCROLLING_SHARE = 56
const ROWS_PER_AXIS = 3

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

/** The action row's height depends only on the column's, so that no action moves the plots. */
const countLanes = (height: number): number => (height >= 340 ? 3 : height >= 170 ? 2 : 1)

function countLines(widths: readonly number[], available: number): number {
  let lines = 0
  let remaining = 0
  for (const width of widths) {
    if (width > remaining) {
      lines += 1
      remaining = available
    }
    remaining -= width
  }
  return lines
}

/** A legend that does not fit beside its title starts below it, unless that takes a further line. */
function layoutHeader({ entries, notes, titleWidth }: RowNeeds, width: number) {
  const available = width - 2 * PADDING
  const lines = countLines([titleWidth, ...entries], available)
  return {
    header: lines * LINE_HEIGHT + (notes.length > 0 ? NOTE_HEIGHT : HEADER_GAP),
    isLegendBelow: lines > 1 && 1 + countLines(entries, available) === lines,
  }
}

/** Where not all rows fit, those of the lowest rank are left out, starting at the bottom. */
function rankOf({ row }: RowNeeds, all: readonly RowNeeds[]): number {
  if (row.isMain) return 5
  const leadsRole = row.role !== undefined && all.find((other) => other.row.role === row.role)?.row.key === row.key
  if (leadsRole) return row.role === 'result' ? 4 : 3
  return row.kind === 'state' ? 1 : 2
}

const weightOf = ({ row }: RowNeeds): number => (row.isMain ? MAIN_WEIGHT : 1)

/** The spare height per unit of weight. What a row cannot use goes to the others. */
function shareOf(spare: number, rows: readonly RowNeeds[]): number {
  if (rows.length === 0) return Infinity
  const share = spare / sum(rows.map(weightOf))
  const full = rows.find((row) => row.min + share * weightOf(row) > row.max)
  return full
    ? shareOf(
        spare - (full.max - full.min),
        rows.filter((row) => row !== full),
      )
    : share
}

/** Stacks the actions and the rows above one time axis. With a `height`, they fill it exactly. */
export function layoutChartColumn(needs: readonly RowNeeds[], width: number, height?: number): ChartColumnLayout {
  const lanes = countLanes((height ?? Infinity) - sum(needs.map(({ isApart, min }) => (isApart ? min : 0))))
  let shown = needs
    .map((row) => ({ ...row, ...layoutHeader(row, width) }))
    .sort((a, b) => Number(b.isApart) - Number(a.isApart))
  const spare = (): number =>
    (height ?? Infinity) -
    (TOP_MARGIN + lanes * LANE_HEIGHT + AXIS_HEIGHT - ROW_GAP) -
    sum(shown.map(({ header, isApart, min }) => header + min + (isApart ? APART_GAP : ROW_GAP)))
  while (shown.length > 1 && spare() < 0) {
    const least = shown.reduce((a, b) => (rankOf(b, needs) <= rankOf(a, needs) ? b : a))
    shown = shown.filter((row) => row !== least)
  }
  const share = height === undefined ? SCROLLING_SHARE : shareOf(spare(), shown)
  const lastOfStory = shown.findLastIndex(({ row }) => row.role !== undefined)
  const repeatsAxis = (index: number): boolean =>
    height === undefined && index > 0 && (index - lastOfStory) % ROWS_PER_AXIS === 0
  let bottom = TOP_MARGIN
  const place = (row: (typeof shown)[number]): RowLayout => {
    const index = shown.indexOf(row)
    const hasAxis = !row.isApart && (index === shown.length - 1 || repeatsAxis(index))
    const top = bottom + row.header
    const plot = Math.floor(Math.max(LINE_HEIGHT, Math.min(row.max, row.min + share * weightOf(row))))
    bottom = top + plot + (row.isApart ? APART_GAP : hasAxis ? AXIS_HEIGHT : ROW_GAP)
    return { ...row, top, height: plot, hasAxis }
  }
  const apart = shown.filter(({ isApart }) => isApart).map(place)
  const actions = { top: bottom, lanes }
  bottom += lanes * LANE_HEIGHT
  const rows = [...apart, ...shown.slice(apart.length).map(place)]
  const left = Math.max(MIN_GUTTER, ...rows.map(({ gutter }) => gutter))
  const axis = rows.length > apart.length ? bottom - AXIS_HEIGHT : bottom
  return { left, width: Math.max(MIN_WIDTH, width - left - PADDING), actions, rows, axis, total: bottom }
}
