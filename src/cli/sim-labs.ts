import { existsSync } from 'node:fs'
import type { AnyLab } from '../contract/lab.ts'
import { loadAllLabs, loadLabsFor } from '../labs/catalog.ts'
import { labIdInLink } from '../scenario/sharing/codec.ts'
import { MAX_FILE_LENGTH } from '../scenario/sharing/file.ts'
import type { CliArguments } from './sim-arguments.ts'
import { readTextFile } from './sim-files.ts'

/** Returns undefined for a file that names no lab. Reading it as a scenario reports why. */
function labIdInFile(path: string): string | undefined {
  try {
    return String((JSON.parse(readTextFile(path, MAX_FILE_LENGTH)) as { readonly lab: unknown }).lab)
  } catch {
    return undefined
  }
}

/** Loads only the lab that a command names, because loading all of them takes longer than most runs. */
export function loadLabsOfCommand({ drill, lab, shows, source, system }: CliArguments): Promise<readonly AnyLab[]> {
  if (shows === 'schema') return loadAllLabs()
  if (source !== undefined) return loadLabsFor(existsSync(source) ? labIdInFile(source) : labIdInLink(source))
  return loadLabsFor(lab ?? ((system ?? drill) === undefined ? undefined : 'system'))
}
