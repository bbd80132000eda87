import { formatCount, formatQuantity, formatTimestamp, type Millis } from '../../base/units.ts'
import { describeBounds, formatMeasurement } from '../../contract/condition.ts'
import { labOf } from '../../contract/derive.ts'
import {
  DESIGN,
  type DesignTask,
  type Diagnostic,
  describeViolatedInvariant,
  designOf,
} from '../../contract/design/design-slot.ts'
import type { TaskMiss } from '../../contract/design/task-miss.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Goal } from '../../contract/preset.ts'
import { type AnyRun, readProbe, runToCondition, startRun } from '../../experiment/condition.ts'
import { advanceOrThrow } from '../../experiment/limit-diagnosis.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { claimHolds, type DemonstrationResult, fillResultText } from '../model/claim.ts'
import type {
  DiagramRequirement,
  DiagramTask,
  SettingsRequirement,
  SettingsTask,
  TaskAnswer,
} from '../model/course-task.ts'
import { buildScenario } from '../model/recipe.ts'
import type { CourseTask } from '../model/task-kinds.ts'
import { asTaskDesign } from '../model/task-reading.ts'
import { recipeWithAnswer, type TaskVerdict, toRunnableDiagram } from '../model/task-run.ts'
import { checkChallenge } from './challenge-check.ts'
import { checkCode } from './code-check.ts'
import { takeReadings } from './demonstration.ts'
import { checkGoals, type Explanation, endOf, type TestOutcome } from './goal-check.ts'
import { checkScript } from './script-check.ts'
import { checkTable } from './table-check.ts'
import { type DesignTaskResult, runDesignTask, taskScenario } from './task.ts'

/** The number of test scenarios of a diagram's requirement, unless it sets its own. */
const DEFAULT_RUNS = 3
/** The least time that a failed script's run shows after the failure, unless the script ends sooner. */
const MIN_AFTERMATH: Millis = 60_000

function runUntil(lab: AnyLab, scenario: Scenario, time: Millis): AnyRun {
  const run = startRun(lab, scenario)
  advanceOrThrow(lab, scenario, run, { time, event: Infinity })
  return run
}

function measure(lab: AnyLab, scenario: Scenario, until: Millis): DemonstrationResult {
  const run = runUntil(lab, scenario, until)
  return { position: run.position, here: takeReadings(lab, run) }
}

/** Returns the label of the learner's top-level state. */
function nameDesignState(lab: AnyLab, { world, params, now }: AnyRun): string {
  const [path = ''] = lab.diagrams.find(({ key }) => key === DESIGN)?.highlight(world, params, now).current ?? []
  const [key = ''] = path.split('.')
  return lab.partRegistry.diagrams[DESIGN]?.states?.[key]?.label ?? 'Your design'
}

/** Explains a failed run with the first miss that applies. Its moment defaults to `otherwise`. */
function explainMiss(
  lab: AnyLab,
  scenario: Scenario,
  misses: readonly TaskMiss[],
  result: DemonstrationResult,
  otherwise: Millis,
): TestOutcome | undefined {
  const miss = misses.find(({ when }) => when.every((claim) => claimHolds(claim, result)))
  if (!miss) return undefined
  const found = miss.showAt && runToCondition(lab, scenario, miss.showAt, result.position.time)
  const cause = fillResultText(lab, miss.text, result).replaceAll('{state}', () =>
    nameDesignState(lab, found ?? runUntil(lab, scenario, otherwise)),
  )
  return { cause, run: { scenario, position: found?.position ?? endOf(otherwise), end: result.position.time } }
}

function* trySettings(lab: AnyLab, task: SettingsTask, requirement: SettingsRequirement, answer: TaskAnswer) {
  const { claims, misses, seeds, until } = requirement
  const first = buildScenario(lab, recipeWithAnswer(lab, task, requirement, answer))
  for (const seed of seeds ?? [first.seed]) {
    const scenario = { ...first, seed }
    const result = measure(lab, scenario, until)
    const run = { scenario, position: endOf(until) }
    if (claims.every((claim) => claimHolds(claim, result))) yield { run }
    else yield explainMiss(lab, scenario, misses, result, until) ?? { run, cause: 'This run misses the requirement.' }
  }
}

/** Says how a goal was missed. The run opens at `failsAt`, so the text also gives the value that its metrics show then. */
function describeMissedGoal(lab: AnyLab, { goals, until }: DiagramRequirement, result: DesignTaskResult): string {
  const { broken, cause, failsAt, scenario } = result
  if (broken !== undefined) return cause ?? describeViolatedInvariant(broken)
  const missed = result.goals.find(({ passed }) => !passed)
  const goal = missed && goals[result.goals.indexOf(missed)]
  if (!missed || !goal) return 'This run misses the requirement.'
  if (cause !== undefined && Number.isNaN(missed.value)) return cause
  const { label, unit = '' } = lab.probes[goal.probe] ?? {}
  const earlier = failsAt < until ? readProbe(lab, runUntil(lab, scenario, failsAt), goal.probe) : NaN
  const last = missed.unfinished
    ? `${formatQuantity(missed.value, unit)} and still counting`
    : formatMeasurement(lab, missed)
  const first = Number.isNaN(earlier) ? last : formatQuantity(earlier, unit)
  const values = first === last ? last : `${first} at ${formatTimestamp(failsAt)}, but ${last}`
  const bounds = goal.atMost === 0 && !goal.for ? 'zero' : describeBounds(lab, goal)
  const measured = `${label}: ${values} at the end of the run. It must be ${bounds}.`
  return cause === undefined ? measured : `${cause} ${measured}`
}

const toDesignTask = (requirement: DiagramRequirement, answer: TaskAnswer): DesignTask => ({
  ...requirement,
  text: '',
  hints: ['', ''],
  solution: '',
  solvedWith: answer,
})

/** Explains a failed test run with the requirement's own misses, if one applies. */
function explainResult(lab: AnyLab, { misses = [], until }: DiagramRequirement, result: DesignTaskResult) {
  const { broken, failsAt, scenario } = result
  if (misses.length === 0 || broken !== undefined) return undefined
  return explainMiss(lab, scenario, misses, measure(lab, scenario, until), failsAt)
}

function* tryDiagram(base: AnyLab, requirement: DiagramRequirement, answer: TaskAnswer): Generator<TestOutcome> {
  const { runs = DEFAULT_RUNS, scripts = [], until } = requirement
  const lab = labOf(base, answer)
  const test = toDesignTask(requirement, answer)
  for (let index = 0; index < runs; index++) {
    const result = runDesignTask(base, test, answer, index)
    const { scenario, failsAt } = result
    if (result.passed) yield { run: { scenario, position: endOf(until) } }
    else {
      yield explainResult(lab, requirement, result) ?? {
        run: { scenario, position: endOf(failsAt), end: until },
        cause: describeMissedGoal(lab, requirement, result),
      }
    }
  }
  for (const script of scripts) {
    const scenario = taskScenario(lab, { ...test, fixed: script.fixed, draw: () => script.acts }, answer, 0)
    const failure = checkScript(lab, scenario, script)
    if (!failure) yield {}
    else {
      const { text, run } = failure
      const loop = lab.designSlot!.findLoop(run.world)
      const { position } = loop ?? run
      // A long script would shrink the moment of the failure to a sliver of the timeline.
      const end = Math.min(failure.end, position.time + Math.max(position.time, MIN_AFTERMATH))
      const acts = scenario.acts.filter(({ at }) => at <= end)
      const cause = loop?.text ?? text.replaceAll('{state}', nameDesignState(lab, run))
      yield { cause, run: { scenario: { ...scenario, acts }, position, end } }
    }
  }
}

/** Runs the tests of each requirement up to the first that fails. A pass shows the first run, in which the problem is set. */
function judge(requirements: readonly Iterable<TestOutcome>[]): TaskVerdict {
  let count = 0
  let shown: Pick<TaskVerdict, 'run' | 'shown'> = {}
  for (const [index, outcomes] of requirements.entries()) {
    for (const { cause, run } of outcomes) {
      if (cause !== undefined) return { passed: false, text: cause, failed: index, ...(run && { run, shown: index }) }
      if (run && !shown.run) shown = { run, shown: index }
      count += 1
    }
  }
  const text = `Your answer met every requirement in ${formatCount(count, 'test runs')}.`
  return { passed: true, text, ...shown }
}

/** Judges each goal of a design challenge on all test runs, and then its further requirements. */
function checkDesignChallenge(base: AnyLab, { requirements }: DiagramTask, answer: TaskAnswer): TaskVerdict {
  const requirement = requirements[0]!
  const { goals, runs = DEFAULT_RUNS, until } = requirement
  const lab = labOf(base, answer)
  const test = toDesignTask(requirement, answer)
  const results = Array.from({ length: runs }, (_, index) => runDesignTask(base, test, answer, index))
  const explain = (goal: Goal, index: number): Explanation => {
    // A result explains its first missed goal, so the deciding run is repeated with only this one.
    const result = runDesignTask(base, { ...test, goals: [goal] }, answer, index)
    const { cause = result.cause, run } = explainResult(lab, requirement, result) ?? {}
    return { text: cause, position: run?.position ?? endOf(result.failsAt), statesValue: run !== undefined }
  }
  const further = requirements.slice(1).map((each) => tryDiagram(base, each, answer))
  return checkGoals(lab, { subject: 'design', goals, until, results, further, explain })
}

/** Leads a verdict with the first line that did not run. A cause would describe another diagram than the learner drew. */
function leadWithIgnoredLine(verdict: TaskVerdict, diagnostics: readonly Diagnostic[]): TaskVerdict {
  const [first, ...others] = diagnostics.filter(({ severity }) => severity === 'left out')
  if (!first) return verdict
  const fix = first.fix ? ` ${first.fix.label.replace(/^(Change to|Add) (.*)/s, '$1 “$2”')}.` : ''
  const more = others.length > 0 ? ` The diagram has ${formatCount(others.length, 'other problems')} like this.` : ''
  const outcome = verdict.passed ? verdict.text : 'What remains of the diagram misses the requirement.'
  return { ...verdict, text: `Line ${first.line} was ignored. ${first.message}${fix}${more} ${outcome}` }
}

/** Adds a variable that is never set or never used to a failure, unless its cause has named that already. */
function nameFaultyVariable(verdict: TaskVerdict, diagnostics: readonly Diagnostic[]): TaskVerdict {
  const fault = diagnostics.find(({ variable }) => variable)?.message
  return verdict.passed || !fault || verdict.text.includes(fault)
    ? verdict
    : { ...verdict, text: `${verdict.text} ${fault}` }
}

function checkDiagram(lab: AnyLab, task: DiagramTask, answer: TaskAnswer): TaskVerdict {
  const text = designOf(answer)
  const slot = lab.designSlot!.selectedBy(designOf(task.reference))
  if (slot.selectedBy(text) !== slot)
    return { passed: false, text: `This diagram is for another component. The task is about “${slot.title}”.` }
  const { runs, diagnostics } = slot.review(asTaskDesign(slot, text))
  if (runs) {
    const runnable = toRunnableDiagram(lab, answer)
    const verdict = task.goalTitles
      ? checkDesignChallenge(lab, task, runnable)
      : judge(task.requirements.map((requirement) => tryDiagram(lab, requirement, runnable)))
    const readings = diagnostics.flatMap(({ line, message, runsAs }) => (runsAs ? `Line ${line}: ${message}` : []))
    return {
      ...leadWithIgnoredLine(nameFaultyVariable(verdict, diagnostics), diagnostics),
      ...(readings.length > 0 && { readings }),
    }
  }
  const error = diagnostics.find(({ severity }) => severity === 'stops')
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
      return judge(task.requirements.map((requirement) => trySettings(lab, task, requirement, answer)))
  }
}
