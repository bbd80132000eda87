import type { Chart } from '../../contract/chart.ts'
import type { ChartRowData } from './row-data.ts'
import { textWidth } from './text-width.ts'
import { listThresholdPieces, type Threshold } from './thresholds.ts'

/** A threshold's label, in pixels from the plot's top left corner. */
export interface ThresholdLabel {
  readonly text: string
  /** The height of the threshold's line, or further out if data lies along it. */
  readonly y: number
  /** The left edge of the text. */
  readonly x: number
  readonly isBelow: boolean
}

type Box = readonly [left: number, right: number, top: number, bottom: number]
type Plotted = Pick<ChartRowData, 'range' | 'rows' | 'view'>

const LABEL_HEIGHT = 11
const INSET = 3
/** The places that a label tries, as shares of the free width. */
const PLACES = [0, 1, 0.5, 0.25, 0.75]
/** How far a label may stand off its line to clear the data, in pixels. */
const OFFSETS = [5, 10, 15, 20]

const boxOf = ({ isBelow, text, x, y }: ThresholdLabel): Box => {
  const top = isBelow ? y + 2 : y - 2 - LABEL_HEIGHT
  return [x, x + textWidth(text), top, top + LABEL_HEIGHT]
}

const overlaps = (a: Box, b: Box): boolean => a[0] < b[1] && b[0] < a[1] && a[2] < b[3] && b[2] < a[3]

const isClear = (own: Box, boxes: readonly Box[]): boolean => !boxes.some((box) => overlaps(box, own))

/** Moves a label away from its line, within the plot and never past another line. */
function standOff(label: ThresholdLabel, offset: number, lines: readonly Box[], height: number): ThresholdLabel[] {
  const moved = { ...label, y: label.y + (label.isBelow ? offset : -offset) }
  const [left, right, top, bottom] = boxOf(moved)
  const swept: Box = [left, right, Math.min(top, label.y), Math.max(bottom, label.y)]
  return top >= -INSET && bottom <= height && isClear(swept, lines) ? [moved] : []
}

/** The bounding box of each piece of a curve, or of each stack of bars. */
function listInk(
  { kind, series }: Chart,
  { rows, view }: Plotted,
  width: number,
  toY: (value: number) => number,
): Box[] {
  const toX = (time: number): number => ((time - view.from) / (view.to - view.from)) * width
  return rows.flatMap((row, index) => {
    const before = rows[index - 1] ?? row
    const across = [toX(before.time), toX(row.time)] as const
    if (kind === 'bars')
      return [[...across, toY(series.reduce((sum, { probe }) => sum + (row[probe] ?? 0), 0)), toY(0)] as const]
    return series.flatMap(({ probe }) => {
      const heights = [before[probe], row[probe]].filter((value) => typeof value === 'number').map(toY)
      return heights.length > 0 ? [[...across, Math.min(...heights), Math.max(...heights)] as const] : []
    })
  })
}

/**
 * Puts each label beside the latest piece of its line, clear of the other labels and, if possible, of the data.
 * A label moves from where it was `before` only to a clear place, so that it does not wander during playback.
 */
export function placeThresholdLabels(
  chart: Chart,
  marks: readonly Threshold[],
  data: Plotted,
  [width, height]: readonly [width: number, height: number],
  before: readonly ThresholdLabel[] = [],
): readonly ThresholdLabel[] {
  const { bottom, top } = data.range
  const toY = (value: number): number => ((top - value) / (top - bottom)) * height
  const toX = (time: number): number => ((time - data.view.from) / (data.view.to - data.view.from)) * width
  const shown = marks.flatMap((mark) => {
    const piece = listThresholdPieces(mark, data.view).findLast(({ value }) => value === mark.value)
    return piece && piece.value >= bottom && piece.value <= top ? [{ ...piece, text: mark.text }] : []
  })
  const ink = shown.length > 0 ? listInk(chart, data, width, toY) : []
  const lines = marks
    .flatMap((mark) => listThresholdPieces(mark, data.view))
    .map(({ from, to, value }): Box => [toX(from), toX(to), toY(value), toY(value)])
  const placed: ThresholdLabel[] = []
  for (const { from, text, to, value } of shown) {
    const y = toY(value)
    const rightmost = Math.max(INSET, toX(to) - INSET - textWidth(text))
    const leftmost = Math.min(toX(from) + INSET, rightmost)
    const sides = y < 7 ? [true] : y > height - LABEL_HEIGHT ? [false] : [false, true]
    const all = PLACES.flatMap((share) =>
      sides.map((isBelow) => ({ text, y, x: leftmost + share * (rightmost - leftmost), isBelow })),
    )
    const last = before.find((label) => label.text === text)
    const beside = [...all.filter(({ x, isBelow }) => x === last?.x && isBelow === last.isBelow), ...all]
    const candidates = [
      ...beside,
      ...beside.flatMap((label) => OFFSETS.flatMap((offset) => standOff(label, offset, lines, height))),
    ]
    const clearOf = (boxes: readonly Box[]): ThresholdLabel | undefined =>
      candidates.find((label) => isClear(boxOf(label), boxes))
    const labels = placed.map(boxOf)
    placed.push(clearOf([...labels, ...lines, ...ink]) ?? clearOf([...labels, ...lines]) ?? clearOf(labels) ?? all[0]!)
  }
  return placed
}
