import type { Locator } from '@playwright/test'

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
}

const MIN_TEXT_PX = 11
/** Allows for subpixel rounding. */
const TOLERANCE_PX = 1

/** Runs in the page. Returns the screen geometry of a diagram. */
function measure(svg: SVGSVGElement) {
  const scale = svg.getScreenCTM()?.a ?? 0
  const items = (selector: string, inset = 0): Item[] =>
    [...svg.querySelectorAll(selector)].flatMap((element) => {
      const { left, top, right, bottom, width } = element.getBoundingClientRect()
      const node = element.closest<SVGElement>('[data-state]')?.dataset['state']
      const part = element.closest<SVGElement>('[data-part]')?.dataset['part']
      const name = element.textContent ? `"${element.textContent}"` : `${element.classList[0]} of ${node ?? part}`
      return width > 0 ? [{ name, node, left, right, top: top + inset, bottom: bottom - inset }] : []
    })
  const clips: Box[] = []
  for (let parent = svg.parentElement; parent && parent !== document.body; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow !== 'visible') clips.push(parent.getBoundingClientRect().toJSON())
  }
  const lines = [...svg.querySelectorAll<SVGPathElement>('.d-edge > .d-line')].map((line) => {
    const matrix = line.getScreenCTM() ?? undefined
    const points = Array.from({ length: Math.ceil(line.getTotalLength() / 8) }, (_, i) => {
      const { x, y } = line.getPointAtLength(i * 8).matrixTransform(matrix)
      return [x, y] as const
    })
    return { part: line.parentElement?.dataset['part'], points }
  })
  const fontSizes = [...svg.querySelectorAll('text')].map((text) => Number.parseFloat(getComputedStyle(text).fontSize))
  return {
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

/** Lists everything in a diagram that is clipped, covered or too small. With `pageScrolls`, it may be below the fold. */
export async function findDiagramDefects(svg: Locator, pageScrolls: boolean): Promise<string[]> {
  const { isConnected, textSize, isSequence, window, clips, lines, texts, labels, heads, shapes, leaves } =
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
    ...labels.flatMap(({ name, left, top, right, bottom }) =>
      lines
        .filter(({ points }) => points.some(([x, y]) => x > left && x < right && y > top && y < bottom))
        .map(({ part }) => `${name} covers the line of ${part}`),
    ),
  ]
}
