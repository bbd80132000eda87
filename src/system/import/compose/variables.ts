/** Returns the value of a variable, or undefined if it is not set. */
export type Lookup = (name: string) => string | undefined

/** Variables can double each other's length. Real values are far shorter. */
const MAX_VALUE_LENGTH = 50_000
const MAX_NESTING = 20

function findClosingBrace(text: string, from: number): number {
  let open = 1
  for (let at = from; at < text.length; at += 1) {
    if (text[at] === '{') open += 1
    if (text[at] === '}') open -= 1
    if (open === 0) return at
  }
  return -1
}

/**
 * Replaces `$NAME`, `${NAME}` and the forms with `-`, `+` and `?` as Compose does, and adds the variables that lack a
 * value to `unset`. These become empty, except as the port in `db:$PORT`, which marks the word as an address.
 */
export function interpolate(text: string, lookup: Lookup, unset: Set<string>, depth = 0): string {
  const reference = /\$(?:\$|([a-z_]\w*)|\{([a-z_]\w*)(?:(:?)([-+?=])|(?=\})))/gi
  let result = ''
  let from = 0
  for (let match = reference.exec(text); match && result.length < MAX_VALUE_LENGTH; match = reference.exec(text)) {
    const [, bare, braced, colon, operator] = match
    const end = braced ? findClosingBrace(text, reference.lastIndex) + 1 : reference.lastIndex
    if (end === 0 || depth > MAX_NESTING) break
    const argument = (): string => interpolate(text.slice(reference.lastIndex, end - 1), lookup, unset, depth + 1)
    const name = bare ?? braced
    const value = name === undefined ? '$' : lookup(name)
    const isSet = value !== undefined && !(colon && value === '')
    result += text.slice(from, match.index)
    if (operator === '+') result += isSet ? argument() : ''
    else if (isSet) result += value
    else if (operator === '-' || operator === '=') result += argument()
    else {
      unset.add(name!)
      if (/\w:/.test(result.slice(-2))) result += `$${name}`
    }
    from = end
    reference.lastIndex = end
  }
  return (result + text.slice(from)).slice(0, MAX_VALUE_LENGTH)
}

const ASSIGNMENT =
  /^[ \t\uFEFF]*(?:export[ \t]+)?([\w.-]+)[ \t]*[=:][ \t]*(?:'((?:\\'|[^']){0,20000})'|"((?:\\.|[^"\\]){0,20000})"|(.*))/gm
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$', '"': '"', '\\': '\\' }

/** Reads `.env` or an `env_file`. A value may refer to the `outer` variables, or else to earlier lines. */
export function parseEnvFile(text: string, outer: Lookup, unset: Set<string>): ReadonlyMap<string, string> {
  const variables = new Map<string, string>()
  const lookup: Lookup = (name) => outer(name) ?? variables.get(name)
  for (const [, name, literal, quoted, plain = ''] of text.matchAll(ASSIGNMENT)) {
    const value = quoted?.replace(/\\(.)/g, (whole, sign: string) => escapes[sign] ?? whole)
    variables.set(name!, literal ?? interpolate(value ?? plain.split(' #')[0]!.trim(), lookup, unset))
  }
  return variables
}
