// Lists what a project's own values decide for each of its workloads, breakers, locations and routes. Nothing is run.
import { formatList } from '../../base/word-list.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { applyDependentBounds, type ParamValues } from '../../contract/param.ts'
import type { ImportRules } from '../../contract/tools.ts'
import { countCharacters, type Project } from '../../formats/syntax/project.ts'
import { calculateResult, toUnanswered } from '../breaking-points/calculate.ts'
import { isConfigured, type ListedResult, mergeResults } from '../breaking-points/list.ts'
import type { BreakingPointResult } from '../breaking-points/result.ts'
import { withValues } from '../breaking-points/test-run-plan.ts'
import { importText, listSources, loadPasteImporters, type TextImport } from './import.ts'
import { buildImportedWorld } from './imported-world.ts'
import { indexWorkloads } from './workload-index.ts'

/** Bounds the characters that each importer reads again for further entries, because the user is waiting. */
const MAX_REREAD_LENGTH = 2_000_000
/** With more entries than this, each is read from only the manifests that mention it. */
const MAX_WHOLE_READS = 10

export interface EntryResults {
  readonly listed: readonly ListedResult[]
  /** Says which entries have no results, if any. */
  readonly notices: readonly string[]
  /** What the importers read for the first or chosen entry, by the lab's ID. */
  readonly reads: Readonly<Record<string, readonly TextImport[]>>
}

export interface EntryOptions {
  readonly loadRules: (lab: AnyLab) => Promise<ImportRules>
  /** The entry that the user chose in each lab, by the lab's ID. If given, no other entry is read. */
  readonly chosen?: Readonly<Record<string, string | undefined>> | undefined
  /** The IDs of the labs whose first or chosen entry the caller searches. Only its file's problems are listed. */
  readonly searched?: readonly string[]
}

/** Removes a result's test runs, which only the entry that is being searched gets. */
const withoutRuns = ({ whatIf, ...result }: BreakingPointResult): BreakingPointResult => ({
  ...result,
  holds: null,
  breaks: null,
  ...(whatIf && { whatIf: { ...whatIf, holds: null, breaks: null } }),
})

function listResults(lab: AnyLab, rules: ImportRules, read: TextImport, isSearched: boolean): readonly ListedResult[] {
  const declared = rules.breakingPoints
  const imported = { settings: read.set as ParamValues, sources: listSources(read) }
  if (!declared || !isConfigured(declared, imported)) return []
  const world = buildImportedWorld(lab, rules, imported)
  const params = withValues(applyDependentBounds(lab.params, world.scenario.params), declared.calm)
  const assumed = Object.keys(world.assumed)
  const problems = (read.problems ?? []).map(({ point: about, text, ...title }): BreakingPointResult => {
    const point = declared.points.find(({ key }) => key === about)!
    return { ...toUnanswered({ lab, point, params }), ...title, status: 'inapplicable', working: text, isProblem: true }
  })
  const calculated = (isSearched ? [] : declared.points)
    .map((point) => calculateResult({ lab, point, params }, { assumed, unread: read.unread }))
    .filter((result) => result !== undefined)
    .filter(
      ({ blockedBy = [], isProblem, working }) =>
        isProblem ?? working ?? blockedBy.some((key) => read.unread.includes(key)),
    )
  const entry = read.wanted ?? read.names?.[0]
  const isSecondary = read.workload?.isMain === false || entry !== read.names?.[0]
  const subject = { lab, entry, isSecondary, assumed, reads: [read] }
  return [...problems, ...calculated.map(withoutRuns)].map((result) => ({ ...subject, result }))
}

async function readLab(lab: AnyLab, files: Project, { chosen, loadRules, searched = [] }: EntryOptions) {
  const importers = (await loadPasteImporters(lab)).filter(({ group }) => group === 'mechanism')
  const firstReads = await importText(importers, files, chosen?.[lab.id])
  if ('failed' in firstReads) return { byEntry: [], omitted: [], firstReads: [] }
  const rules = await loadRules(lab)
  const byEntry = firstReads.map((read) => listResults(lab, rules, read, searched.includes(lab.id)))
  const omitted: string[] = []
  for (const { importer, names = [] } of chosen ? [] : firstReads) {
    const narrowTo = names.length > MAX_WHOLE_READS ? indexWorkloads(files) : () => files
    let lengthLeft = MAX_REREAD_LENGTH
    for (const name of names.slice(1)) {
      const own = narrowTo(name)
      lengthLeft -= countCharacters(own)
      const reads = lengthLeft >= 0 && own.length > 0 ? await importText([importer], own, name) : undefined
      if (!reads || 'failed' in reads) omitted.push(name)
      else byEntry.push(...reads.map((read) => listResults(lab, rules, { ...read, names }, false)))
    }
  }
  return { byEntry, omitted, firstReads }
}

/** Calculates the limits and problems of every entry, in each lab that reads the files. */
export async function listEntryResults(
  labs: readonly AnyLab[],
  files: Project,
  options: EntryOptions,
): Promise<EntryResults> {
  const { chosen } = options
  const readers = labs.filter(({ id }) => !chosen || id in chosen)
  const found = await Promise.all(readers.map((lab) => readLab(lab, files, options)))
  const omitted = [...new Set(found.flatMap((each) => each.omitted))]
  return {
    listed: mergeResults(found.flatMap(({ byEntry }) => byEntry)),
    reads: Object.fromEntries(readers.map(({ id }, index) => [id, found[index]!.firstReads])),
    notices:
      omitted.length > 0
        ? [`Some results are missing for ${formatList(omitted, 3)}. Import such an entry by its name.`]
        : [],
  }
}
