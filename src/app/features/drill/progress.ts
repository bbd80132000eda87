import type { DrillRecord } from '../../../course/answers/drill-work.ts'
import { type DrillLevel, topicIds } from '../../../system/drills/exercise.ts'
import type { Progress } from '../../state/storage/progress.ts'

const listRecords = ({ drills }: Progress): readonly DrillRecord[] => Object.values(drills?.records ?? {})

/** The topic of each solved drill. */
export const listSolvedTopics = (progress: Progress): readonly string[] =>
  listRecords(progress).flatMap(({ solved }) => solved ?? [])

/** The drill that the user worked on last. */
export const findLatestRecord = (progress: Progress): DrillRecord | undefined =>
  listRecords(progress).toSorted((a, b) => b.time - a.time)[0]

export function describeTopics(progress: Progress): string {
  const solved = listSolvedTopics(progress)
  return `${topicIds.filter((topic) => solved.includes(topic)).length} of ${topicIds.length} kinds of weakness solved`
}

export const levelNotes: Readonly<Record<DrillLevel, string>> = {
  1: 'A small system, with the cause close to the symptom',
  2: 'Up to 12 services, with the cause further away',
  3: 'Up to 25 services, with settings that only look wrong',
}
