/** Joins words as "a, b and c". A list that is longer than `limit` ends with a count of the rest. */
export function formatList(words: readonly string[], limit = Infinity): string {
  const shown = words.length > limit ? [...words.slice(0, limit - 1), `${words.length - limit + 1} more`] : words
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}` : shown.join('')
}
