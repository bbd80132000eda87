import type { Point } from '../geometry.ts'

/** A press that moves less than this many pixels is a click. */
export const DRAG_THRESHOLD = 6

/** Returns the key of the node that an element belongs to. */
export const nodeOf = (element: EventTarget | null): string | undefined =>
  element instanceof Element ? element.closest<HTMLElement>('.react-flow__node')?.dataset['id'] : undefined

export const findNodeAt = ({ x, y }: Point): string | undefined => nodeOf(document.elementFromPoint(x, y))

export const isOnCanvas = ({ x, y }: Point): boolean =>
  Boolean(document.elementFromPoint(x, y)?.closest('.system-graph'))
