import { formatCount, formatNumber, type Millis } from '../../base/units.ts'
import { DESIGN, designOf } from '../../contract/design/design-slot.ts'
import { TASK_MARKER, withoutTaskMarker } from '../../contract/design/task-marker.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { asCode, MAX_CODE_LENGTH } from '../../contract/param.ts'
import { listAlternatives } from '../../experiment/design-questions.ts'
import { pickChangedFacts } from '../answers/challenge-answer.ts'
import type { ChallengeTask } from '../model/challenge-task.ts'
import type { CodingTask } from '../model/coding-task.ts'
import type { DiagramTask, TaskAnswer } from '../model/course-task.ts'
import type { CourseTask } from '../model/task-kinds.ts'
import { asTaskDesign, fitToTask } from '../model/task-reading.ts'
import { codeScenario, type TaskVerdict, toRunnableDiagram } from '../model/task-run.ts'
import { findMissedGoal } from '../model/verdict-text.ts'
import { type Attempt, endOf } from './attempt.ts'
import { explainReading } from './explain-reading.ts'
import { checkGoals, checkRequirements } from './requirements.ts'
import { checkTable } from './table-check.ts'

/** A coding task that passes opens its traffic at the moment that playback reaches after this long. */
const PASS_PLAYBACK: Millis = 10_000

/** Each alternative reading of a diagram costs a whole check. */
const MAX_ALTERNATIVES = 4

function checkInOrder(attempt: Attempt): TaskVerdict {
  const { runs: _, ...verdict } = checkRequirements(attempt, attempt.task.requirements)
  return verdict
}

/** The sandbox must be loaded. */
function checkCode(lab: AnyLab, task: CodingTask, answer: TaskAnswer): TaskVerdict {
  const { requirements, scenario, speed = 1 } = task
  if (asCode(designOf(answer)).length > MAX_CODE_LENGTH)
    return { passed: false, text: `The code cannot run: it has more than ${formatNumber(MAX_CODE_LENGTH)} characters.` }
  const { shown: _, ...verdict } = checkInOrder({ lab, task, answer })
  if (verdict.passed) {
    const run = { scenario: codeScenario(lab, scenario, answer), position: endOf(PASS_PLAYBACK * speed) }
    return { passed: true, text: `Your code follows all ${formatCount(requirements.length, 'rules')}.`, run }
  }
  // Code that fails before it has decided anything breaks no particular rule.
  const { calls = [], failed, ...withoutRule } = verdict
  const hasDecided = failed !== 0 || calls.some(({ call }) => !call.startsWith('constructor('))
  return verdict.isHalted && !hasDecided ? withoutRule : verdict
}

function checkChallenge(lab: AnyLab, task: ChallengeTask, answer: TaskAnswer): TaskVerdict {
  const verdict = checkGoals({ lab, task, answer }, task.challenge)
  const unused = Object.keys(pickChangedFacts(lab, task, answer)).map(
    (name) => ` “${lab.params[name]?.label ?? name}” is part of the problem, so your value was not used.`,
  )
  return { ...verdict, text: verdict.text + unused.join('') }
}

/** A guess decides a verdict if its alternative reverses it, or meets the requirement that it missed. */
const isDecisive = (own: TaskVerdict, other: TaskVerdict): boolean =>
  own.passed !== other.passed ||
  (other.failed ?? 0) > (own.failed ?? Infinity) ||
  Boolean(other.met?.[findMissedGoal(own)])

function checkDiagram(lab: AnyLab, task: DiagramTask, answer: TaskAnswer): TaskVerdict {
  const text = designOf(answer)
  const slot = lab.designSlot!.selectedBy(designOf(task.reference))
  if (slot.selectedBy(text) !== slot)
    return { passed: false, text: `This diagram is for another component. The task is about “${slot.title}”.` }
  const review = fitToTask(slot.review(asTaskDesign(slot, text)), task)
  if (review.runs) {
    const judge = (design: string): TaskVerdict => {
      const attempt = { lab, task, answer: toRunnableDiagram(lab, { ...answer, [DESIGN]: design }) }
      return task.challenge ? checkGoals(attempt, task.challenge) : checkInOrder(attempt)
    }
    const verdict = judge(text)
    const deciding = listAlternatives(lab, withoutTaskMarker(text) + TASK_MARKER)
      .filter(({ row }) => row.status === 'guessed')
      .slice(0, MAX_ALTERNATIVES)
      .find(({ design }) => isDecisive(verdict, judge(withoutTaskMarker(design))))
    return explainReading(verdict, review, deciding?.row)
  }
  const error = review.diagnostics.find(({ severity }) => severity === 'stops')
  return { passed: false, text: `The diagram cannot run.${error ? ` Line ${error.line}: ${error.message}` : ''}` }
}

/** Judges an answer by what it does in the simulation. Throws if a run exceeds a resource limit. */
export function checkTask(lab: AnyLab, task: CourseTask, answer: TaskAnswer): TaskVerdict {
  switch (task.kind) {
    case 'diagram':
      return checkDiagram(lab, task, answer)
    case 'challenge':
      return checkChallenge(lab, task, answer)
    case 'code':
      return checkCode(lab, task, answer)
    case 'table':
      return checkTable(lab, task.table, answer)
    case 'settings':
      return checkInOrder({ lab, task, answer })
  }
}
