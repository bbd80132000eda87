import type { Point } from '../../../contract/chart.ts'
import type { Tone } from '../../../machine/part.ts'
import { estimateLabelWidth } from '../../../view/lanes/LaneRow.tsx'

/** Sizes in pixels: a line of text, the distance of a label from its point, and the space kept around other points. */
const LINE_HEIGHT = 13
const OFFSET = 8
const CLEARANCE = 4

/** A text, with the pixel at which it points or, once placed, the middle of its left edge. */
export interface PointLabel {
  readonly text: string
  readonly at: Point
  readonly tone: Tone
}

/** Where labels may lie. A negative `start` lets them extend over the gutter. */
interface Area {
  readonly start: number
  readonly width: number
  readonly height: number
}

type Side =
  | 'right'
  | 'left'
  | 'above'
  | 'aboveLeft'
  | 'aboveRight'
  | 'aboveAfter'
  | 'below'
  | 'belowRight'
  | 'belowLeft'
  | 'belowBefore'

function moveTo(side: Side, { at: [x, y], text }: PointLabel, start: number): Point {
  const width = estimateLabelWidth(text)
  const places: Record<Side, Point> = {
    right: [x + OFFSET, y],
    left: [x - OFFSET - width, y],
    above: [x - width / 2, y - LINE_HEIGHT],
    aboveLeft: [Math.max(start, x + OFFSET - width), y - LINE_HEIGHT],
    aboveRight: [x - OFFSET, y - LINE_HEIGHT],
    aboveAfter: [x + OFFSET, y - LINE_HEIGHT],
    below: [x - width / 2, y + LINE_HEIGHT],
    belowBefore: [x - 2 * OFFSET - width, y + LINE_HEIGHT],
    belowRight: [x, y + LINE_HEIGHT],
    belowLeft: [Math.max(start, x - width), y + LINE_HEIGHT],
  }
  return places[side]
}

/** Places each label on the first side where it covers no point and no earlier label. One without room is left out. */
export function placeLabels(
  labels: readonly PointLabel[],
  sides: readonly Side[],
  points: readonly Point[],
  { height, start, width }: Area,
): readonly PointLabel[] {
  const placed: PointLabel[] = []
  for (const label of labels) {
    const isFree = ([left, middle]: Point): boolean => {
      const right = left + estimateLabelWidth(label.text)
      const meets = ([x, y]: Point, length: number, reach: number): boolean =>
        x < right + CLEARANCE && x + length > left - CLEARANCE && Math.abs(y - middle) < reach
      const isInside = left >= start && right <= width && middle >= CLEARANCE && middle <= height - CLEARANCE
      return (
        isInside &&
        !points.some((point) => meets(point, 0, LINE_HEIGHT / 2 + CLEARANCE)) &&
        !placed.some(({ at, text }) => meets(at, estimateLabelWidth(text), LINE_HEIGHT))
      )
    }
    const at = sides.map((side) => moveTo(side, label, start)).find(isFree)
    if (at) placed.push({ ...label, at })
  }
  return placed
}
