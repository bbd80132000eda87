// Merges the results of all labs that read one file into one list.
import type { LabBreakingPoints } from '../../contract/breaking-point.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import type { Reading } from './citation.ts'
import { type BreakingPointResult, findExcess, marginOf } from './result.ts'

/** A breaking point's result, with the keys of the settings that were assumed because no file or user gave them. */
export interface ListedResult {
  readonly lab: AnyLab
  /** The name of the workload, breaker, location or route, if its file gives one. */
  readonly entry?: string | undefined
  /**
   * Set unless the entry is the file's main one. Labs can know that one by different names, such as a Deployment's and
   * its container's.
   */
  readonly isSecondary?: boolean
  readonly result: BreakingPointResult
  readonly assumed: readonly string[]
  /** What the importers read for the entry, from which the result is cited. */
  readonly reads?: readonly Reading[] | undefined
}

/**
 * Whether the imported files give any setting that a lab's searches test. `sources` also covers unreadable settings.
 */
export const isConfigured = (
  declared: LabBreakingPoints | undefined,
  { settings, sources }: { readonly settings: ParamValues; readonly sources: object },
): boolean => declared?.configuredBy?.some((key) => key in settings || key in sources) ?? true

/** Keeps the labs that an imported file really configures, according to `test`. If there are none, keeps them all. */
export const selectConfigured = <Reader>(
  readers: readonly Reader[],
  test: (reader: Reader) => boolean,
): readonly Reader[] => (readers.some(test) ? readers.filter(test) : readers)

const subjectOf = ({ entry, isSecondary }: ListedResult): string | undefined => (isSecondary ? entry : undefined)

/** The rank of the calculated limits, which are ordered by their safety margins alone. */
const CALCULATED = 1

function rank({ assumed, result }: ListedResult): number {
  if (result.isProblem || findExcess(result, assumed) !== undefined) return 0
  if (result.status === 'searched' && result.working !== undefined) return CALCULATED
  if (result.status === 'searched' && !result.whatIf && !result.assumesDependency) return 2
  if (result.working !== undefined) return 3
  if (result.status === 'searched' || result.whatIf) return 4
  return result.status === 'inapplicable' ? 6 : 5
}

/**
 * Merges several labs' breaking points: problems, calculated limits, searched ones, what the file alone says about the
 * rest, results that assume a dependency, and those without an answer. Within each group and entry, every lab's
 * results keep their order, and smaller safety margins come first. What two labs answer alike is listed once.
 */
export function mergeResults<Listed extends ListedResult>(byLab: readonly (readonly Listed[])[]): readonly Listed[] {
  const all = byLab.flat()
  const identify = (lab: string, listed: Listed): string => JSON.stringify([lab, subjectOf(listed), listed.result.key])
  const answered = new Set(all.flatMap((listed) => (listed.result.limit ? identify(listed.lab.id, listed) : [])))
  const isRepeated = (listed: Listed): boolean => answered.has(identify(listed.result.answeredBy ?? '', listed))
  const entries = new Map([...new Set([undefined, ...all.map(subjectOf)])].map((entry, index) => [entry, index]))
  return byLab
    .map((results) => results.filter((listed) => !isRepeated(listed)))
    .flatMap((results) =>
      [...Map.groupBy(results, rank)].flatMap(([group, members]) =>
        members.map((listed, index) => ({
          listed,
          group,
          entry: entries.get(subjectOf(listed))!,
          place: group === CALCULATED ? 0 : index,
        })),
      ),
    )
    .toSorted(
      (a, b) =>
        a.group - b.group ||
        a.entry - b.entry ||
        a.place - b.place ||
        marginOf(a.listed.result) - marginOf(b.listed.result),
    )
    .map(({ listed }) => listed)
}
