import type { PhoneFigure } from '../../../state/page/panels.ts'

/** The least height, in pixels, at which a picture is complete in the compact form that lessons use. */
export const COMPACT_HEIGHT = 140

/** Two figures of a phone's width fit side by side in this many pixels. */
const MIN_ROW_WIDTH = 700
/** A lower box, in pixels, has no room for a picture above a diagram. */
const MIN_COLUMN_HEIGHT = 370

/** The picture above the diagram, beside it, or only one of them. */
export type Arrangement = 'column' | 'row' | 'diagram' | 'picture'

interface Space {
  readonly width: number
  readonly height: number
  /** The height of the whole picture above the whole diagram. */
  readonly needed: number
  readonly figure: PhoneFigure | undefined
}

/**
 * Arranges the picture and the diagram in a box of fixed size. A row does not depend on `needed`, because it changes
 * the diagram's width and so its height.
 */
export function arrangeFigures({ width, height, needed, figure }: Space): Arrangement {
  if (figure === 'picture') return 'picture'
  if (figure) return height >= needed ? 'column' : 'diagram'
  return width >= MIN_ROW_WIDTH && height < MIN_COLUMN_HEIGHT ? 'row' : 'column'
}
