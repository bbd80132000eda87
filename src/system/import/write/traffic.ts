import { isSeq, type YAMLMap, type YAMLSeq } from 'yaml'
import { noticeIf } from '../../../formats/config/config.ts'
import { deletePair, find, mapAt, setPair } from '../../format/edit.ts'
import { MAX_SOURCES } from '../../format/limits.ts'
import { operationKey } from '../../format/operations.ts'
import type { ImportedGraph, ImportedTraffic, Observed } from '../graph.ts'
import type { Settings } from '../topology.ts'
import { type Draft, type Links, reach, serviceOf, targetOf, targetOperationKey } from './draft.ts'

export const GUESSED_RATE = 20

/** The YAML comment on traffic to a guessed entry point. A later merge that finds the real one removes that traffic. */
const ASSUMED_ENTRY = ' assumed entry point'

const round = (value: number): number => Number(Number(value.toPrecision(3)).toFixed(6))

const toSettings = ({ median, p95, rate }: Observed): Settings => ({
  ...(rate !== undefined && { rate: round(rate) }),
  median: `${round(median)}ms`,
  p95: `${round(p95)}ms`,
})

const keyOfSource = (source: YAMLMap): string => targetOperationKey(targetOf(source), source)

const isAssumed = (draft: Draft, source: YAMLMap): boolean =>
  draft.isGuessed(source, 'rate') && !!source.comment?.endsWith(ASSUMED_ENTRY)

const servicesReached = (links: Links, starts: readonly string[]): ReadonlySet<string> =>
  new Set([...reach(links, starts)].map(serviceOf))

function setSources(draft: Draft, items: readonly YAMLMap[]): void {
  const old = draft.at('traffic')
  const list = (isSeq(old) ? old : draft.document.createNode([])) as YAMLSeq
  setPair(draft.document, mapAt(draft.document, []), 'traffic', Object.assign(list, { items: [...items], flow: false }))
}

function removeSources(draft: Draft, matches: (source: YAMLMap) => boolean): void {
  const removed = draft.sources().filter(matches)
  if (removed.length > 0)
    setSources(
      draft,
      draft.sources().filter((source) => !removed.includes(source)),
    )
}

/** Adds a source, or updates the one with the same destination. */
function writeSource(
  draft: Draft,
  { observed, operation, rate, settings, to }: ImportedTraffic,
  comment?: string,
): void {
  const old = draft.sources().find((source) => keyOfSource(source) === operationKey({ service: to, operation }))
  if (!old && draft.sources().length >= MAX_SOURCES) {
    draft.notices.push(`Traffic to ${draft.titles([to])} was left out, because there are ${MAX_SOURCES} sources.`)
    return
  }
  const map = old ?? (draft.node({ to, ...(operation !== undefined && { operation }) }, comment) as YAMLMap)
  if (!old) setSources(draft, [...draft.sources(), map])
  if (!old && rate === undefined) draft.guess(map, 'rate', GUESSED_RATE)
  // Closed-loop clients have no rate.
  const known = { ...(rate !== undefined && !map.has('clients') && { rate }), ...settings }
  const replaced = draft.put(map, { ...known, ...(observed && { observed: toSettings(observed) }) })
  if (replaced.length > 0)
    draft.notices.push(`Replaced in the traffic to ${draft.titles([to])}: ${replaced.join(', ')}.`)
}

/** Merges the traffic of one imported graph. Observed traffic replaces guessed traffic, to avoid counting it twice. */
export function writeTraffic(draft: Draft, { entryPoints, traffic = [] }: ImportedGraph): void {
  const links = draft.links()
  const measured = traffic.filter(({ observed, rate }) => observed ?? rate !== undefined)
  const observedBefore = draft.sources().filter((source) => find(source, ['observed']))
  const leadsTo = (key: string, targets: readonly string[]): boolean =>
    [...servicesReached(links, [key])].some((name) => targets.includes(name))
  const targets = [...new Set([...entryPoints, ...traffic.map(({ to }) => to)])]
  const isWritten = (source: YAMLMap): boolean =>
    measured.some(({ operation, to }) => operationKey({ service: to, operation }) === keyOfSource(source))
  const isOutdated = (source: YAMLMap): boolean =>
    (isAssumed(draft, source) && targets.length > 0 && !targets.includes(targetOf(source))) ||
    (draft.isGuessed(source, 'rate') &&
      !find(source, ['observed']) &&
      !isWritten(source) &&
      leadsTo(
        keyOfSource(source),
        measured.map(({ to }) => to),
      ))
  const outdated = draft.earlierSources.filter((source) => draft.sources().includes(source) && isOutdated(source))
  const removed = [...new Set(outdated.map(targetOf))]
  removeSources(draft, isOutdated)
  const kept = draft
    .sources()
    .filter((source) => !isWritten(source) && measured.some(({ to }) => to === targetOf(source)))
  const served = servicesReached(links, draft.starts())
  const direct = draft.sources().map(targetOf)
  const isCovered = (name: string): boolean => served.has(name) || leadsTo(name, observedBefore.map(targetOf))
  const guessed = targets.filter((name) => !measured.some(({ to }) => to === name))
  for (const source of measured) writeSource(draft, source)
  for (const to of guessed) {
    const own = traffic.filter((source) => source.to === to)
    if (!isCovered(to)) for (const source of own.length > 0 ? own : [{ to }]) writeSource(draft, source)
    else for (const source of draft.sources()) if (targetOf(source) === to) draft.put(source, own[0]?.settings ?? {})
  }
  const skipped = guessed.filter((name) => isCovered(name) && !direct.includes(name))
  draft.notices.push(
    ...noticeIf(removed[0], `Removed the traffic that an earlier import assumed for ${draft.titles(removed)}.`),
    ...noticeIf(
      kept[0],
      `The measured traffic was added to the existing traffic to ${draft.titles([...new Set(kept.map(targetOf))])}.`,
    ),
    ...noticeIf(skipped[0], `No traffic was added to ${draft.titles(skipped)}, because other traffic takes that path.`),
  )
}

/** Returns the services that another service calls, apart from the `ignored` callers. */
const findCalled = (links: Links, ignored: ReadonlySet<string>): ReadonlySet<string> =>
  new Set(
    [...links].flatMap(([from, to]) =>
      ignored.has(serviceOf(from)) ? [] : to.map(serviceOf).filter((name) => name !== serviceOf(from)),
    ),
  )

/** Returns the services without a caller. Internal services and their calls are ignored, unless that leaves none. */
function assumeEntryPoints(draft: Draft, links: Links): readonly string[] {
  const findRoots = (ignored: ReadonlySet<string>): readonly string[] => {
    const called = findCalled(links, ignored)
    return draft.names('services').filter((name) => !called.has(name) && !ignored.has(name))
  }
  const reachable = findRoots(draft.internal)
  return reachable.length > 0 ? reachable : findRoots(new Set())
}

/**
 * Sends traffic to the entry points that the user chose. If there is no choice, no existing traffic and no `rate` on
 * any of the `declaredQueues`, the services without a caller receive it.
 */
export function settleTraffic(
  draft: Draft,
  chosen: readonly string[] | undefined,
  declaredQueues: readonly string[],
): void {
  const names = draft.names('services')
  const links = draft.links()
  const called = findCalled(links, new Set())
  removeSources(draft, (source) =>
    chosen ? !chosen.includes(targetOf(source)) : isAssumed(draft, source) && called.has(targetOf(source)),
  )
  const direct = draft.sources().map(targetOf)
  const isAssuming = !chosen && direct.length === 0 && !declaredQueues.some((name) => draft.at('queues', name, 'rate'))
  const added = isAssuming
    ? assumeEntryPoints(draft, links)
    : names.filter((name) => chosen?.includes(name) && !direct.includes(name))
  for (const to of added) writeSource(draft, { to }, isAssuming ? ASSUMED_ENTRY : undefined)
  if (draft.sources().length === 0) deletePair(draft.document.contents, 'traffic')
  const reached = servicesReached(links, draft.starts())
  const idle = names.filter((name) => !reached.has(name))
  draft.notices.push(
    ...noticeIf(
      isAssuming && added[0],
      `No clients were found, so traffic goes to services without a caller: ${draft.titles(added)}.`,
    ),
    ...noticeIf(idle[0], `No requests reach ${draft.titles(idle)}. Add a call or traffic.`),
  )
}
