import type * as Yaml from 'yaml'
import type { ImportFailure, ImportInput } from '../../contract/tools.ts'
import type { Fields } from './fields.ts'
import { parseJson } from './json.ts'
import { lineAt } from './line-number.ts'
import { cleanPastedText } from './pasted.ts'
import { withPlaces } from './places.ts'
import { countCharacters, inReadingOrder, nameFileIn, type ProjectFile, toFiles } from './project.ts'
import { TextCache } from './text-cache.ts'
import { rewriteFiles, traceFile } from './traced-files.ts'
import type { TracedText } from './traced-text.ts'

/** Parsed YAML documents as plain values. Numbers may be NaN or infinite. */
export type YamlResult =
  /** The valid documents, and an error with its location for each invalid one. */
  | { readonly documents: readonly unknown[]; readonly errors: readonly ImportFailure[] }
  /** The reason why the input could not be read. */
  | (ImportFailure & { readonly unrecognized: true })

/** Maximum input length in characters, which bounds parsing time. */
export const MAX_INPUT_LENGTH = 2_000_000
/** Input up to this length is parsed even if no document matches the filter, so that errors can describe it. */
const SHORT = 100_000
/** Maximum nesting depth of lists and objects. */
const MAX_DEPTH = 100
/** Bounds the text that aliases stand for, so that a small Compose file may reuse its anchors more than 100 times. */
const MAX_EXPANDED_LENGTH = 100_000_000
const MAX_ALIAS_COUNT = 5000
/** Matches a line whose indentation or block indicators imply excessive nesting. */
const NESTING = new RegExp(`^[-?: \\t]{${4 * MAX_DEPTH}}`, 'm')

/** Matches the start of JSON Lines, such as a k6 log. */
const JSON_LINES = /^\{".*\}\r?\n\{"/

const reasons: Readonly<Record<string, string>> = {
  ALIAS_PROPS: 'an alias may not have a tag or an anchor',
  BAD_ALIAS: 'invalid alias',
  BAD_INDENT: 'the indentation is inconsistent, or an earlier bracket is not closed',
  BLOCK_AS_IMPLICIT_KEY: 'a nested key cannot be on the same line as its parent',
  BLOCK_IN_FLOW: 'an indented block cannot appear inside brackets',
  KEY_OVER_1024_CHARS: 'a key is too long',
  MISSING_CHAR: 'a comma, quote or bracket is missing',
  MULTILINE_IMPLICIT_KEY: 'a key cannot span several lines',
  MULTIPLE_ANCHORS: 'a value has two anchors',
  MULTIPLE_DOCS: 'there is more than one document',
  MULTIPLE_TAGS: 'a value has two tags',
  TAB_AS_INDENT: 'a tab is used as indentation',
  UNEXPECTED_TOKEN: 'unexpected token',
}

/** Describes an error code of the `yaml` parser. */
export const describeYamlError = (code: string): string => reasons[code] ?? 'syntax error'

/** Splits a file at `---` and records each document's starting line. */
function documentsOf(file: ProjectFile) {
  let line = 1
  return traceFile(file)
    .split(/^(?=---(?:\s|$))/m)
    .map((text) => {
      const document = { file, text, line }
      line += text.text.split('\n').length - 1
      return document
    })
}

/** Matches Helm template syntax outside quotes and comments. */
export const HELM_TEMPLATE =
  /^[^#'"\n]*\{\{-?\s*(?:[.$(]|\/\*|(?:include|template|if|else|end|range|with|define|toYaml|default|printf|tpl)\b)/m

/**
 * Parses JSON or YAML 1.2 (core schema, with merge keys). An invalid document does not affect the others. For speed,
 * only documents that match `mention` are parsed. A value with one of the `tags` is read as `{ [tag]: value }`.
 * Never throws.
 */
export async function readYaml(input: ImportInput, mention = /\S/, tags: readonly string[] = []): Promise<YamlResult> {
  // YAML allows a lone CR as a line break, but the parser does not.
  const files = rewriteFiles(toFiles(input), (text) => cleanPastedText(text).replace(/\r(?!\n)/g, '\n'))
  const length = countCharacters(files)
  if (files.every(({ text }) => text.trim() === '')) return unreadable('There is nothing to read: the text is empty.')
  if (length > MAX_INPUT_LENGTH) return unreadable('The text is longer than 2 million characters.')
  if (files.length === 1) {
    const { text } = files[0]!
    const json = parsedJson(traceFile(files[0]!))
    if (json !== undefined) return deeper(json, MAX_DEPTH) ? tooDeep : { documents: [json], errors: [] }
    // The parser would build an error for every line of a log.
    if (JSON_LINES.test(text)) return unreadable('This text has one JSON value per line. Import a single document.')
  }
  const yaml = await import('yaml')
  const parts = inReadingOrder(files).flatMap(documentsOf)
  const mentioned = parts.filter((part) => mention.test(part.text.text))
  if (mentioned.length === 0 && length > SHORT) return { documents: [], errors: [] }
  const read = (mentioned.length > 0 ? mentioned : parts).map(({ file, line, text }) => {
    const values = documentIn(yaml, text, line, tags)
    return 'failed' in values ? { ...values, failed: nameFileIn(values.failed, file, files) } : values
  })
  const documents = read.flatMap((item) => ('failed' in item ? [] : item))
  const errors = read.filter((item) => 'failed' in item)
  if (documents.length > 0) return { documents, errors }
  return { ...unreadable('There is nothing to read: the text contains no values.'), ...errors[0] }
}

/** Fast path for JSON. Returns undefined for other or excessively nested input. */
function parsedJson(json: TracedText): unknown {
  if (!/^\s*[{[]/.test(json.text) || nestsTooDeep(json.text)) return undefined
  try {
    return parseJson(json)
  } catch {
    return undefined
  }
}

/** The syntax trees of a text, with its first error. */
interface Parsed {
  readonly documents: readonly Yaml.Document.Parsed[]
  readonly error: { readonly reason: string; readonly offset: number } | undefined
}

function parse(yaml: typeof Yaml, text: string, tags: readonly string[]): Parsed {
  const { isNode, isScalar, parseAllDocuments, visit, YAMLMap } = yaml
  // The parser's duplicate key check is quadratic, so it is done below with a set.
  const found = parseAllDocuments(text, {
    schema: 'core',
    merge: true,
    prettyErrors: false,
    logLevel: 'error',
    uniqueKeys: false,
  })
  const documents = Array.isArray(found) ? found : []
  const twice: number[] = []
  for (const document of documents) {
    visit(document, {
      Pair: (_, pair) => {
        const { value } = pair
        if (!isNode(value) || !tags.includes(value.tag ?? '')) return
        const wrapper = Object.assign(new YAMLMap(), { anchor: 'anchor' in value ? value.anchor : undefined })
        wrapper.set(value.tag, Object.assign(value, { tag: undefined, anchor: undefined }))
        pair.value = wrapper
      },
      Map: (_, map) => {
        const keys = new Set<unknown>()
        for (const { key } of map.items) {
          if (isScalar(key) && keys.has(key.value)) twice.push(key.range?.[0] ?? 0)
          keys.add(isScalar(key) ? key.value : key)
        }
      },
    })
  }
  const [first] = documents.flatMap(({ errors }) => errors)
  if (first) return { documents, error: { reason: describeYamlError(first.code), offset: first.pos[0] } }
  return { documents, error: twice[0] === undefined ? undefined : { reason: 'duplicate key', offset: twice[0] } }
}

/** Every lab's importers read the same documents, several times each. */
const parsedTexts = new TextCache<Parsed>(MAX_INPUT_LENGTH)

/** Returns a document's value as a list of at most one element, or an error. */
function documentIn(
  yaml: typeof Yaml,
  source: TracedText,
  line: number,
  tags: readonly string[],
): unknown[] | ImportFailure {
  const { text } = source
  if (HELM_TEMPLATE.test(text))
    return { failed: 'This is a Helm template. Paste the output of `helm template` instead.', code: 'helmTemplate' }
  if (nestsTooDeep(text)) return { failed: tooDeep.failed }
  try {
    const { documents, error } =
      tags.length > 0 ? parse(yaml, text, tags) : parsedTexts.get(text, () => parse(yaml, text, tags))
    if (error) {
      const failed = `Line ${line - 1 + lineAt(text, error.offset)} is not valid YAML: ${error.reason}.`
      return { failed, code: 'invalidYaml' }
    }
    const maxAliasCount = Math.min(MAX_ALIAS_COUNT, Math.max(100, MAX_EXPANDED_LENGTH / text.length))
    const values = documents.map((document) => document.toJS({ maxAliasCount }) as unknown)
    if (values.some((value) => deeper(value, MAX_DEPTH))) return { failed: tooDeep.failed }
    for (const [index, { contents }] of documents.entries()) recordPlaces(yaml, source, contents, values[index])
    return values.filter((value) => value !== null)
  } catch {
    return { failed: 'The text cannot be read: it has circular or excessive aliases, or is nested too deeply.' }
  }
}

/** Records the places of the mappings and lists that a node was converted to. An alias has those of its anchor. */
function recordPlaces(yaml: typeof Yaml, text: TracedText, node: unknown, value: unknown): void {
  if (!yaml.isCollection(node) || typeof value !== 'object' || value === null) return
  function written(part: unknown): TracedText | undefined {
    if (!yaml.isScalar(part) || !part.range) return undefined
    const own = text.slice(part.range[0], part.range[1])
    return part.type?.startsWith('BLOCK') ? own.slice(own.text.indexOf('\n') + 1) : own
  }
  const items = new Map(
    node.items.map((item, index): [string, { readonly key?: unknown; readonly value: unknown }] =>
      yaml.isPair(item)
        ? [yaml.isScalar(item.key) ? (item.key.source ?? '') : '', item]
        : [String(index), { value: item }],
    ),
  )
  withPlaces(value, (name) => {
    const own = items.get(name)
    if (own) return { key: written(own.key), value: written(own.value) }
    return items.has('<<') && name in value ? { key: written(items.get('<<')?.key), isMerged: true } : undefined
  })
  for (const [name, item] of items) recordPlaces(yaml, text, item.value, (value as Fields)[name])
}

const unreadable = (failed: string) => ({ failed, unrecognized: true }) as const
const tooDeep = unreadable(`The text cannot be read: it is nested more than ${MAX_DEPTH} levels deep.`)

/**
 * Detects excessive nesting before parsing. The recursive parser would exhaust the stack, and compiling a regular
 * expression at that point aborts V8. Brackets inside strings also count.
 */
export function nestsTooDeep(text: string): boolean {
  let open = 0
  for (let at = 0; at < text.length && open <= MAX_DEPTH; at += 1) {
    const sign = text[at]
    if (sign === '[' || sign === '{') open += 1
    else if ((sign === ']' || sign === '}') && open > 0) open -= 1
  }
  return open > MAX_DEPTH || NESTING.test(text)
}

/** Whether nesting exceeds `max`. Stops at the first such path, so cycles terminate. */
function deeper(value: unknown, max: number): boolean {
  if (typeof value !== 'object' || value === null) return false
  return max === 0 || Object.values(value).some((item) => deeper(item, max - 1))
}
