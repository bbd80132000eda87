import type { DiagramHeights } from '../../../diagram/fit.ts'
import type { PhoneFigure } from '../../../state/page/panels.ts'
import { toRem } from '../../../ui/text-scale.ts'

/** The least height, in pixels, at which a picture is complete in the compact form that lessons use. */
export const COMPACT_HEIGHT = 140

/** Two figures of a phone's width fit side by side in this many pixels. */
const MIN_ROW_WIDTH = 700
/** A lower box, in pixels, has no room for a picture above a diagram. */
const MIN_COLUMN_HEIGHT = 370
/** On a phone, the labels of a picture's sliders wrap, which takes this many more pixels. */
const WRAPPED_LABELS_HEIGHT = 24

/** The picture above the diagram, beside it, or only one of them. */
export type Arrangement = 'column' | 'row' | 'diagram' | 'picture'

interface Space {
  readonly width: number
  readonly height: number
  /** The height of the whole picture above the whole diagram. */
  readonly needed: number
  readonly figure: PhoneFigure | undefined
  /** Set for a user's design, which often has only a top-down layout that is legible. */
  readonly design?: DiagramHeights | undefined
}

/** In pixels: the least width of a picture, its title, and the space around a diagram beside it. */
const MIN_PICTURE_WIDTH = 300
export const TITLE_HEIGHT = 22
const DIAGRAM_PADDING = 16

/**
 * Returns the grid columns for a design that is too tall to stand below the picture, if it fits beside it. A legible
 * diagram only gets taller as it gets narrower, so this cannot undo itself.
 */
export function findDesignColumns({ width, height, design }: Space): string | undefined {
  if (!design?.minWidth || design.min + COMPACT_HEIGHT + TITLE_HEIGHT <= height) return undefined
  const column = design.minWidth + DIAGRAM_PADDING
  return column + MIN_PICTURE_WIDTH <= width ? `minmax(0, 3fr) minmax(${toRem(column)}, 2fr)` : undefined
}

/**
 * Arranges the picture and the diagram in a box of fixed size. A row does not depend on `needed`, because it changes
 * the diagram's width and so its height.
 */
export function arrangeFigures(space: Space): Arrangement {
  const { width, height, needed, figure } = space
  if (figure === 'picture') return 'picture'
  if (figure) return height >= needed + WRAPPED_LABELS_HEIGHT ? 'column' : 'diagram'
  if (findDesignColumns(space)) return 'row'
  return width >= MIN_ROW_WIDTH && height < MIN_COLUMN_HEIGHT ? 'row' : 'column'
}
