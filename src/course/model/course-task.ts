import type { Millis } from '../../base/units.ts'
import type { DesignTask } from '../../contract/design/design-slot.ts'
import type { TaskMiss } from '../../contract/design/task-miss.ts'
import type { Claim, ScenarioRecipe, StepControl, StepScreen } from '../../contract/lesson-step.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import type { Goal, PlannedAct, Speed } from '../../contract/preset.ts'
import type { Position } from '../../sim/model.ts'

/**
 * The learner's work: a diagram's or class's source under `design`, settings by parameter name, or table cells by key. Links and
 * saved progress contain these names, so they must not change.
 */
export type TaskAnswer = ParamValues

/** What all tasks of the course have. Texts support `**bold**`. */
export interface TaskBase<P extends Params = Params> {
  /** The exercise and the task within it: "3.2". The course's list of tasks has its title. */
  readonly key: string
  /** The situation and what to complete, without the answer, in at most 420 characters. */
  readonly problem: string
  /** Explains the settings and ideas that the task needs and the lesson does not teach. */
  readonly background?: string | undefined
  /** The answer that the task opens with. It must fail, and it names every value that an answer may have. */
  readonly starter: TaskAnswer
  /** The values that an answer gets if it omits them, where they differ from the starter's. Released ones never change. */
  readonly defaults?: TaskAnswer
  /** Two to four hints of at most 240 characters, from the direction to take to nearly the answer. */
  readonly hints: readonly string[]
  readonly reference: TaskAnswer
  /** Why the reference works, in at most 420 characters. It is shown with the reference. */
  readonly explanation: string
  /** What shows the task's run. A diagram task draws the learner's diagram in place of the screen's. */
  readonly screen: StepScreen<P>
  /** Defaults to real time. */
  readonly speed?: Speed
}

/** What must be true of a probe during one period of a script. */
export interface Expectation extends Omit<Goal, 'for'> {
  readonly from: Millis
  readonly until: Millis
  /** What the bounds apply to: the probe's increase over the period, or its level at every moment of it. */
  readonly measures: 'increase' | 'level'
  /**
   * What went wrong. It must be true of every run that misses the bounds. `{value}` is the value that missed them, and
   * `{state}` the name of the learner's state at that moment.
   */
  readonly text: string
}

/** A test scenario with fixed faults, for a rule that random ones would test only by chance. */
export interface Script {
  /** Applies on top of the lab's defaults. */
  readonly fixed: ParamValues
  readonly acts: readonly PlannedAct[]
  /** In time order. Their periods must not overlap. */
  readonly expects: readonly Expectation[]
}

/** A behaviour that a diagram must have. One that has the key of a design slot's task stands for that task in the course. */
export interface DiagramRequirement
  extends Pick<DesignTask, 'key' | 'fixed' | 'draw' | 'firstSeed' | 'until' | 'goals'> {
  /** Shown in the task's list of requirements. Together with the problem, the titles state every limit that can fail. */
  readonly title: string
  /** The number of scenarios that `draw` generates. Defaults to 3. */
  readonly runs?: number
  /** Checked after those scenarios. */
  readonly scripts?: readonly Script[]
  /** If none applies, the verdict gives the design slot's own diagnosis. */
  readonly misses?: readonly TaskMiss[]
}

/** The learner completes a Mermaid diagram, which runs in a design slot. */
export interface DiagramTask<P extends Params = Params> extends TaskBase<P> {
  readonly kind: 'diagram'
  /** Checked in order, up to the first that fails. */
  readonly requirements: readonly DiagramRequirement[]
  /** Design challenges only: a title for each goal of the first requirement, and for each other requirement. */
  readonly goalTitles?: readonly string[]
  /** Settings that are part of the answer. */
  readonly controls?: readonly StepControl<P>[]
}

/** A goal that the learner's settings must reach in one scenario, as in a lesson step. */
export interface SettingsRequirement<P extends Params = Params> {
  readonly key: string
  /** Shown in the task's list of requirements, with its bounds: "Lose no update". */
  readonly title: string
  /** The answer applies on top of it from time 0. */
  readonly scenario: ScenarioRecipe<P>
  /** Defaults to the scenario's seed. */
  readonly seeds?: readonly number[]
  readonly until: Millis
  /** All must hold at `until`. */
  readonly claims: readonly Claim[]
  /** End the list with an explanation whose `when` is empty, so that one always applies. */
  readonly misses: readonly TaskMiss[]
}

/** The learner chooses settings until every requirement holds. */
export interface SettingsTask<P extends Params = Params> extends TaskBase<P> {
  readonly kind: 'settings'
  readonly controls: readonly StepControl<P>[]
  /** Checked in order, up to the first that fails. The task opens with the first one's run. */
  readonly requirements: readonly SettingsRequirement<P>[]
}

/** A call into a learner's class, written as code. */
export interface ShownCall {
  /** One-based place among the run's calls. */
  readonly number: number
  readonly position: Position
  readonly call: string
  readonly result: string
  /** Set for the call that broke a rule. */
  readonly expected?: string
}

/** The verdict on one answer. `Run` is a scenario, which this layer cannot name. */
export interface Verdict<Run> {
  readonly passed: boolean
  /** The cause of the failure, or what the answer passed. */
  readonly text: string
  /** Index of the requirement that failed. The earlier ones passed, and the later ones were not checked. */
  readonly failed?: number
  /** Coding tasks only: an error in the code stopped the run, so that requirement could not be judged. */
  readonly isHalted?: boolean
  /** Challenges and design challenges only: whether each goal was met in all runs. */
  readonly met?: readonly boolean[]
  /** Index of the missed goal that `text` explains. Defaults to the first that was not met. */
  readonly explained?: number
  /** Challenges and design challenges only: each goal's range of values over all runs, as text. */
  readonly measured?: readonly string[]
  /** Challenges and design challenges only: the value that missed its goal, and the run that it comes from. */
  readonly evidence?: string
  /** The failing run at the moment that shows the cause, or a passing run at its end. `end` is when it was judged. */
  readonly run?: { readonly scenario: Run; readonly position: Position; readonly end?: Millis }
  /** Diagram and settings tasks only: index of the requirement that `run` tests. */
  readonly shown?: number
  /** Diagrams only: a sentence for each informal label, with the rule that it ran as. */
  readonly readings?: readonly string[]
  /** Coding tasks only: the latest calls into the learner's class, ending with the one that broke a rule. */
  readonly calls?: readonly ShownCall[]
  /** Coding tasks only: the one-based line at which the code was stopped. */
  readonly line?: number
  /** Table tasks only: why each wrong cell is wrong, by its key. */
  readonly cells?: Readonly<Record<string, string>>
  /** Table tasks only: `cells` lists empty or unreadable entries. Nothing was judged, so this is not an attempt. */
  readonly isIncomplete?: boolean
}

/** Returns a design slot's task as a requirement of a diagram task. */
export function requireDesignTask(
  { tasks }: { readonly tasks: readonly DesignTask[] },
  key: string,
  changes: Partial<DiagramRequirement> = {},
): DiagramRequirement {
  const task = tasks.find((candidate) => candidate.key === key)
  if (!task) throw new Error(`The design slot has no task “${key}”.`)
  const { title, fixed, draw, firstSeed = 0, until, goals } = task
  return { key, title, fixed, draw, firstSeed, until, goals, ...changes }
}

/** Returns a requirement that only scripts test. */
export const requireScripts = (key: string, title: string, ...scripts: readonly Script[]): DiagramRequirement => ({
  key,
  title,
  scripts,
  runs: 0,
  fixed: {},
  draw: () => [],
  until: 0,
  goals: [],
})
