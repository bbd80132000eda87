// Lists and reads the files of `--check`, in folders and ZIP archives.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, normalize } from 'node:path'
import type { FoundFile } from '../api/answers/check.ts'
import { formatNumber } from '../base/units.ts'
import { decodeText } from '../scenario/encoding.ts'
import { sizeLimitNotice } from '../scenario/notice.ts'
import { UsageError } from './sim-arguments.ts'
import { readTextFile } from './sim-files.ts'
import { listZipEntries, type ZipEntry } from './zip.ts'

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

const reject = (problem: string): UsageError =>
  new UsageError(`This ZIP archive ${problem}. Extract it, and check the folder.`)

/** Checks an archive's directory against the limits before anything is unpacked. Throws `UsageError` beyond them. */
function listEntries(path: string): readonly ZipEntry[] {
  const tooLarge = `holds more than ${MAX_ARCHIVE_BYTES / 1e6} MB`
  if (statSync(path).size > MAX_ARCHIVE_BYTES) throw reject(tooLarge)
  const entries = new Map<string, ZipEntry>()
  let total = 0
  for (const entry of listZipEntries(readFileSync(path))) {
    total += entry.size
    if (total > MAX_ARCHIVE_BYTES) throw reject(tooLarge)
    if (entries.has(entry.name)) throw reject('has two entries with the same path')
    if (entries.set(entry.name, entry).size > MAX_ENTRIES)
      throw reject(`has more than ${formatNumber(MAX_ENTRIES)} entries`)
  }
  return [...entries.values()]
    .filter(({ name }) => !name.split('/').some((part) => SYSTEM_FILE.test(part)))
    .sort((a, b) => compareNames(a.name, b.name))
}

function readArchive(path: string): readonly FoundFile[] {
  try {
    const entries = listEntries(path)
    if (entries.length === 0) return [{ name: path, problem: 'This ZIP archive has no files.' }]
    return entries.flatMap((entry): FoundFile | [] => {
      const name = `${path}/${entry.name}`
      if (entry.size > MAX_FILE_LENGTH) return { name, problem: sizeLimitNotice(MAX_FILE_LENGTH) }
      if (!name.endsWith('/')) return { name, text: decodeText(entry.read()) }
      const hasFiles = entries.some((other) => other !== entry && other.name.startsWith(entry.name))
      return hasFiles ? [] : { name, problem: 'This folder has no files.' }
    })
  } catch (error) {
    throw error instanceof UsageError ? error : reject('is damaged, encrypted or compressed with an unusual method')
  }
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
