/** A position in the viewport. */
export interface Point {
  readonly x: number
  readonly y: number
}

/** Returns the key of the node that an element belongs to. */
export const nodeOf = (element: Element | null): string | undefined =>
  element?.closest<HTMLElement>('.react-flow__node')?.dataset['id']

export const findNodeAt = ({ x, y }: Point): string | undefined => nodeOf(document.elementFromPoint(x, y))

export const isOnCanvas = ({ x, y }: Point): boolean =>
  Boolean(document.elementFromPoint(x, y)?.closest('.system-graph'))
