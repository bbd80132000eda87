/** Returns a JSON reviver that takes a file's name out of the CLI's citations, because the API reads a bare text. */
export const withoutFileName =
  (file: string) =>
  (key: string, value: unknown): unknown => {
    if (key === 'file' && value === file) return undefined
    if (key !== 'text' || typeof value !== 'string') return value
    return value.replace(`Read from ${file}:`, 'Read from the file:').replace(` in ${file}:`, ':')
  }
