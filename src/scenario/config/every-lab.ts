// Imports one text into every lab that can read it, so that their breaking points can be listed together.
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { locateInFiles } from '../../formats/syntax/project.ts'
import { type ImportError, importText, loadPasteImporters, type TextImport } from './import.ts'
import type { ImportedFiles } from './imported-world.ts'

/** The breaker, limit or route that the user chose from a file in one lab. Other labs may know it by another name. */
export interface ChosenEntry {
  /** The entry's name, followed by its aliases. */
  readonly names: readonly string[]
  /** The names of the entries that were not chosen. */
  readonly others: readonly string[]
}

export interface LabImport extends ImportedFiles {
  readonly lab: AnyLab
  readonly notices: readonly string[]
  /** The result of each importer that read the text. */
  readonly reads: readonly TextImport[]
}

const loadMechanismImporters = async (lab: AnyLab) =>
  (await loadPasteImporters(lab)).filter(({ group }) => group === 'mechanism')

/**
 * Finds the name by which a lab knows the breaker, limit or route that the user chose. If the lab lacks it, the result
 * has no name, which selects the lab's first entry. Returns undefined if the user passed over that first entry.
 */
export async function findNameInLab(
  lab: AnyLab,
  text: string,
  chosen: ChosenEntry,
): Promise<{ readonly name?: string } | undefined> {
  const importers = await loadMechanismImporters(lab)
  const first = await importText(importers, text)
  if ('failed' in first) return {}
  for (const name of chosen.names) {
    const read = await importText(importers, text, name)
    if (!('failed' in read) && read.some(({ names }) => names)) return { name }
  }
  return first.some(({ names = [] }) => chosen.others.includes(names[0] ?? '')) ? undefined : {}
}

async function readChosen(
  lab: AnyLab,
  text: string,
  chosen?: ChosenEntry,
): Promise<readonly TextImport[] | ImportError> {
  const entry = chosen ? await findNameInLab(lab, text, chosen) : {}
  return entry ? importText(await loadMechanismImporters(lab), text, entry.name) : []
}

/** Imports a text into each lab that can read it. Also returns the error of each lab that recognises but rejects it. */
export async function importIntoLabs(
  labs: readonly AnyLab[],
  text: string,
  chosen?: ChosenEntry,
): Promise<{ readonly imports: readonly LabImport[]; readonly rejections: readonly string[] }> {
  const imports: LabImport[] = []
  const rejections: string[] = []
  const reads = await Promise.all(labs.map(async (lab) => [lab, await readChosen(lab, text, chosen)] as const))
  for (const [lab, read] of reads) {
    if ('failed' in read) {
      if (read.cause === 'content' && !read.isOtherData)
        rejections.push(`The lab “${lab.title}” cannot read this text, so it gives no results. ${read.failed}`)
      continue
    }
    const given = read.flatMap(({ set }) => Object.entries(set)).filter(([, value]) => value !== undefined)
    if (given.length === 0) continue
    imports.push({
      lab,
      settings: Object.fromEntries(given) as ParamValues,
      sources: Object.assign({}, ...(await Promise.all(read.map((each) => each.findSources())))),
      reads: read,
      notices: read.flatMap(({ notices }) => notices),
    })
  }
  return { imports, rejections }
}

/** Says why no lab reads a text, if the cause is known: its size, a syntax error or an unsupported format. */
export async function explainUnreadText(labs: readonly AnyLab[], text: string): Promise<string | undefined> {
  const read = await importText((await Promise.all(labs.map(loadMechanismImporters))).flat(), text)
  return 'failed' in read && read.cause !== 'format' ? locateInFiles(read.failed, text) : undefined
}

/** Returns the names of the entry that an import selected as `wanted`, and the names of the other entries. */
export const toChosenEntry = (wanted: string, { aliases = [], names = [] }: TextImport): ChosenEntry => ({
  names: [wanted, ...aliases],
  others: names.filter((name) => name !== wanted && !aliases.includes(name)),
})

/** Finds the configuration entry named `wanted`, using the first lab whose importer finds it in the text. */
export async function findChosenEntry(
  labs: readonly AnyLab[],
  text: string,
  wanted: string,
): Promise<ChosenEntry | undefined> {
  for (const lab of labs) {
    const read = await importText(await loadPasteImporters(lab), text, wanted)
    const named = 'failed' in read ? undefined : read.find(({ names }) => names)
    if (named) return toChosenEntry(wanted, named)
  }
  return undefined
}
