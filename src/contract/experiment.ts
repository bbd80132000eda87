import type { Millis } from '../base/units.ts'
import type { Params, ParamValue } from './param.ts'

/** Gives a setting a value. For a slider, every value `within` these bounds counts too. */
export interface SettingGesture<P extends Params = Params> {
  readonly set: keyof P & string
  readonly to: ParamValue
  readonly within?: readonly [min: number, max: number]
}

/** One use of a control on Play's first screen. `press` is the act of a fault button. */
export type ExperimentGesture<P extends Params = Params> = SettingGesture<P> | { readonly press: string }

/**
 * What a run has done since a step's gesture. A name is a probe, a part (`machine.opens`), which is counted, or one of
 * the lab's figures (`without.failed`).
 */
export interface Observation {
  /** The virtual time that has passed. */
  readonly lasted: Millis
  readonly value: (name: string) => number
  readonly growth: (name: string) => number
  /** The growth per second, rounded to a whole number. */
  readonly rate: (name: string) => number
}

export type ExperimentStep<P extends Params = Params> = ExperimentGesture<P> & {
  /** What follows the gesture, as it reads after "watch": "the breaker open". */
  readonly watch: string
  /** Ends the step, once the run has shown what `watch` promises. */
  readonly until: (seen: Observation) => boolean
  /** For a step that waits for something to stop: the observation starts again whenever this value changes. */
  readonly steady?: string
  /** For a press that can miss: the virtual time after which the hint asks for another. */
  readonly repeatAfter?: Millis
}

/** A few words on the timeline that mark where a part of the conclusion happened. */
export interface ConclusionNote {
  readonly text: string
  readonly row: 'signal' | 'response' | 'result'
  readonly start: Millis
  /** Absent for an instant. */
  readonly end?: Millis
}

/** Two to four steps that answer a lab's question. Play's hint and `tests/conclusions/` both follow them. */
export interface Experiment<P extends Params = Params> {
  readonly steps: readonly ExperimentStep<P>[]
  /** Answers the question in one sentence, from what each step observed. */
  readonly conclude: (...seen: Observation[]) => string
}

/** How far a run has taken its lab's experiment. */
export interface ExperimentProgress {
  /** The number of steps that are done. */
  readonly done: number
  /** What the user has to do next. Absent while the step waits for the run. */
  readonly gesture?: ExperimentGesture | undefined
  /** Set if the gesture restores a setting that the step depends on. */
  readonly isRestoring?: boolean
  /** Set if the step's gesture has been made before. */
  readonly isRepeat?: boolean
  /** Set if the step has waited much longer than it does with the opening settings. */
  readonly isOverdue?: boolean
  /** Set if the step's condition has come true since the last sample, which a pause on a transition can show. */
  readonly isEnding?: true
  readonly conclusion?: string
  /** The part of the run that the conclusion is about. */
  readonly period?: { readonly start: Millis; readonly end: Millis }
  readonly notes?: readonly ConclusionNote[]
}
