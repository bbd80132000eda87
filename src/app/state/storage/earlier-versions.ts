// Whatever replaces an answer or a design first saves it here, so that it survives a reload and is part of backups.

import type { ParamValues } from '../../../contract/param.ts'
import { isSameAnswer } from '../../../course/answers/same-answer.ts'
import { type EarlierVersion, type Progress, updateProgress, useProgress } from './progress.ts'

/** Versions per editor. All progress shares a browser quota of about 5 MB, and an answer has a few kilobytes. */
const MAX_VERSIONS = 20

const NONE: readonly EarlierVersion[] = []

/** Selects the earlier versions of an editor, newest first. */
export const selectEarlierVersions = ({ labs }: Progress, lab: string, editor: string): readonly EarlierVersion[] =>
  labs[lab]?.earlier?.[editor] ?? NONE

function setVersions(lab: string, editor: string, versions: readonly EarlierVersion[]): void {
  const earlier = useProgress.getState().labs[lab]?.earlier
  updateProgress(lab, { earlier: { ...earlier, [editor]: versions.slice(0, MAX_VERSIONS) } })
}

/** Saves an answer that is about to be replaced. */
export function saveReplaced(lab: string, editor: string, version: Omit<EarlierVersion, 'time' | 'reason'>): void {
  const all = selectEarlierVersions(useProgress.getState(), lab, editor)
  const others = all.filter(({ answer }) => !isSameAnswer(answer, version.answer))
  setVersions(lab, editor, [{ ...version, time: Date.now(), reason: 'replaced' }, ...others])
}

/** Saves an edit of an answer that is not the user's own. It takes the place of `before`, if that is the latest edit. */
export function saveEdited(lab: string, editor: string, before: ParamValues, answer: ParamValues): void {
  const all = selectEarlierVersions(useProgress.getState(), lab, editor)
  const continues = all[0]?.reason === 'edited' && isSameAnswer(all[0].answer, before)
  setVersions(lab, editor, [{ answer, time: Date.now(), reason: 'edited' }, ...all.slice(continues ? 1 : 0)])
}

/** Adds versions from a backup after this browser's own, as far as there is room. Returns how many were added. */
export function mergeVersions(lab: string, editor: string, versions: readonly EarlierVersion[]): number {
  const own = selectEarlierVersions(useProgress.getState(), lab, editor)
  const all = [...own]
  for (const version of versions) {
    if (all.length < MAX_VERSIONS && !all.some(({ answer }) => isSameAnswer(answer, version.answer))) all.push(version)
  }
  if (all.length > own.length)
    setVersions(
      lab,
      editor,
      all.toSorted((a, b) => b.time - a.time),
    )
  return all.length - own.length
}
