import type { Millis } from './units.ts'

const CHARACTERS_PER_SECOND = 20

/** How long a text must stay on screen to be read. Its `**bold**` markers do not count. */
export const readingTime = (text: string): Millis => (1000 * text.replaceAll('**', '').length) / CHARACTERS_PER_SECOND
