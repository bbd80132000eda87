import { isPicturePending } from '../ui/first-picture.ts'
import { DIAGRAM_FONT, FONT_SIZE } from './drawing-options.ts'

let context: CanvasRenderingContext2D | null | undefined

/**
 * Loads the font's Latin subset, and those that `text` needs. Every subset has the space, so spaces are left out. If
 * the font fails to load, diagrams are drawn in the fallback font.
 */
export const loadDiagramFont = (text = ''): Promise<unknown> =>
  document.fonts.load(DIAGRAM_FONT, `a${text.replaceAll(/\s/g, '')}`).catch(() => [])

/** Width of a line of diagram text, in drawing units. Unlike `getBBox`, this does not force a page layout. */
export function measureText(text: string, weight = 400): number {
  context ??= document.createElement('canvas').getContext('2d')
  if (!context) return text.length * 9
  // Naming the web font would start its download.
  context.font = `${weight} ${isPicturePending() ? `${FONT_SIZE}px "Inter Fallback", system-ui, sans-serif` : DIAGRAM_FONT}`
  context.textRendering = 'geometricPrecision'
  return context.measureText(text).width
}

/** Breaks text at newlines and spaces into lines of at most `width` drawing units. */
export function wrapToWidth(text: string, width: number): string[] {
  if (text.includes('\n')) return text.split('\n').flatMap((line) => wrapToWidth(line, width))
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const joined = `${lines.at(-1)} ${word}`
    if (lines.length > 0 && measureText(joined) <= width) lines[lines.length - 1] = joined
    else lines.push(word)
  }
  return lines
}
