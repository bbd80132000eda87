import { formatCount, formatNumber, type Millis } from '../../base/units.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { asCode, MAX_CODE_LENGTH, type Params } from '../../contract/param.ts'
import { type AnyRun, startRun } from '../../experiment/condition.ts'
import { explainExceededLimitSync, ResourceLimitError } from '../../experiment/limit-diagnosis.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { LAST_EVENT } from '../../scenario/valid-values.ts'
import type { CodeCall, CodeRule, CodingTask, OutcomeJudge, OutcomeRule, RuleViolation } from '../model/coding-task.ts'
import type { ShownCall, TaskAnswer } from '../model/course-task.ts'
import { codeScenario, type TaskVerdict } from '../model/task-run.ts'
import { formatCall, formatCodeValue } from './call-text.ts'

/** The number of calls that a verdict lists. */
const MAX_SHOWN_CALLS = 40
/** A pass opens the task's traffic at the moment that playback reaches after this long. */
const PASS_PLAYBACK: Millis = 10_000

interface RecordedRun {
  readonly scenario: Scenario
  readonly run: AnyRun
  readonly calls: readonly CodeCall[]
  /** What the judge objected to at the run's last event. */
  readonly fault: string | undefined
}

/** Runs the learner's class until the end, until it is stopped or until the judge objects, and records every call. */
function recordRun(
  lab: AnyLab,
  answer: TaskAnswer,
  { scenario: recipe, until }: Pick<CodeRule, 'scenario' | 'until'>,
  judge?: OutcomeJudge<Params, never>,
): RecordedRun {
  const whole = codeScenario(lab, recipe, answer)
  // The later acts of a preset would only clutter the timeline.
  const scenario = { ...whole, acts: whole.acts.filter(({ at }) => at <= until) }
  const run = startRun(lab, scenario)
  const calls: CodeCall[] = []
  let fault: string | undefined
  const inspect = (isEnd: boolean): void => {
    // The default decision that follows a failure is not the code's.
    if (!run.halted)
      fault ??= judge?.({ world: run.world as never, params: run.params as never, now: run.now, calls, isEnd })
  }
  run.observer = {
    onNote(note) {
      // The sandbox passes only plain data.
      if (note.kind === 'call') calls.push({ ...note, ...run.position } as CodeCall)
    },
    handled() {
      inspect(false)
      if (fault !== undefined) run.stop()
    },
  }
  run.advance({ time: until, event: Infinity })
  if (run.excess !== undefined && !run.halted)
    throw new ResourceLimitError(explainExceededLimitSync(lab, scenario, run, run.excess))
  inspect(true)
  return { scenario, run, calls, fault }
}

const positionOf = ({ time, event }: CodeCall) => ({ time, event })

/** Lists the latest related calls up to a violation, or up to the end. */
function listCalls(calls: readonly CodeCall[], violation?: RuleViolation): readonly ShownCall[] {
  const {
    call: wrong,
    expected,
    isRelated = ({ instance }: CodeCall) => instance === wrong?.instance,
  } = violation ?? {}
  return [...calls.entries()]
    .slice(0, wrong && calls.indexOf(wrong) + 1)
    .filter(([, call]) => !wrong || call === wrong || isRelated(call))
    .slice(-MAX_SHOWN_CALLS)
    .map(([index, call]) => ({
      number: index + 1,
      position: positionOf(call),
      call: formatCall(call),
      result: call.result === undefined && !call.isDecision && call !== wrong ? '' : formatCodeValue(call.result),
      ...(call === wrong && expected !== undefined && { expected }),
    }))
}

function reportHalt({ scenario, run, calls }: RecordedRun, index: number): TaskVerdict {
  const { line, message } = run.halted!
  return {
    passed: false,
    text: message,
    isHalted: true,
    // Code that fails before it has decided anything breaks no particular rule.
    ...((index > 0 || calls.some(({ method }) => method !== 'constructor')) && {
      failed: index,
      calls: listCalls(calls),
    }),
    ...(line !== undefined && { line }),
    run: { scenario, position: { time: run.now, event: LAST_EVENT } },
  }
}

function checkOutcomes(lab: AnyLab, { runs }: OutcomeRule, index: number, answer: TaskAnswer): TaskVerdict | undefined {
  for (const test of runs) {
    const recorded = recordRun(lab, answer, test, test.createJudge())
    const { scenario, run, calls, fault } = recorded
    if (run.halted) return reportHalt(recorded, index)
    if (fault === undefined) continue
    return {
      passed: false,
      text: `${test.situation} ${fault}`,
      failed: index,
      calls: listCalls(calls),
      run: { scenario, position: run.position },
    }
  }
  return undefined
}

function checkCalls(lab: AnyLab, rule: CodeRule, index: number, answer: TaskAnswer): TaskVerdict | undefined {
  const recorded = recordRun(lab, answer, rule)
  const { scenario, run, calls } = recorded
  // A call that broke the rule earlier is the cause of whatever stopped the code later.
  const found = rule.findViolation(calls, scenario.params as never)
  const violation = run.halted && found?.call === calls.at(-1) ? undefined : found
  if (run.halted && !violation) return reportHalt(recorded, index)
  if (!violation) return undefined
  const { call, expected, reason } = violation
  const happened = `${formatCall(call)} ${call.isProperty ? 'was' : 'returned'} ${formatCodeValue(call.result)}`
  return {
    passed: false,
    text: `${happened}. Expected ${expected}. ${reason}`,
    failed: index,
    calls: listCalls(calls, violation),
    run: { scenario, position: positionOf(call), ...(!run.halted && { end: rule.until }) },
  }
}

/** Runs each rule's scenario with the learner's code, up to the first that fails. The sandbox must be loaded. */
export function checkCode(lab: AnyLab, task: CodingTask, answer: TaskAnswer): TaskVerdict {
  const { requirements, scenario, speed = 1 } = task
  if (asCode(designOf(answer)).length > MAX_CODE_LENGTH)
    return { passed: false, text: `The code cannot run: it has more than ${formatNumber(MAX_CODE_LENGTH)} characters.` }
  for (const [index, rule] of requirements.entries()) {
    const failure = 'runs' in rule ? checkOutcomes(lab, rule, index, answer) : checkCalls(lab, rule, index, answer)
    if (failure) return failure
  }
  return {
    passed: true,
    text: `Your code follows all ${formatCount(requirements.length, 'rules')}.`,
    run: {
      scenario: codeScenario(lab, scenario, answer),
      position: { time: PASS_PLAYBACK * speed, event: LAST_EVENT },
    },
  }
}
