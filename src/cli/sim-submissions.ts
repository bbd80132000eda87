// Lists and reads the files of `--check`, in folders and ZIP archives.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, normalize } from 'node:path'
import { type UnzipFileInfo, unzipSync } from 'fflate'
import type { FoundFile } from '../api/answers/check.ts'
import { formatNumber } from '../base/units.ts'
import { decodeText } from '../scenario/encoding.ts'
import { sizeLimitNotice } from '../scenario/notice.ts'
import { UsageError } from './sim-arguments.ts'
import { readTextFile } from './sim-files.ts'

/** A browser stores about 5 million characters, and a backup indents them. */
export const MAX_FILE_LENGTH = 20_000_000
/** An archive is unpacked in memory. These limits allow a thousand learners five files and 200 kB each. */
const MAX_ENTRIES = 5000
const MAX_ARCHIVE_BYTES = 200_000_000

/** What operating systems and archivers leave in a folder. */
const SYSTEM_FILE = /^(\.(?!\.?$)|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i

const compareNames = new Intl.Collator('en', { numeric: true }).compare

/** Lists the files in a folder and its subfolders. Anything else, including a folder without files, stands for itself. */
function listFiles(path: string): readonly string[] {
  try {
    const files = readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !SYSTEM_FILE.test(name))
      .sort((a, b) => compareNames(a.name, b.name))
      .flatMap((entry) => (entry.isDirectory() ? listFiles(join(path, entry.name)) : join(path, entry.name)))
    return files.length > 0 ? files : [normalize(path)]
  } catch {
    return [normalize(path)]
  }
}

/** Checks an archive's directory against the limits before it unpacks anything. Throws `UsageError`. */
function unpack(path: string): Readonly<Record<string, Uint8Array>> {
  const reject = (problem: string): UsageError =>
    new UsageError(`This ZIP archive ${problem}. Extract it, and check the folder.`)
  const tooLarge = `holds more than ${MAX_ARCHIVE_BYTES / 1e6} MB`
  if (statSync(path).size > MAX_ARCHIVE_BYTES) throw reject(tooLarge)
  const names = new Set<string>()
  let total = 0
  function count({ name, size, originalSize }: UnzipFileInfo): boolean {
    total += Math.max(size, originalSize)
    if (total > MAX_ARCHIVE_BYTES) throw reject(tooLarge)
    if (names.has(name)) throw reject('has two entries with the same path')
    if (names.add(name).size > MAX_ENTRIES) throw reject(`has more than ${formatNumber(MAX_ENTRIES)} entries`)
    return false
  }
  try {
    const bytes = readFileSync(path)
    unzipSync(bytes, { filter: count })
    return unzipSync(bytes)
  } catch (error) {
    throw error instanceof UsageError ? error : reject('is damaged, encrypted or compressed with an unusual method')
  }
}

/** macOS writes names in UTF-8 without saying so, and they then arrive as Latin-1. */
const decodeName = (name: string): string =>
  (/[\u0100-\uFFFF]/.test(name) ? name : decodeText(Buffer.from(name, 'latin1'))).replaceAll('\\', '/')

function readArchive(path: string): readonly FoundFile[] {
  const entries = Object.entries(unpack(path))
    .map(([name, bytes]) => ({ entry: decodeName(name), bytes }))
    .filter(({ entry }) => !entry.split('/').some((part) => SYSTEM_FILE.test(part)))
    .sort((a, b) => compareNames(a.entry, b.entry))
  if (entries.length === 0) return [{ name: path, problem: 'This ZIP archive has no files.' }]
  return entries.flatMap(({ entry, bytes }): FoundFile | [] => {
    const name = `${path}/${entry}`
    if (bytes.length > MAX_FILE_LENGTH) return { name, problem: sizeLimitNotice(MAX_FILE_LENGTH) }
    if (!entry.endsWith('/')) return { name, text: decodeText(bytes) }
    const hasFiles = entries.some((other) => other.entry !== entry && other.entry.startsWith(entry))
    return hasFiles ? [] : { name, problem: 'This folder has no files.' }
  })
}

function readPath(name: string): readonly FoundFile[] {
  if (!existsSync(name)) return [{ name, problem: 'There is no such file.' }]
  if (statSync(name).isDirectory()) return [{ name, problem: 'This folder has no files.' }]
  try {
    return /\.zip$/i.test(name) ? readArchive(name) : [{ name, text: readTextFile(name, MAX_FILE_LENGTH) }]
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return [{ name, problem: error.message }]
  }
}

/** Reads a file, or every file of a folder or an archive. Nothing is written to disk. */
export function readSubmissions(path: string): readonly FoundFile[] {
  const root = normalize(path)
  const folder = /^\.[\\/]?$/.test(root) ? '' : root
  return listFiles(path)
    .flatMap(readPath)
    .map((file) => (file.name === root ? file : { ...file, folder }))
}
