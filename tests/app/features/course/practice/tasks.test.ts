import { expect, test } from 'vitest'
import { solutionLink } from '../../../../../src/app/features/course/practice/solutions.ts'
import { type ExerciseTask, referenceRunLink, tasks } from '../../../../../src/app/features/course/practice/tasks.ts'
import { findClosestSolution, listMismatches } from '../../../../../src/app/features/play/code/matching.ts'
import { findViewTab, isTabInactive } from '../../../../../src/contract/display/layout.ts'
import type { Params } from '../../../../../src/contract/param.ts'
import type { Solution } from '../../../../../src/contract/solution.ts'
import { startRun } from '../../../../../src/experiment/condition.ts'
import { labIds, loadLabs } from '../../../../../src/labs/catalog.ts'
import { findMatchingPreset } from '../../../../../src/scenario/scenario.ts'
import { parseDisplayOptions } from '../../../../../src/scenario/sharing/bookmark.ts'
import { readLink } from '../../../../../src/scenario/sharing/codec.ts'

/** A task's transitions must occur within this much wall-clock playback. */
const MAX_PLAYBACK = 25_000

const labs = await loadLabs()

/** Opens a task's link and plays it for as long as the task needs. */
function play(task: ExerciseTask) {
  const lab = labs.find(({ id }) => id === task.lab)
  const read = readLink(referenceRunLink(task), labs)
  if (!lab || read.kind !== 'lab') throw new Error(`the link of task ${task.number} opens no lab`)
  const run = startRun(lab, read.shared.scenario)
  run.advance({ time: task.shows.by, event: Infinity })
  return { lab, run, ...read }
}

test('there are three tasks for each of the seven exercises, in order', () => {
  const expected = labIds.slice(0, 7).flatMap((lab, index) => [1, 2, 3].map((task) => [`${index + 1}.${task}`, lab]))
  expect(tasks.map(({ number, lab }) => [number, lab])).toEqual(expected)
})

test.each(tasks)('task $number plays an active view in which its transitions occur', (task) => {
  const { lab, run, shared, notices } = play(task)
  const { picture, course, speed = 1 } = parseDisplayOptions(referenceRunLink(task))
  expect(notices).toEqual([])
  expect(shared.position, 'a link with a position opens paused').toBeUndefined()
  const preset = lab.presets.find(({ key }) => key === findMatchingPreset(lab, shared.scenario))
  expect(preset?.pauseAt, 'a preset with a pause point would stop playback').toBeUndefined()
  expect(course).toBe(task.number)
  expect(task.shows.by / speed).toBeLessThanOrEqual(MAX_PLAYBACK)

  const tab = findViewTab(lab, picture)
  expect(tab.key).toBe(task.view)
  for (const params of [shared.scenario.params, run.params]) expect(isTabInactive(lab, tab.key, params)).toBe(false)

  const { parts } = task.shows
  expect(parts.filter((part) => !run.tally.counts[lab.partRegistry.names.indexOf(part)])).toEqual([])
  if (tab.kind === 'diagram') expect(parts.filter((part) => !part.startsWith(`${tab.key}.`))).toEqual([])

  const isHidden = (name: string): boolean => {
    const param = (lab.params as Params)[name]
    return !param || param.shownWhen?.(run.params) === false
  }
  expect(task.controls.filter(isHidden)).toEqual([])
})

test.each(labs.slice(0, 7))('the code link of $id opens the Code tab with settings that a solution supports', (lab) => {
  const link = solutionLink(lab.id) ?? ''
  const read = readLink(link, labs)
  if (read.kind !== 'lab') throw new Error(`“${link}” opens no lab`)
  const { params } = read.shared.scenario
  expect(read.notices).toEqual([])
  expect(findViewTab(lab, parseDisplayOptions(link).picture).kind).toBe('code')
  expect(listMismatches(lab, findClosestSolution(lab.solutions as readonly Solution[], params), params)).toEqual([])
})
