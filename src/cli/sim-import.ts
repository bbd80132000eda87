import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { readSystem } from '../api/config.ts'
import { SPEC, specOfLab } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { isFolderSource, isSearchedFolder, MAX_SOURCE_LENGTH, type SpecFile } from '../contract/system/spec-import.ts'
import { quoteUntrusted, sizeLimitNotice } from '../scenario/notice.ts'
import { type CliArguments, UsageError } from './sim-arguments.ts'
import { readTextFile } from './sim-files.ts'

/** What the files of `--import` give. */
export interface Imported {
  readonly settings: ParamValues
  readonly resourceName?: string | undefined
  readonly importNotices: readonly string[]
}

/** Splits `file#name`, unless a file has that whole name. */
export function splitImport(input: string): { readonly path: string; readonly wanted: string | undefined } {
  const [, path = input, wanted] = existsSync(input) ? [] : (/^(.+)#(.+)$/.exec(input) ?? [])
  return { path, wanted }
}

const parseRatio = (text: string): number => (text.endsWith('%') ? Number(text.slice(0, -1)) / 100 : Number(text))

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile()

/** Lists the files in a folder and its subfolders that an import looks at. Links to folders are not followed. */
function listFolder(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (!entry.isDirectory()) return isFolderSource(entry.name) && isFile(path) ? path : []
    return isSearchedFolder(entry.name) ? (tryReading(() => listFolder(path)) ?? []) : []
  })
}

/** A project often has files that only a container may read, such as a database's volume. */
function tryReading<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

function readSources(input: string): readonly SpecFile[] {
  const { path, wanted } = splitImport(input)
  if (wanted !== undefined || !existsSync(path) || !statSync(path).isDirectory())
    return [{ name: path, text: readTextFile(path, MAX_SOURCE_LENGTH), target: wanted }]
  const names = tryReading(() => listFolder(path))?.toSorted() ?? []
  if (names.length === 0)
    throw new UsageError(`The folder ${quoteUntrusted(path)} has no readable YAML, JSON or Mermaid file.`)
  if (names.reduce((sum, name) => sum + statSync(name).size, 0) > MAX_SOURCE_LENGTH)
    throw new UsageError(`${path}: ${sizeLimitNotice(MAX_SOURCE_LENGTH)}`)
  return names.map((name) => ({ name, text: readTextFile(name, MAX_SOURCE_LENGTH), isInFolder: true }))
}

/** Builds a system from the files, or merges them into the one that a file, link or preset gives. */
export async function importSystem(args: CliArguments, lab: AnyLab): Promise<Imported> {
  const files = args.import.flatMap(readSources)
  const rate = args['sampling-rate']
  const { notices, text } = await readSystem(lab, files, {
    current: (args.source ?? args.system ?? args.preset) === undefined ? undefined : specOfLab(lab),
    samplingRate: rate === undefined ? undefined : parseRatio(rate),
    name: args.import.length === 1 && files[0]?.isInFolder ? basename(resolve(args.import[0]!)) : undefined,
    keepPaths: args['keep-paths'],
    omit: args.omit,
    readFile: (path) => (isFile(path) ? tryReading(() => readTextFile(path, MAX_SOURCE_LENGTH)) : undefined),
  })
  return { settings: { [SPEC]: text }, importNotices: notices }
}
