import { svgElement } from '../ui/svg-element.ts'
import type { SvgSequenceBlock } from './parts.ts'

/** The background of one branch of a sequence diagram's alt, opt or loop block. */
export interface BranchGraphics {
  readonly keys: readonly string[]
  readonly background: SVGRectElement
}

const size = (line: Element | undefined, name: string): number => Number(line?.getAttribute(name) ?? 0)

/**
 * Adds a background to each branch of a sequence diagram's block, such as `alt`. In the SVG, the four sides of the
 * block's frame come first, then the dividers between branches.
 */
export function addBranchBackgrounds({ element, branches }: SvgSequenceBlock): readonly BranchGraphics[] {
  const [top, right, bottom, left, ...between] = element.querySelectorAll('.loopLine')
  const heights = [size(top, 'y1'), ...between.map((line) => size(line, 'y1')), size(bottom, 'y1')]
  const x = size(left, 'x1')
  const edgeGraphics = branches.map((keys, i) => {
    const from = heights[i] ?? 0
    const to = heights[i + 1] ?? 0
    const box = { x, y: from, width: size(right, 'x1') - x, height: Math.max(0, to - from) }
    return { keys, background: svgElement('rect', { class: 'd-branch', ...box }) }
  })
  // Inserted last, so that it also tints the branch's header and labels.
  element.parentElement?.append(...edgeGraphics.map(({ background }) => background))
  return edgeGraphics
}

/** Highlights the branches that contain the latest message. */
export function highlightBranches(branches: readonly BranchGraphics[], latest: string | undefined): void {
  for (const { keys, background } of branches)
    background.classList.toggle('d-on', latest !== undefined && keys.includes(latest))
}
