// Imports one text into every lab that can read it, so that their breaking points can be listed together.
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import type { ImportInput } from '../../contract/tools.ts'
import { type ImportError, importText, loadPasteImporters, type TextImport } from './import.ts'
import type { ImportedFiles } from './imported-world.ts'

/** The breaker, limit or route that the user chose from a file in one lab. Other labs may know it by another name. */
export interface ChosenEntry {
  /** The entry's name, followed by its aliases. */
  readonly names: readonly string[]
  /** The names of the entries that were not chosen. */
  readonly others: readonly string[]
  /** The entry's workload, if the file has several. */
  readonly workload?: string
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
  input: ImportInput,
  chosen: ChosenEntry,
): Promise<{ readonly name?: string } | undefined> {
  const importers = await loadMechanismImporters(lab)
  const first = await importText(importers, input)
  if ('failed' in first) return {}
  for (const name of chosen.names) {
    const read = await importText(importers, input, name)
    if (!('failed' in read) && read.some(({ names }) => names)) return { name }
  }
  const isPassedOver = ({ names = [], workload }: TextImport): boolean =>
    workload && chosen.workload !== undefined
      ? workload.name !== chosen.workload
      : chosen.others.includes(names[0] ?? '')
  return first.some(isPassedOver) ? undefined : {}
}

async function readChosen(
  lab: AnyLab,
  input: ImportInput,
  chosen?: ChosenEntry,
): Promise<readonly TextImport[] | ImportError> {
  const entry = chosen ? await findNameInLab(lab, input, chosen) : {}
  return entry ? importText(await loadMechanismImporters(lab), input, entry.name) : []
}

/** Returns why a lab's results are not listed for a file, if the lab read only workloads other than the main one. */
function describeOtherWorkload(lab: AnyLab, reads: readonly TextImport[] | ImportError): string | undefined {
  if ('failed' in reads || reads.length === 0 || !reads.every(({ workload }) => workload?.isMain === false))
    return undefined
  return (
    `The lab “${lab.title}” gives no results, because it cannot read the file’s main workload. ` +
    `For those of ${reads[0]?.names?.[0]}, choose that entry.`
  )
}

/**
 * For a text in which the user chose no entry, returns why a lab's results are not listed, or undefined if they are.
 */
export const explainOtherWorkload = async (lab: AnyLab, input: ImportInput): Promise<string | undefined> =>
  describeOtherWorkload(lab, await readChosen(lab, input))

/**
 * Imports a text into each lab that can read it. Also returns the error of each lab that recognises but rejects it. A
 * lab that can read only a secondary Kubernetes workload is left out, if one of these labs or the caller (`isMainRead`)
 * reads the main one.
 */
export async function importIntoLabs(
  labs: readonly AnyLab[],
  input: ImportInput,
  chosen?: ChosenEntry,
  isMainRead = false,
): Promise<{ readonly imports: readonly LabImport[]; readonly rejections: readonly string[] }> {
  const imports: LabImport[] = []
  const rejections: string[] = []
  const reads = await Promise.all(labs.map(async (lab) => [lab, await readChosen(lab, input, chosen)] as const))
  const asides = reads.map(([lab, read]) => (chosen ? undefined : describeOtherWorkload(lab, read)))
  const hasMain = reads.some(([, read], index) => !('failed' in read) && !asides[index])
  for (const [index, [lab, read]] of reads.entries()) {
    if ('failed' in read) {
      if (read.cause === 'content' && !read.isOtherData)
        rejections.push(`The lab “${lab.title}” cannot read this text, so it gives no results. ${read.failed}`)
      continue
    }
    const aside = (hasMain || isMainRead) && asides[index]
    if (aside) {
      rejections.push(aside)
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
export async function explainUnreadText(labs: readonly AnyLab[], input: ImportInput): Promise<string | undefined> {
  const read = await importText((await Promise.all(labs.map(loadMechanismImporters))).flat(), input)
  return 'failed' in read && read.cause !== 'format' ? read.failed : undefined
}

/** Returns the names of the entry that an import selected as `wanted`, and the names of the other entries. */
export const toChosenEntry = (wanted: string, { aliases = [], names = [], workload }: TextImport): ChosenEntry => ({
  names: [wanted, ...aliases, ...(workload ? [workload.name] : [])],
  ...(workload && { workload: workload.name }),
  others: names.filter((name) => name !== wanted && !aliases.includes(name)),
})

/** Finds the configuration entry named `wanted`, using the first lab whose importer finds it in the text. */
export async function findChosenEntry(
  labs: readonly AnyLab[],
  input: ImportInput,
  wanted: string,
): Promise<ChosenEntry | undefined> {
  for (const lab of labs) {
    const read = await importText(await loadPasteImporters(lab), input, wanted)
    const named = 'failed' in read ? undefined : read.find(({ names }) => names)
    if (named) return toChosenEntry(wanted, named)
  }
  return undefined
}
