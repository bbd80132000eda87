// Merges the results of all labs that read one file into one list.
import type { LabBreakingPoints } from '../../contract/breaking-point.ts'
import type { ParamValues } from '../../contract/param.ts'
import { type BreakingPointResult, findExcess, findFailingValue, marginOf } from './result.ts'

/** A breaking point's result, with the keys of the settings that were assumed because no file or user gave them. */
export interface ListedResult {
  readonly result: BreakingPointResult
  readonly assumed: readonly string[]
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

function rank({ assumed, result }: ListedResult): number {
  if (result.status === 'inapplicable' && !result.whatIf) return 4
  if (result.whatIf || result.assumesDependency) return 3
  if (!findFailingValue(result)) return 2
  const isDecidedByFile = Object.keys(result.decidedBy).some((key) => !assumed.includes(key))
  return isDecidedByFile || !result.holds || findExcess(result, assumed) !== undefined ? 0 : 1
}

/**
 * Merges several labs' breaking points. Those decided by the file's own values come first, and those that rest on an
 * assumed dependency come last among the applicable ones. Within each group, every lab's results keep their order, and
 * smaller safety margins come first.
 */
export function mergeResults<Listed extends ListedResult>(byLab: readonly (readonly Listed[])[]): readonly Listed[] {
  return byLab
    .flatMap((results) =>
      results.map((listed, index) => ({
        listed,
        group: rank(listed),
        place: results.slice(0, index).filter((other) => rank(other) === rank(listed)).length,
      })),
    )
    .toSorted((a, b) => a.group - b.group || a.place - b.place || marginOf(a.listed.result) - marginOf(b.listed.result))
    .map(({ listed }) => listed)
}
