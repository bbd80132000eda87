// Turns a lab's sizing into lesson steps: the rule with an example, and the cases to calculate.
import type { ParsedInput } from '../../base/quantity-text.ts'
import type { Millis } from '../../base/units.ts'
import type { BreakingPoint, Outcome } from '../../contract/breaking-point.ts'
import { inSentence } from '../../contract/display/setting-text.ts'
import { fillTemplate } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Lesson, LessonStep, Sizing } from '../../contract/lesson-step.ts'
import { getParam, type ParamValues } from '../../contract/param.ts'
import { PLAY } from '../../contract/play.ts'
import type { Speed } from '../../contract/preset.ts'
import { listPresentValues, toValidValue, unitOf } from '../../scenario/breaking-points/quantity.ts'
import { planTestRun, withValues } from '../../scenario/breaking-points/test-run-plan.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { formatValue, getBareUnit, isCorrect, type Notation, readAnswer } from './calculation.ts'
import { formatSettings } from './claim.ts'
import { buildScenario } from './scenario-spec.ts'
import { isSameScenario } from './step-input.ts'
import { CASE_STEP, RULE_STEP } from './step-summary.ts'

const SPEEDS: readonly Speed[] = [0.5, 1, 2, 5, 10, 20, 50, 100]
/** The most wall-clock time that a test run plays for. One that waits for a success usually ends much sooner. */
const MAX_PLAYBACK: Millis = 15_000
const MAX_PLAYBACK_TO_SUCCESS: Millis = 20_000

/** Returns the slowest speed at which a period of virtual time plays within `playback`. */
const findSpeed = (period: Millis, playback: Millis): Speed => SPEEDS.find((speed) => period / speed <= playback) ?? 200

/** What every step of a sizing has. */
type Run = Pick<LessonStep, 'claims' | 'from' | 'pauseAt' | 'scenario' | 'screen' | 'speed' | 'testRun'>

/** The steps of one lab's sizing. A case is named by its index, which starts over after the last. */
export class SizingSteps {
  readonly sizing: Sizing
  readonly #lab: AnyLab
  readonly #point: BreakingPoint
  readonly #notation: Notation

  constructor(lab: AnyLab, sizing: Sizing) {
    const point = sizing.breakingPoints.points.find(({ key }) => key === sizing.point)
    if (!point) throw new Error(`${lab.id} has no breaking point named ${sizing.point}`)
    this.sizing = sizing
    this.#lab = lab
    this.#point = point
    this.#notation = { unit: unitOf(lab, point.quantity), noun: point.noun }
  }

  /** The unit of an answer that is typed without one. */
  get bareUnit(): string {
    return getBareUnit(this.#notation)
  }

  /** Returns all settings of a case, or without one of the example. */
  paramsOf(index?: number): ParamValues {
    const { breakingPoints, cases, example, set } = this.sizing
    const own = index === undefined ? example : cases[index % cases.length]
    return withValues(buildScenario(this.#lab, { preset: PLAY }).params, { ...breakingPoints.calm, ...set, ...own })
  }

  #fill(text: string, params: ParamValues): string {
    return fillTemplate(text, formatSettings(this.#lab, params))
  }

  format(value: number): string {
    return formatValue(this.#notation, value)
  }

  #toRun(params: ParamValues, value: number): Run & { readonly testRun: NonNullable<Run['testRun']> } {
    const { aftermath = 0, from = 0, screen, testRun: index = 0 } = this.sizing
    const valid = toValidValue(this.#lab, this.#point.quantity, value)
    const { scenario, ...testRun } = planTestRun(this.#lab, this.#point, params, valid, index)
    const playback = testRun.success ? MAX_PLAYBACK_TO_SUCCESS : MAX_PLAYBACK
    return {
      scenario: { preset: PLAY, set: scenario.params, acts: scenario.acts, keepActs: false, seed: scenario.seed },
      testRun: { ...testRun, aftermath },
      pauseAt: { at: testRun.until },
      from,
      speed: findSpeed(testRun.until - from, playback),
      screen,
      claims: [],
    }
  }

  /**
   * Returns the worked calculation: "The slowest safe start is 10 s + (4 − 1) × 5 s = **25 s**." Converting durations
   * to seconds is shown as a separate step.
   */
  #tellWorking(params: ParamValues): string {
    const { limit, name, working } = this.sizing
    const inSeconds = working.replace(/\{(\w+)\}/g, (placeholder, key: string) => {
      const param = getParam(this.#lab, key)
      return param.kind === 'number' && param.unit === 'ms' ? formatValue(param, Number(params[key])) : placeholder
    })
    const stages = new Set([working, inSeconds].map((each) => this.#fill(each, params)))
    return `The ${name} is ${[...stages].join(' = ')} = **${this.format(limit(params))}**.`
  }

  /** Returns a run just beyond the limit, with the working as its result. */
  #demonstrate(params: ParamValues): Run & Pick<LessonStep, 'result'> {
    const { breakingFactor, limit } = this.sizing
    const value = toValidValue(this.#lab, this.#point.quantity, breakingFactor * limit(params))
    const run = this.#toRun(params, value)
    const { quantityPhrase } = this.sizing
    const failure = `With ${quantityPhrase} ${this.format(value)}, as in this run, ${run.testRun.failureText}.`
    return { ...run, result: `${this.#tellWorking(params)} ${failure}` }
  }

  /** Builds the step that teaches the rule. Its slides show a run at the limit, and then one beyond it that fails. */
  teachRule(): LessonStep {
    const { from = 0, limit, text, textTimes } = this.sizing
    const params = this.paramsOf()
    const textRun = {
      scenario: this.#toRun(params, limit(params)).scenario,
      slideInstant: { at: textTimes.start },
      pauseAt: { at: textTimes.end },
      speed: findSpeed(textTimes.end - from, MAX_PLAYBACK),
    }
    return { ...RULE_STEP, ...this.#demonstrate(params), text: this.#fill(text, params), textRun }
  }

  /** The first case as a presentation tells it: the question, and then the answer over a run that breaks. */
  solveFirstCase(): LessonStep {
    const params = this.paramsOf(0)
    // The room calculates while one slide is shown, so that has the question and the settings that it needs.
    const text = `With ${this.#fill(this.sizing.given, params)}, ${inSentence(this.sizing.question)}`
    const { quantity } = this.#point
    // Until the run plays, a slide must not show the value that breaks.
    const slideInstant = {
      at: this.sizing.from ?? 0,
      ...(quantity.kind === 'setting' && { set: { [quantity.key]: params[quantity.key] } }),
    }
    return { ...CASE_STEP, ...this.#demonstrate(params), slideInstant, text, case: { index: 0 } }
  }

  /** A case that waits for its answer. Its run has the case's settings and no fault. */
  pose(index: number): LessonStep {
    const params = this.paramsOf(index)
    const { testRun: _, ...run } = this.#toRun(params, this.sizing.limit(params))
    const text = this.#fill(this.sizing.situation, params)
    const scenario = { ...run.scenario, set: params, acts: [] }
    return { ...CASE_STEP, ...run, scenario, text, result: '', case: { index } }
  }

  /** Reads what the learner has typed for a case. */
  read(index: number, text: string): ParsedInput {
    const range = this.#point.range(this.paramsOf(index))
    const valid = range.map((end) => toValidValue(this.#lab, this.#point.quantity, end))
    return readAnswer(text, this.#notation, valid)
  }

  /** Whether the rule guarantees its outcome for values below the limit or above it. */
  get #promisedSide(): 'below' | 'above' {
    const [mildest, harshest] = this.#point.range(this.paramsOf())
    const isHarsherAbove = harshest > mildest
    return isHarsherAbove === (this.sizing.findsBreak === true) ? 'above' : 'below'
  }

  /**
   * Builds the lesson step that tests a learner's answer to a practice case. The typed value is first converted to a
   * valid one, and that same value is run, judged and shown.
   */
  attempt(index: number, typed: number): LessonStep {
    const params = this.paramsOf(index)
    const toValid = (exact: number): number => toValidValue(this.#lab, this.#point.quantity, exact)
    const value = toValid(typed)
    const answer = { index, value, isCorrect: isCorrect(value, toValid(this.sizing.limit(params)), this.#promisedSide) }
    return { ...this.pose(index), ...this.#toRun(params, value), case: answer }
  }

  /** Returns the case, posed or attempted, that a run from a reload, a link or Undo belongs to. */
  find(scenario: Scenario): LessonStep | undefined {
    const values = listPresentValues(this.#lab, this.#point.quantity, scenario, Infinity).filter(Number.isFinite)
    return this.sizing.cases
      .flatMap((_, index) => [this.pose(index), ...values.map((value) => this.attempt(index, value))])
      .find((step) => isSameScenario(buildScenario(this.#lab, step.scenario), scenario))
  }

  #tellRun(value: number, limit: number, outcome: Outcome, failure: string, isRight: boolean): string {
    const { findsBreak = false, quantityPhrase, successText } = this.sizing
    const given = `With ${quantityPhrase} ${this.format(value)}`
    if (outcome === 'unclear') return `${given}, the run came to harm, and recovered only by chance.`
    const happened = `${given}, ${outcome === 'broke' ? failure : successText}`
    if (isRight) return `${happened}.`
    // A value on the promised side of the limit behaves as promised. Beyond it, the timing decides.
    const isPromised = this.#promisedSide === (value < limit ? 'below' : 'above')
    if (isPromised) return `${happened}, but that is ${findsBreak ? 'beyond' : 'not yet'} the limit.`
    const isLucky = (outcome === 'broke') === findsBreak
    return isLucky ? `${happened}, but the rule does not promise that.` : `${happened}.`
  }

  /** Says what happened at the learner's value, and how the rule applies. A miss gets the rule in words too. */
  explain({ case: answer, testRun }: LessonStep, outcome: Outcome): string {
    if (answer?.value === undefined || !testRun) return ''
    const params = this.paramsOf(answer.index)
    const isRight = answer.isCorrect === true
    const run = this.#tellRun(answer.value, this.sizing.limit(params), outcome, testRun.failureText, isRight)
    return [run, ...(isRight ? [] : [`The rule is ${this.sizing.formula}.`]), this.#tellWorking(params)].join(' ')
  }
}

/** A lesson whose steps have all loaded. */
export interface WholeLesson extends Lesson {
  readonly sizingSteps?: SizingSteps
}

/** Loads a lesson's sizing, if it has one, and appends its two steps. */
export async function withSizingSteps(lab: AnyLab, { loadSizing, ...lesson }: Lesson): Promise<WholeLesson> {
  if (!loadSizing) return lesson
  const sizingSteps = new SizingSteps(lab, (await loadSizing()).sizing)
  return { ...lesson, steps: [...lesson.steps, sizingSteps.teachRule(), sizingSteps.solveFirstCase()], sizingSteps }
}
