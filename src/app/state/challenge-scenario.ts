import { challengeParams } from '../../contract/challenge-params.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Challenge } from '../../contract/lesson.ts'
import { presetScenario, type Scenario } from '../../scenario/scenario.ts'
import { stopComparing } from './compare.ts'
import { leaveLesson } from './lesson.ts'
import { showCourseItem, showLearningTab, usePanels } from './panels.ts'
import { setSpeed } from './playback.ts'
import { selectView } from './preferences.ts'
import { updateProgress } from './progress.ts'
import { openSession } from './run.ts'

/** Builds a challenge's scenario for the user's settings and one seed. */
export function challengeScenario(
  lab: AnyLab,
  challenge: Challenge<Record<string, never>>,
  settings: Scenario['params'],
  seed: number,
): Scenario {
  const first = presetScenario(lab)
  return { ...first, seed, params: challengeParams(lab, challenge, settings), acts: challenge.acts }
}

/** Opens a challenge with the lab's default settings, because those of the previous run might already solve it. */
export function openChallenge(lab: AnyLab, challenge: Challenge<Record<string, never>>): Promise<unknown> {
  leaveLesson()
  stopComparing()
  showCourseItem(undefined)
  updateProgress(lab.id, { opened: true })
  selectView(lab.id, '')
  const opened = openSession({
    lab,
    scenario: challengeScenario(lab, challenge, {}, challenge.seeds[0] ?? 1),
    play: true,
  })
  setSpeed(lab.presets[0]?.speed ?? 1)
  usePanels.setState({ challenge: challenge.key })
  showLearningTab('challenges')
  // On a phone, the challenge is below the diagram, and exists only after the next render.
  requestAnimationFrame(() => document.getElementById('learning-challenges')?.focus())
  return opened
}
