/** Where the caret is in a YAML text that may be incomplete. */
export interface CursorContext {
  /** The keys of the enclosing mappings. List indexes are left out. */
  readonly path: readonly string[]
  /** The key whose value is being typed, or undefined while a key is being typed. */
  readonly key: string | undefined
}

const TOKENS = /"[^"]*"|'[^']*'|(?<=^|\s)#.*|([^\s{}[\],:#]+):(?=\s|$)|[{}[\],]/g

/** Finds the context at the end of `before`, the text up to the caret. Returns undefined inside a comment. */
export function findCursorContext(before: string): CursorContext | undefined {
  const lines = before.split('\n')
  return /(^|\s)#/.test(lines.at(-1) ?? '') ? undefined : scan(lines)
}

/** Lists every key of a text with the keys that enclose it. */
export function listKeys(text: string): readonly { readonly path: readonly string[]; readonly key: string }[] {
  const found: { path: readonly string[]; key: string }[] = []
  scan(text.split('\n'), (path, key) => found.push({ path, key }))
  return found
}

function scan(lines: readonly string[], onKey?: (path: readonly string[], key: string) => void): CursorContext {
  /** Keys that open an indented block, and keys that open a bracket. */
  let blocks: { readonly key: string; readonly column: number }[] = []
  const brackets: (string | undefined)[] = []
  let key: string | undefined
  const path = (): string[] => [...blocks.map((block) => block.key), ...brackets.filter((name) => name !== undefined)]
  for (const [index, line] of lines.entries()) {
    if (index < lines.length - 1 && /^\s*(#|$)/.test(line)) continue
    const column = /^[\s-]*/.exec(line)?.[0].length ?? 0
    if (brackets.length === 0) blocks = blocks.filter((block) => block.column < column)
    key = undefined
    for (const [token, name] of line.matchAll(TOKENS)) {
      if (name !== undefined) {
        key = name
        onKey?.(path(), name)
      }
      if (token === '{' || token === '[') brackets.push(key)
      if (token === '}' || token === ']') brackets.pop()
      if ('{}[],'.includes(token)) key = undefined
    }
    if (key !== undefined && brackets.length === 0 && index < lines.length - 1) blocks.push({ key, column })
  }
  return { path: path(), key }
}
