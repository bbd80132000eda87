import { FONT_SIZE } from './geometry.ts'

function emsOf(letter: string): number {
  if (letter >= '\u2e80') return 1.05
  if (/[ijl.,:;·!|' ]/.test(letter)) return 0.28
  if (/[frtI/()"-]/.test(letter)) return 0.41
  if (/[mwMW%@…]/.test(letter)) return 0.94
  return /[A-Z]/.test(letter) ? 0.72 : 0.61
}

/** Estimates the width of a line of text. Measuring would make the layout depend on whether the font has loaded. */
export function textWidth(text: string, size = FONT_SIZE): number {
  let ems = 0
  for (const letter of text) ems += emsOf(letter)
  return Math.ceil(ems * size)
}

/** Shortens text to a width. It cuts the middle, because the names of related services often differ only at the end. */
export function truncate(text: string, width: number, size = FONT_SIZE): string {
  if (textWidth(text, size) <= width) return text
  const letters = [...text]
  for (let kept = Math.min(letters.length - 1, Math.floor(width / 3)); kept > 1; kept -= 1) {
    // A few letters say more in one piece.
    const tail = kept < 7 ? 0 : Math.ceil(kept / 3)
    const short = `${letters.slice(0, kept - tail).join('')}…${letters.slice(letters.length - tail).join('')}`
    if (textWidth(short, size) <= width) return short
  }
  return '…'
}

/** Breaks text at spaces into at most `maxLines` lines of a width. */
export function wrap(text: string, width: number, maxLines: number): readonly string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const joined = `${lines.at(-1)} ${word}`
    if (lines.length === maxLines || (lines.length > 0 && textWidth(joined) <= width)) lines[lines.length - 1] = joined
    else lines.push(word)
  }
  return lines.map((line) => truncate(line, width))
}
