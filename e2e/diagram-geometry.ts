import type { Locator } from '@playwright/test'
import { distance, hasKink, type Point } from '../src/app/diagram/prerender/geometry.ts'

interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

interface Item extends Box {
  readonly name: string
  /** Key of the node that the element belongs to. */
  readonly node: string | undefined
  readonly part: string | undefined
}

interface Arrow {
  readonly part: string | undefined
  /** Points on the screen, 4 drawing units apart. */
  readonly points: readonly Point[]
}

const MIN_TEXT_PX = 11
/** Allows for subpixel rounding. */
const TOLERANCE_PX = 1
/** In drawing units. With the pill's padding, another arrow stays 12 units away from a label's text. */
const LABEL_CLEARANCE = 9
const HEAD_SIZE = 10
/** Above the layout's own limit of 20°, because the two sample a curve at different points. */
const KINK_DEGREES = 25

/** Runs in the page. Returns the screen geometry of a diagram. */
function measure(svg: SVGSVGElement) {
  const scale = svg.getScreenCTM()?.a ?? 0
  const items = (selector: string, inset = 0): Item[] =>
    [...svg.querySelectorAll(selector)].flatMap((element) => {
      const { left, top, right, bottom, width } = element.getBoundingClientRect()
      const node = element.closest<SVGElement>('[data-state]')?.dataset['state']
      const part = element.closest<SVGElement>('[data-part]')?.dataset['part']
      const name = element.textContent ? `"${element.textContent}"` : `${element.classList[0]} of ${node ?? part}`
      return width > 0 ? [{ name, node, part, left, right, top: top + inset, bottom: bottom - inset }] : []
    })
  const clips: Box[] = []
  for (let parent = svg.parentElement; parent && parent !== document.body; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow !== 'visible') clips.push(parent.getBoundingClientRect().toJSON())
  }
  const lines = [...svg.querySelectorAll<SVGPathElement>('.d-line')].map((line) => {
    const matrix = line.getScreenCTM() ?? undefined
    const points = Array.from({ length: Math.ceil(line.getTotalLength() / 4) }, (_, i) => {
      const { x, y } = line.getPointAtLength(i * 4).matrixTransform(matrix)
      return { x, y }
    })
    return { part: line.parentElement?.dataset['part'], points }
  })
  const fontSizes = [...svg.querySelectorAll('text')].map((text) => Number.parseFloat(getComputedStyle(text).fontSize))
  return {
    scale,
    isConnected: svg.isConnected,
    textSize: scale * Math.min(...fontSizes),
    isSequence: svg.closest('[data-kind="sequence"]') !== null,
    window: { left: 0, top: 0, right: innerWidth, bottom: innerHeight },
    clips,
    lines,
    // A text's box includes two units of leading above and below the glyphs.
    texts: items('text', 2 * scale),
    labels: items('.d-patch'),
    heads: items('.d-head'),
    shapes: items('.d-shape'),
    leaves: items(':not(.d-composite) > .d-shape'),
  }
}

const overlaps = (a: Box, b: Box): boolean =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE_PX &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE_PX

const exceedsWidth = (item: Box, clip: Box): boolean =>
  Math.max(clip.left - item.left, item.right - clip.right) > TOLERANCE_PX

const exceedsHeight = (item: Box, clip: Box): boolean =>
  Math.max(clip.top - item.top, item.bottom - clip.bottom) > TOLERANCE_PX

const centreOf = ({ left, top, right, bottom }: Box): Point => ({ x: (left + right) / 2, y: (top + bottom) / 2 })

const isWithin = ({ x, y }: Point, { left, top, right, bottom }: Box, margin: number): boolean =>
  x > left - margin && x < right + margin && y > top - margin && y < bottom + margin

const listNear = (label: Item, arrows: readonly Arrow[], margin: number): string[] =>
  arrows
    .filter(({ points }) => points.some((point) => isWithin(point, label, margin)))
    .map(({ part }) => `${label.name} is too near the line of ${part}`)

/** A label sits on its own arrow, which shows on both sides of it, and away from all others. */
function findLabelDefects(label: Item, arrows: readonly Arrow[], scale: number): string[] {
  const own = arrows.find(
    ({ part, points }) => part === label.part && points.some((point) => distance(point, centreOf(label)) < 4 * scale),
  )
  if (!own) return [`${label.name} is not on its arrow`]
  const hidesEnd = [own.points[0], own.points.at(-1)].some((end) => end && isWithin(end, label, 0))
  const others = arrows.filter((arrow) => arrow !== own)
  return [
    ...(hidesEnd ? [`${label.name} hides an end of its arrow`] : []),
    ...listNear(label, others, LABEL_CLEARANCE * scale),
  ]
}

/** Lists what is clipped, covered, ambiguous or too small. With `pageScrolls`, the diagram may be below the fold. */
export async function findDiagramDefects(svg: Locator, pageScrolls: boolean): Promise<string[]> {
  const { scale, isConnected, textSize, isSequence, window, clips, lines, texts, labels, heads, shapes, leaves } =
    await svg.evaluate(measure)
  // A diagram is drawn again when the run starts to use its mechanism, which can happen while it is being located.
  if (!isConnected) return findDiagramDefects(svg, pageScrolls)
  const bounds = [...clips, window]
  const verticalBounds = pageScrolls ? clips.slice(0, 1) : isSequence ? [] : bounds
  const isClipped = (item: Box) =>
    bounds.some((clip) => exceedsWidth(item, clip)) || verticalBounds.some((clip) => exceedsHeight(item, clip))
  return [
    ...(shapes.length === 0 ? ['no nodes are drawn'] : []),
    ...(Number(textSize.toFixed(2)) < MIN_TEXT_PX ? [`text is ${textSize.toFixed(2)} px`] : []),
    ...[...shapes, ...texts, ...heads].filter(isClipped).map(({ name }) => `${name} is clipped`),
    ...texts.flatMap((text, i) =>
      [...texts.slice(i + 1), ...heads, ...leaves.filter(({ node }) => node !== text.node)]
        .filter((other) => overlaps(text, other))
        .map((other) => `${text.name} overlaps ${other.name}`),
    ),
    ...labels.flatMap((label) => (isSequence ? listNear(label, lines, 0) : findLabelDefects(label, lines, scale))),
    ...lines.filter(({ points }) => hasKink(points, KINK_DEGREES)).map(({ part }) => `the line of ${part} has a kink`),
    ...heads.flatMap((head, i) =>
      heads
        .slice(i + 1)
        .filter((other) => distance(centreOf(head), centreOf(other)) < HEAD_SIZE * scale)
        .map((other) => `${head.name} touches ${other.name}`),
    ),
  ]
}
