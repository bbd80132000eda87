import type { Millis } from '../../base/units.ts'
import type { CodeValue } from '../../contract/design/code-slot.ts'
import type { ScenarioRecipe } from '../../contract/lesson-step.ts'
import type { Params, Values } from '../../contract/param.ts'
import type { Position } from '../../sim/model.ts'
import type { TaskBase } from './course-task.ts'

/** One call into the learner's class, at the event that made it. */
export interface CodeCall extends Position {
  /** The member whose instance was called, or 0 if all share one. */
  readonly instance: number
  /** `constructor` and `configure` stand for the first settings and for later ones. */
  readonly method: string
  readonly args: readonly CodeValue[]
  readonly result: CodeValue
  /** Set if `method` names a property that was read. */
  readonly isProperty?: boolean
  /** Set if the lab acts on the method's result, even if that is undefined. */
  readonly isDecision?: boolean
}

/** The first call at which a class broke a rule. */
export interface RuleViolation {
  /** An element of the list that the rule was given. */
  readonly call: CodeCall
  /** What the call had to return: "false", or "a permit". The verdict adds what it did return. */
  readonly expected: string
  /** Why, in one or two sentences with the run's numbers: "The bucket holds 0.2 tokens, and the request costs 1." */
  readonly reason: string
  /** Selects the earlier calls that are shown with it. Defaults to those of the same instance. */
  readonly isRelated?: (call: CodeCall) => boolean
}

/** A behaviour that every correct implementation has. */
export interface CodeRule<P extends Params = Params> {
  readonly key: string
  /** A short statement: "A rejected request takes no tokens". */
  readonly title: string
  /** A short run that tests this rule, and relies on no later one. The learner's code is installed in it. */
  readonly scenario: ScenarioRecipe<P>
  readonly until: Millis
  /** Judges the calls that the run made, in order. `params` are the scenario's settings at time 0. */
  findViolation(calls: readonly CodeCall[], params: Values<P>): RuleViolation | undefined
}

/** A run after one of its events, or at its end. */
export interface JudgedRun<P extends Params, World> {
  readonly world: World
  readonly params: Values<P>
  readonly now: Millis
  /** Every call into the learner's class so far. */
  readonly calls: readonly CodeCall[]
  readonly isEnd: boolean
}

/** Says what has gone wrong, with the measured value and its limit. The run ends, and opens, at the first such moment. */
export type OutcomeJudge<P extends Params, World> = (run: JudgedRun<P, World>) => string | undefined

/** Combines judges. The first objection counts. */
export const allOf =
  <P extends Params, World>(judges: readonly OutcomeJudge<P, World>[]): OutcomeJudge<P, World> =>
  (run) =>
    judges.reduce<string | undefined>((fault, judge) => fault ?? judge(run), undefined)

/** A test run of a project. */
export interface OutcomeRun<P extends Params, World> {
  /** What happens in the run. The verdict starts with it: "Backend 1 fails from 5 s on." */
  readonly situation: string
  readonly scenario: ScenarioRecipe<P>
  readonly until: Millis
  /** Called once per run, so the judge may keep state. */
  readonly createJudge: () => OutcomeJudge<P, World>
}

/** A rule that judges what happens to the system, whichever decisions led there. */
export interface OutcomeRule<P extends Params = Params, World = never> {
  readonly key: string
  readonly title: string
  /** They rely on no later rule. */
  readonly runs: readonly OutcomeRun<P, World>[]
}

/**
 * The learner writes a class, which runs in a design slot or a project. A lab exports it as `codingTask` from
 * `course/coding.ts`. `starter.design` is the skeleton, and `reference.design` the source of a solution.
 */
export interface CodingTask<P extends Params = Params, World = never> extends TaskBase<P> {
  readonly kind: 'code'
  readonly key: 'code'
  /** What the learner writes: "Token bucket". */
  readonly title: string
  /** The traffic that Run plays. */
  readonly scenario: ScenarioRecipe<P>
  /** Checked in order, up to the first that fails, so list the basic rules first. */
  readonly requirements: readonly (CodeRule<P> | OutcomeRule<P, World>)[]
}
