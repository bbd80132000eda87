import type { Quantity } from '../contract/breaking-point.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { isSystem } from '../contract/system/lab.ts'
import { searchBreakingPoints } from '../experiment/breaking-points/search.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { Project } from '../formats/syntax/project.ts'
import { loadBreakingPoints, loadImportRules } from '../labs/breaking-point-catalog.ts'
import { labsWithBreakingPoints, loadLab } from '../labs/catalog.ts'
import { citeResult } from '../scenario/breaking-points/citation.ts'
import { type ListedResult, mergeResults } from '../scenario/breaking-points/list.ts'
import {
  type BreakingPointResult,
  type FailingValue,
  type FoundValues,
  findExcess,
  shareTestedValue,
} from '../scenario/breaking-points/result.ts'
import { toTestOptions } from '../scenario/breaking-points/test-link.ts'
import { describeBreakingPoint } from '../scenario/breaking-points/text.ts'
import { listEntryResults } from '../scenario/config/entry-results.ts'
import { paramsAt } from '../scenario/run.ts'
import { withDisplayOptions } from '../scenario/sharing/bookmark.ts'
import type { BreakingPointReport, ConfigReport, LabBreakingPoint, LinkedValue } from './breaking-point-types.ts'
import { SetpointError } from './error.ts'
import type { Execution } from './execution.ts'
import { linkTo } from './link.ts'
import type { RunRequest } from './request.ts'
import { describeAnswer } from './unread.ts'

export const loadLabsWithBreakingPoints = (): Promise<readonly AnyLab[]> =>
  Promise.all(labsWithBreakingPoints.map(async (id) => (await loadLab(id))!))

async function requireBreakingPoints(lab: AnyLab) {
  const declared = await loadBreakingPoints(lab.id)
  if (declared) return declared
  const advice = isSystem(lab)
    ? 'The search for a system’s weak points finds the load at which it breaks.'
    : `These labs have some: ${labsWithBreakingPoints.join(', ')}.`
  throw new SetpointError(`${lab.id} has no breaking points. ${advice}`)
}

type LinkedValues = Pick<LabBreakingPoint, keyof FoundValues>

/** Returns the `quantity` of the JSON report: "startTime", "burst.calls" or "dbDown.length". */
function nameQuantity(quantity: Quantity): string {
  if (quantity.kind === 'setting') return quantity.key
  return `${quantity.act}.${quantity.kind === 'length' ? 'length' : quantity.key}`
}

/** `linkOf` returns the link to a test run, and `answer` says how to give the settings that a result waits for. */
function toPublicResult(
  { assumed, lab, reads, result }: ListedResult,
  answer: (keys: readonly string[]) => string,
  linkOf?: (tested: FailingValue) => string | undefined,
): LabBreakingPoint {
  const { blockedBy, decidedBy, dependsOn, key, question, range, status, unit, whatIf } = result
  const exceededBy = findExcess(result, assumed)
  const text = describeBreakingPoint(lab, result, assumed)
  const citation = citeResult(lab, result, reads)
  function withLink(tested: FailingValue | null): LinkedValue | null {
    const link = tested && linkOf?.(tested)
    return tested && { value: tested.value, ...(link && { link }) }
  }
  const withLinks = ({ breaks, breaksSometimes, holds, limit }: FoundValues): LinkedValues => ({
    ...(limit && { limit: { safe: limit.safe, fatal: limit.fatal } }),
    holds: withLink(holds),
    breaks: withLink(breaks),
    breaksSometimes: withLink(breaksSometimes),
  })
  return {
    key,
    quantity: nameQuantity(result.quantity),
    unit,
    question,
    text: [text.verdict, text.exceeded, text.decidedBy, text.dependsOn, blockedBy && answer(blockedBy)]
      .filter(Boolean)
      .join(' '),
    ...(citation && { citation }),
    status,
    ...(result.isProblem && { isProblem: true }),
    ...(blockedBy && { blockedBy }),
    range: { mildest: range[0], harshest: range[1] },
    ...withLinks(result),
    ...(whatIf && { whatIf: { settings: whatIf.settings, ...withLinks(whatIf) } }),
    decidedBy,
    dependsOn,
    ...(exceededBy !== undefined && { exceededBy }),
  }
}

/** Converts a result of the requested run, whose settings were `own`, with links to its test runs. */
function toLinkedResult(request: RunRequest, result: BreakingPointResult, own: ParamValues): LabBreakingPoint {
  const { imported, lab, site, unread } = request
  const assumed = Object.keys(imported?.assumed ?? {})
  function linkOf(tested: FailingValue): string | undefined {
    const link = linkTo(site, lab, shareTestedValue(tested))
    const options = {
      ...toTestOptions(result.key, tested, own, assumed),
      imported: Boolean(imported),
      unread: unread.join(),
    }
    return link && withDisplayOptions(link, options)
  }
  return toPublicResult(
    { lab, assumed, result, reads: imported?.reads },
    (keys) => describeAnswer(request, keys),
    linkOf,
  )
}

/** The results of a breaking-point search, and how many of its questions were left when the time limit ran out. */
export interface SearchedBreakingPoints {
  readonly report: BreakingPointReport
  readonly results: readonly BreakingPointResult[]
  readonly unsearched: number
}

/**
 * Searches for breaking points, using the settings that the requested run has at its end time. If no end time was
 * chosen, it uses the settings after the run's last action.
 */
export async function searchRequest(request: RunRequest, execution: Execution): Promise<SearchedBreakingPoints> {
  const { hasChosenEnd, imported, lab, shared } = request
  const declared = await requireBreakingPoints(lab)
  const { scenario } = shared
  const assumed = imported?.assumed ?? {}
  const time = hasChosenEnd ? shared.position.time : (scenario.acts.at(-1)?.at ?? 0)
  function* search(): Resumable<readonly BreakingPointResult[]> {
    let latest: readonly BreakingPointResult[] = []
    for (const { results } of searchBreakingPoints(lab, declared, scenario, time, {
      expired: execution.budget.expired,
      assumed: Object.keys(assumed),
      unread: request.unread,
    })) {
      if (results.length > latest.length) execution.completeRun()
      latest = results
      if (yield) break
    }
    return latest
  }
  execution.plan(declared.points.length)
  const found = await execution.drive(search())
  const listed = found.map((result) => ({ lab, result, assumed: Object.keys(assumed) }))
  const results = imported ? mergeResults([listed]).map(({ result }) => result) : found
  const breakingPoints = results.map((result) => toLinkedResult(request, result, paramsAt(lab, scenario, time)))
  return {
    report: {
      lab: lab.id,
      semantics: scenario.semantics,
      assumed,
      ...(imported && { sources: imported.sources }),
      breakingPoints,
    },
    results,
    unsearched: declared.points.length - results.length,
  }
}

/** The breaking points that one lab found, with its request. Several labs can search the same imported files. */
export type LabSearch = SearchedBreakingPoints & {
  readonly request: RunRequest
  /** The name of the entry that was searched. */
  readonly entry: string | undefined
}

/**
 * Merges the searches of all labs that read the same files into one list, in which each result names its lab and its
 * entry. Unless the user has chosen an entry, it adds what the files decide for all others.
 */
export async function mergeSearches(
  searches: readonly LabSearch[],
  labs: readonly AnyLab[],
  projects: readonly Project[],
  isChosen: boolean,
) {
  const chosen = isChosen
    ? Object.fromEntries(searches.map(({ entry, request }) => [request.lab.id, entry]))
    : undefined
  const options = { chosen, loadRules: loadImportRules, searched: searches.map(({ request }) => request.lab.id) }
  const others = await Promise.all(projects.map((files) => listEntryResults(labs, files, options)))
  const select = `Select this entry with ${searches[0]?.request.notation.options.entry} to answer.`
  const listed = mergeResults<ListedResult & { readonly point: LabBreakingPoint }>([
    ...searches.map(({ entry, report, request: { lab }, results }) =>
      results.map((result, index) => ({
        result,
        assumed: Object.keys(report.assumed),
        lab,
        entry,
        point: report.breakingPoints[index]!,
      })),
    ),
    ...others.map((found) => found.listed.map((each) => ({ ...each, point: toPublicResult(each, () => select) }))),
  ])
  const report: ConfigReport = {
    labs: searches.map(({ report: { breakingPoints: _, ...rest } }) => rest),
    breakingPoints: listed.map(({ entry, lab, point }) => ({
      lab: lab.id,
      ...(entry !== undefined && { entry }),
      ...point,
    })),
  }
  return { listed, report, notices: others.flatMap(({ notices }) => notices) }
}
