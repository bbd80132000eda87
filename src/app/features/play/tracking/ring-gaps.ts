// A ring around an object would cross the labels and badges beside it, so it leaves a gap for each.

/** The furthest that the ring's stroke extends outside its object, in pixels. */
const RING_REACH = 5
/** The space in pixels between a label and the ends of the ring's stroke on either side of it. */
const CLEARANCE = 2

const grow = ({ x, y, width, height }: DOMRect, dx: number, dy: number): DOMRect =>
  new DOMRect(x - dx, y - dy, width + 2 * dx, height + 2 * dy)

const overlaps = (a: DOMRect, b: DOMRect): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

const contains = (a: DOMRect, b: DOMRect): boolean =>
  a.left <= b.left && b.right <= a.right && a.top <= b.top && b.bottom <= a.bottom

/** The box of each line of text that is drawn, or of the badge that holds it. */
function listLabels(picture: Element): readonly DOMRect[] {
  const walker = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  const lines: DOMRect[] = []
  while (walker.nextNode()) {
    const parent = walker.currentNode.parentElement!
    if (parent.closest('.unseen, .scene-chip') || getComputedStyle(parent).visibility === 'hidden') continue
    range.selectNodeContents(walker.currentNode)
    // A line box is taller than its letters, so trim a pixel at the top and the bottom.
    for (const line of range.getClientRects()) if (line.width > 0) lines.push(grow(line, CLEARANCE, -1))
  }
  return [...lines, ...[...picture.querySelectorAll('.scene-chip')].map((badge) => badge.getBoundingClientRect())]
}

/** Clips the layer that draws a ring around `object`, so that the ring crosses none of the picture's labels. */
export function leaveGaps(layer: HTMLElement, picture: Element, object: DOMRect): void {
  const area = layer.getBoundingClientRect()
  const outer = grow(object, RING_REACH, RING_REACH)
  const gaps = listLabels(picture).filter((label) => overlaps(label, outer) && !contains(object, label))
  const xs = [outer.left, outer.right, ...gaps.flatMap(({ left, right }) => [left, right])].sort((a, b) => a - b)
  // Overlapping holes in a clip polygon would cancel out, so build it from the visible areas, in vertical strips.
  const kept = xs.slice(1).flatMap((right, index) => {
    const left = xs[index]!
    const holes = gaps.filter((gap) => gap.left < right && left < gap.right).sort((a, b) => a.top - b.top)
    let top = outer.top
    return [...holes, new DOMRect(left, outer.bottom)].flatMap((hole) => {
      const above = hole.top > top ? [new DOMRect(left, top, right - left, hole.top - top)] : []
      top = Math.max(top, hole.bottom)
      return above
    })
  })
  // Use percentages, which stay correct when a slide is scaled.
  const point = (x: number, y: number): string =>
    `${(100 * (x - area.left)) / area.width}% ${(100 * (y - area.top)) / area.height}%`
  const outline = ({ bottom, left, right, top }: DOMRect): string =>
    [point(left, top), point(right, top), point(right, bottom), point(left, bottom), point(left, top), '0 0'].join()
  layer.style.clipPath = gaps.length > 0 ? `polygon(0 0,${kept.map(outline).join()})` : ''
}
