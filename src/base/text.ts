/** Removes control characters other than tabs and line breaks, and the code points that XML does not allow. */
export const dropControlCharacters = (text: string): string =>
  text.replaceAll(/[^\P{Cc}\t\n\r]|[\p{Cs}\uFFFE\uFFFF]/gu, '')

/** Cuts a text to at most `length` UTF-16 units, between two characters: "ab😀" at 3 is "ab". */
export const cutText = (text: string, length: number): string => text.slice(0, length).replace(/\p{Cs}$/u, '')
