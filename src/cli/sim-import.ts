import { existsSync } from 'node:fs'
import { readSystem } from '../api/config.ts'
import { SPEC, specOfLab } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { MAX_SOURCE_LENGTH } from '../contract/spec-import.ts'
import type { CliArguments } from './sim-arguments.ts'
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

/** Builds a system from the files, or merges them into the one that a file, link or preset gives. */
export async function importSystem(args: CliArguments, lab: AnyLab): Promise<Imported> {
  const files = args.import.map(splitImport).map(({ path, wanted }) => ({
    name: path,
    text: readTextFile(path, MAX_SOURCE_LENGTH),
    target: wanted,
  }))
  const rate = args['sampling-rate']
  const { notices, text } = await readSystem(lab, files, {
    current: (args.source ?? args.system ?? args.preset) === undefined ? undefined : specOfLab(lab),
    samplingRate: rate === undefined ? undefined : parseRatio(rate),
    omit: args.omit,
  })
  return { settings: { [SPEC]: text }, importNotices: notices }
}
