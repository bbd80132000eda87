import { overlapArea } from './count-badges.ts'

const CORNERS = ['bottom right', 'bottom left', 'top right', 'top left'] as const

/** Moves a toolbar to the corner of its diagram where it covers the least of the nodes and labels. */
export function moveToFreeCorner(toolbar: HTMLElement, diagram: HTMLElement): void {
  const boxes = [...diagram.querySelectorAll('.d-shape, .d-words')].map((each) => each.getBoundingClientRect())
  const covered = CORNERS.map((corner) => {
    toolbar.dataset['corner'] = corner
    const own = toolbar.getBoundingClientRect()
    return boxes.reduce((sum, box) => sum + overlapArea(own, box), 0)
  })
  toolbar.dataset['corner'] = CORNERS[covered.indexOf(Math.min(...covered))]
  toolbar.toggleAttribute('data-covers', !covered.includes(0))
}
