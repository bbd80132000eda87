// A project is a list of named files that form one configuration. A paste is a project with one file.

import type { ImportInput, NamedText } from '../../contract/tools.ts'
import { lineAt } from './line-number.ts'
import { folderOf } from './paths.ts'
import type { TracedText } from './traced-text.ts'

export interface ProjectFile extends NamedText {
  /** It came with its folder, so the user chose neither the file nor its position. */
  readonly isInFolder?: boolean
  /** If an import has rewritten the user's file, `text` with its positions in that file. */
  readonly rewritten?: TracedText
}

/** A later file takes precedence. */
export type Project = readonly ProjectFile[]

type Format = 'kubernetes' | 'spring' | 'terraform' | 'envoy' | 'nginx'

const SPRING_FILE = /^(?:application|bootstrap)(?:-(.+))?\.(?:ya?ml|properties)$/
/** A format shows itself within this many characters. */
const SAMPLE_LENGTH = 100_000

const BYTE_ORDER_MARK = '\uFEFF'

export const PASTED_NAME = 'configuration'

export const toPastedFile = (text: string): ProjectFile => ({ name: PASTED_NAME, text })

/** Returns the files of an input, without their byte order marks. */
export function toFiles(input: ImportInput): Project {
  if (typeof input === 'string') return [toPastedFile(input)]
  return mapTexts(input, (text) => (text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text))
}

/** Rewrites each file's text. A file that does not change keeps its identity. */
export const mapTexts = (files: Project, rewrite: (text: string, file: ProjectFile) => string): Project =>
  files.map((file) => {
    const text = rewrite(file.text, file)
    return text === file.text ? file : { ...file, text }
  })

export const hasSameTexts = (a: Project, b: Project): boolean =>
  a.length === b.length && a.every(({ text }, index) => text === b[index]!.text)

export const countCharacters = (files: Project): number => files.reduce((sum, { text }) => sum + text.length, 0)

export const hasMatch = (files: Project, pattern: RegExp): boolean => files.some(({ text }) => pattern.test(text))

/** A range of offsets in one of a project's files. */
export interface FileSpan {
  readonly file: ProjectFile
  readonly start: number
  readonly end: number
}

/** Lists the matches of a global pattern, in reading order. */
export function* matchFiles(files: Project, pattern: RegExp): Generator<FileSpan & { match: RegExpExecArray }> {
  for (const file of inReadingOrder(files))
    for (const match of file.text.matchAll(pattern))
      yield { file, start: match.index, end: match.index + match[0].length, match }
}

export const replaceSpan = (files: Project, { end, file, start }: FileSpan, replacement: string): Project =>
  mapTexts(files, (text, own) => (own === file ? text.slice(0, start) + replacement + text.slice(end) : text))

export const baseNameOf = ({ name }: ProjectFile): string => name.split(/[\\/]/).at(-1) ?? name

export const stemOf = (file: ProjectFile): string => baseNameOf(file).replace(/\.\w+$/, '')

/** Whether a file has a name that Spring Boot looks for, with or without a profile. */
export const hasSpringName = (file: ProjectFile): boolean => SPRING_FILE.test(baseNameOf(file))

/** Whether a file is built into its application's jar, and so is on the classpath. */
export const isPackaged = (file: ProjectFile): boolean => /\bsrc\/main\/resources\b/.test(folderOf(file))

/**
 * The profile of a file such as `application-prod.yml`, or of `orders-prod.yml` if `orders.yml` is among the others.
 */
export function springProfileOf(file: ProjectFile, others: readonly ProjectFile[] = []): string | undefined {
  const stem = stemOf(file)
  const [base] = others
    .map(stemOf)
    .filter((other) => stem.startsWith(`${other}-`))
    .sort()
  return SPRING_FILE.exec(baseNameOf(file))?.[1] ?? (base && stem.slice(base.length + 1))
}

/** Whether a text has a directive that ends as those of NGINX do. */
export const isNginxText = (text: string): boolean => /\S;[ \t]*(?:$|[#}])/m.test(text)

export const isKustomization = ({ name, text }: ProjectFile): boolean =>
  /(?:kustomization\.ya?ml|\bKustomization)$/.test(name) || /^kind: *Kustomization\b/m.test(text)

/** Whether a file is a kustomization that can change the settings of its resources. */
export const isOverlay = ({ name, text }: ProjectFile): boolean =>
  (isKustomization({ name, text }) || /^(?:resources|bases):/m.test(text)) &&
  /^(?:patches\w*|replacements|components|transformers|replicas):(?![ \t]*(?:\d|\[\]))/m.test(text)

/**
 * Whether a project is a kustomization without its resources, or has one whose resources are in another folder or
 * repository.
 */
export function listsOtherFolders(files: Project): boolean {
  const lists = [...matchFiles(files, /^(?:resources|bases):\s*?(\[.*|(?:\r?\n[ \t]*[-#].*)+)/gm)]
  const paths = lists.flatMap(({ match: [, list] }) => list!.replace(/#.*/g, '').match(/[\w.][^\s,'"\]]*/g) ?? [])
  const isAlone = files.length === 1
  const isPaths = paths.length > 0 && !paths.some((path) => path.endsWith(':'))
  return isPaths && paths.some((path) => isAlone || /^\.\.|:\/\//.test(path) || !/\.(?:ya?ml|json)$/.test(path))
}

/** Returns a file's format, if it is one whose files refer to each other. */
export function formatOf(file: ProjectFile): Format | undefined {
  const name = baseNameOf(file)
  const text = file.text.slice(0, SAMPLE_LENGTH)
  if (
    text.trim() === '' ||
    /\.(?:java|[cm]?[jt]s|go|cs|py|scala|sh|csv|log|[jt]sx|s?css|sql|php|rs|c|h|cpp)$/i.test(name)
  )
    return undefined
  if (/\bkind["']?: *["']?[A-Z]/.test(text) || isKustomization(file) || isOverlay(file)) return 'kubernetes'
  if (SPRING_FILE.test(name) || /^(?:resilience4j|management|spring|bucket4j)[.:]/m.test(text)) return 'spring'
  if (name.endsWith('.tf')) return 'terraform'
  if (/\.(?:ya?ml|json)$/i.test(name)) return text.includes('type.googleapis.com/envoy.') ? 'envoy' : undefined
  return isNginxText(text) ? 'nginx' : undefined
}

/** What a project defines only once. Two files with the same definition are alternatives. */
const definitions: Partial<Record<Format, RegExp>> = {
  nginx: /^[ \t]*(?:(http|upstream +[\w.-]+)\s*\{|limit_req_zone\s[^;]{0,200}(zone=[\w.-]+))/gm,
  terraform: /^(resource +"\w+" +"[\w-]+")/gm,
  envoy: /\b(static_resources)"?:/g,
}

export function listDefinitions({ text }: ProjectFile, format: Format): readonly string[] {
  const pattern = definitions[format]
  return pattern ? [...new Set([...text.matchAll(pattern)].map(([, a, b]) => a ?? b!))] : []
}

function hasAlternatives(files: readonly ProjectFile[], format: Format): boolean {
  // The same file can be given twice, the second time to select an entry.
  const distinct = new Map(files.map((file) => [`${file.name}\n${file.text}`, file]))
  const names = [...distinct.values()].flatMap((file) => listDefinitions(file, format))
  return new Set(names).size < names.length
}

/** Groups the files that form one configuration. A group has the position of its last file. */
export function groupFiles<File extends ProjectFile>(files: readonly File[]): readonly (readonly File[])[] {
  const formats = files.map(formatOf)
  const grouped = new Map<File, readonly File[]>()
  for (const format of new Set(formats)) {
    const group = files.filter((_, index) => formats[index] === format)
    if (format && !hasAlternatives(group, format)) for (const file of group) grouped.set(file, group)
  }
  return files.map((file) => grouped.get(file) ?? [file]).filter((group, index) => group.at(-1) === files[index])
}

/**
 * Sorts files so that later ones override earlier ones. Locations are those of Spring Boot's `ConfigDataEnvironment`.
 */
function sortSpringFiles(files: readonly ProjectFile[]): readonly ProjectFile[] {
  const isBase = (file: ProjectFile): boolean => hasSpringName(file) && !springProfileOf(file)
  // Files that the user lists keep their order, wherever they are.
  const hasLocations = files.every(({ isInFolder }) => isInFolder)
  // The first test that tells two files apart decides, and the file that passes it wins.
  const tests: readonly ((file: ProjectFile) => boolean)[] = [
    (file) => !isBase(file),
    (file) => stemOf(file) !== 'bootstrap',
    (file) => hasLocations && !isPackaged(file),
    (file) => hasLocations && /(?:^|\/)config$/.test(folderOf(file)),
    (file) => isBase(file) && file.name.endsWith('.properties'),
  ]
  return files.toSorted((a, b) => tests.map((test) => Number(test(a)) - Number(test(b))).find(Boolean) ?? 0)
}

export const isSpringProject = (files: Project): boolean =>
  files.length > 1 && files.some((file) => formatOf(file) === 'spring')

/**
 * Orders files as readers need them. Spring Boot's are layered, so the one that takes precedence is last. Other readers
 * select the first entry, so there it is first.
 */
export const inReadingOrder = (files: Project): Project =>
  isSpringProject(files) ? sortSpringFiles(files) : files.toReversed()

/** Adds a file's name to each line number in a message about it, if its project has other files. */
export const nameFileIn = (message: string, { name }: ProjectFile, files: Project): string =>
  files.length > 1 ? message.replace(/\bline \d+/gi, (line) => `${line} of ${name}`) : message

/** Returns "Line 7", or "Line 7 of app.yaml" if the project has several files. */
export const describeLine = ({ file, start }: Pick<FileSpan, 'file' | 'start'>, files: Project): string =>
  nameFileIn(`Line ${lineAt(file.text, start)}`, file, files)
