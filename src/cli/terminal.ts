/**
 * The characters with which text from a file could move the cursor, clear the screen or reorder a line. Tabs and line
 * endings are not among them, but a carriage return on its own is.
 */
const CONTROLS = /[^\P{Cc}\t\n\r]|\r(?!\n)|\p{Bidi_Control}/gu

export const stripControls = (text: string): string => text.replace(CONTROLS, '')

/** Escapes the controls that `JSON.stringify` leaves in strings, such as U+009B. The parsed value stays the same. */
export const escapeControlsInJson = (json: string): string =>
  json.replace(CONTROLS, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`)
