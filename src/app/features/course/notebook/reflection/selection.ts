import { useEffect, useState } from 'react'
import type { Bookmark } from '../../../../../scenario/sharing/bookmark.ts'
import { serializeScenarioFile } from '../../../../../scenario/sharing/file.ts'
import { getHistoryEntryId, getSavedRun, saveRunForEntry, toSharedScenario } from '../../../../state/page/history.ts'
import type { RunClip } from '../../../../state/routing/clip.ts'
import { resumeRun } from '../../../../state/routing/navigation.ts'
import { showNotice, useSession } from '../../../../state/session/session.ts'
import { useNotes } from '../store.ts'
import { type ExampleRun, exampleRuns, type ReflectionQuestion, reflectionQuestions } from './questions.ts'

/** The selected question and run. The run is an example or a bookmark from the notebook. */
export interface ReflectionSelection {
  readonly question: ReflectionQuestion
  /** The run's key in the URL. */
  readonly key: string
  readonly run: Bookmark & Partial<ExampleRun> & RunClip
}

const listBookmarks = (): readonly (readonly [key: string, Bookmark])[] =>
  useNotes
    .getState()
    .notebook.flatMap(({ id, moments }) =>
      moments.map((bookmark, index) => [`note-${id}-${index + 1}`, bookmark] as const),
    )

/** Selects a run by key or bookmark. Falls back to the question's first example. */
export function createReflectionSelection(
  question: ReflectionQuestion,
  wanted?: string | Bookmark,
): ReflectionSelection {
  const saved = listBookmarks().find(([key, bookmark]) => key === wanted || bookmark === wanted)
  if (saved) return { question, key: saved[0], run: { ...saved[1], paused: true } }
  const key = question.runs.find((run) => run === wanted) ?? question.runs[0]
  return { question, key, run: { ...exampleRuns[key] } }
}

const getSavedRunKey = ({ run }: ReflectionSelection): string => `${getHistoryEntryId()} ${run.link}`

function readAddress(): { readonly choice: ReflectionSelection; readonly known: boolean } {
  const { question: number, run } = Object.fromEntries(new URLSearchParams(location.hash.split('?')[1]))
  const question = reflectionQuestions.find((item) =>
    number ? String(item.number) === number : item.runs.some((key) => key === run),
  )
  const choice = createReflectionSelection(question ?? reflectionQuestions[0], run)
  return {
    choice: { ...choice, run: { ...choice.run, left: getSavedRun(getSavedRunKey(choice)) } },
    known: (!number || question !== undefined) && (!run || run === choice.key),
  }
}

/** Reads the selection from the URL, and keeps the URL and notebook in sync with it. */
export function useReflectionSelection(): readonly [ReflectionSelection, (choice: ReflectionSelection) => void] {
  const [first] = useState(readAddress)
  const [choice, setChoice] = useState(first.choice)
  useEffect(() => {
    if (!first.known) showNotice('This link refers to an unknown question or run.', ['The first one is shown.'])
  }, [first])
  useEffect(() => {
    history.replaceState(history.state, '', `#/reflection?question=${choice.question.number}&run=${choice.key}`)
    useNotes.setState({ question: choice.question.number })
  }, [choice])
  return [choice, setChoice]
}

/** Continues the run in its lab at the same event. Going back restores it here. */
export function openInLab(choice: ReflectionSelection): void {
  const session = useSession.getState()
  const shared = toSharedScenario(session)
  if (!shared) return
  const left = { run: serializeScenarioFile(shared), playing: session.playing, speed: session.speed }
  saveRunForEntry(getSavedRunKey(choice), left)
  resumeRun(shared.scenario.lab, { ...left, view: choice.run.picture })
}
