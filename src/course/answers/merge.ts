// The one merge of a learner's work, for tabs, backups, links and released formats. `base` is what two copies last had in
// common. If both have changed an answer since, `mine` stays and the other becomes an earlier version. Success is never undone.

import { isSameJson, mergeFields, pickChanged } from '../../base/json.ts'
import { DESIGN } from '../../contract/design/design-slot.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import { packedOf, peekDrillAnswer, rankDrill } from './drill-work.ts'
import { deriveLessonState, type EarlierVersion, isLessonDone, type LabProgress, type Progress } from './progress.ts'
import type { TaskWork } from './task-work.ts'

type Lab = Partial<LabProgress>
type Version = Pick<EarlierVersion, 'answer' | 'afterReference'>

/** What a merge writes on the answers that it sets aside. */
type Stamp = Pick<EarlierVersion, 'reason' | 'time'>

/** Returns the merged work, and the answers that it has no place for. Of two answers to a drill, the further one stays. */
function mergeWork(mine: TaskWork, theirs: TaskWork, base?: TaskWork): readonly [TaskWork, readonly Version[]] {
  const isDrill = packedOf(mine) !== ''
  const lead = isDrill ? rankDrill(mine) - rankDrill(theirs) : 0
  const order = (takesTheirs: boolean) => (takesTheirs ? ([theirs, mine] as const) : ([mine, theirs] as const))
  const [kept, other] = order(lead === 0 ? isSameJson(mine.answer, base?.answer) : lead < 0)
  const isOutdated = !mine.solution || (isDrill ? kept === theirs : isSameJson(mine.solution, base?.solution))
  const [{ solution, solutionAfterReference }, rival] = order(theirs.solution !== undefined && isOutdated)
  const setAside = (answer: TaskAnswer | undefined, afterReference: boolean | undefined, ...known: unknown[]) =>
    answer && !known.some((each) => isSameJson(answer, each)) ? [{ answer, afterReference }] : []
  // A drill records only the places that were right, so its fix is all that another answer can lack.
  const hasOwnFix = (version: Version): boolean =>
    ![undefined, peekDrillAnswer(kept)['fix']].some((fix) => isSameJson(peekDrillAnswer(version)['fix'], fix))
  const displaced = [
    ...setAside(other.answer, other.afterReference, kept.answer, base?.answer),
    ...setAside(rival.solution, rival.solutionAfterReference, solution, base?.solution),
  ]
  return [{ ...kept, solution, solutionAfterReference }, isDrill ? displaced.filter(hasOwnFix) : displaced]
}

/** Identifies a version by its values. An edit is listed separately, because the next keystroke takes its place. */
export const identifyVersion = ({ answer, reason }: EarlierVersion): string =>
  JSON.stringify([reason === 'edited', Object.entries(answer).sort()])

type Versions = readonly EarlierVersion[]

/** Lists the versions of both copies once, newest first, except those that either has dropped since `base`. */
function mergeVersions(mine: Versions = [], theirs: Versions = [], base: Versions = []): Versions {
  if (isSameJson(mine, base)) return theirs
  const identify = (version: EarlierVersion): string => version.time + identifyVersion(version)
  const [inMine, inTheirs, inBase] = [mine, theirs, base].map((versions) => new Set(versions.map(identify)))
  const unique = new Map<string, EarlierVersion>()
  for (const version of [...mine, ...theirs].sort((a, b) => b.time - a.time)) {
    const id = identify(version)
    const isDropped = inBase?.has(id) && !(inMine?.has(id) && inTheirs?.has(id))
    if (!isDropped && !unique.has(identifyVersion(version))) unique.set(identifyVersion(version), version)
  }
  return [...unique.values()]
}

/** Unites the visits and goals. A lesson that both copies have moved continues at the later step. */
function mergeLesson(mine: Lab, theirs: Lab, base: Lab): Lab {
  const flags = (['visited', 'goalsMet', 'referenceShown'] as const).filter((name) => mine[name] ?? theirs[name])
  const moved = [mine, theirs].flatMap(({ tourStep }) => (tourStep === base.tourStep ? [] : (tourStep ?? [])))
  const open = [mine, theirs].flatMap(({ openGoal }) => openGoal ?? [])
  const hasMetAll = open.includes(-1) || [mine, theirs].some(isLessonDone)
  return {
    ...Object.fromEntries(flags.map((name) => [name, { ...theirs[name], ...mine[name] }])),
    ...(moved.length > 0 && { tourStep: Math.max(...moved) }),
    ...((mine.tourDone || theirs.tourDone) && { tourDone: true }),
    ...(open.length > 0 && { openGoal: hasMetAll ? -1 : Math.max(...open) }),
  }
}

/** Merges two copies of the progress in one lab. */
export function mergeLab(stamp: Stamp, mine: Lab = {}, theirs: Lab = {}, base: Lab = {}): Lab {
  const earlier = { ...mergeFields(mine.earlier ?? {}, theirs.earlier ?? {}, base.earlier, mergeVersions) }
  const setAside = (editor: string, versions: readonly Version[]): void => {
    for (const version of versions) earlier[editor] = mergeVersions([{ ...version, ...stamp }], earlier[editor])
  }
  const tasks = new Map(Object.entries({ ...theirs.tasks, ...mine.tasks }))
  for (const [key, other] of Object.entries(theirs.tasks ?? {})) {
    if (isSameJson(tasks.get(key), other)) continue
    const [work, displaced] = mergeWork(tasks.get(key)!, other, base.tasks?.[key])
    tasks.set(key, work)
    setAside(key, displaced)
  }
  const mergeDraft = (own?: string, other?: string, was?: string): string | undefined => {
    const kept = other === was ? own : pickChanged(own, other, was) || other
    if (other && other !== kept && other !== was) setAside(DESIGN, [{ answer: { [DESIGN]: other } }])
    return kept
  }
  const draft = mergeDraft(mine.draft, theirs.draft, base.draft)
  const { draftOver = '' } = draft === mine.draft ? mine : theirs
  return deriveLessonState({
    ...mergeFields(mine, theirs, base),
    ...mergeLesson(mine, theirs, base),
    ...(draft !== undefined && mine.draft !== theirs.draft && { draft, draftOver }),
    ...(mine.drafts && theirs.drafts && { drafts: mergeFields(mine.drafts, theirs.drafts, base.drafts, mergeDraft) }),
    ...(tasks.size > 0 && { tasks: Object.fromEntries(tasks) }),
    ...(Object.keys(earlier).length > 0 && { earlier }),
  })
}

type Copy = Partial<Progress>

/** Merges two copies of all progress. */
export function mergeProgress(stamp: Stamp, mine: Copy, theirs: Copy, base: Copy): Copy {
  const labs = mergeFields(mine.labs ?? {}, theirs.labs ?? {}, base.labs, (...lab) => mergeLab(stamp, ...lab))
  return { ...mergeFields(mine, theirs, base, pickChanged), labs }
}
