/** Removes control characters other than tabs and line breaks, and the code points that XML does not allow. */
export const dropControlCharacters = (text: string): string =>
  text.replaceAll(/[^\P{Cc}\t\n\r]|[\p{Cs}\uFFFE\uFFFF]/gu, '')
