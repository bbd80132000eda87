import { designOf } from './design/design-slot.ts'
import { isCode, type Params, type Values } from './param.ts'

/** What is known about a run before it is simulated. */
export interface RunInputs<P extends Params> {
  /** Whether the parameters satisfy a condition at the start or after any act. */
  readonly ever: (condition: (params: Values<P>) => boolean) => boolean
  /** Whether an act sets any of these parameters. */
  readonly changes: (...names: readonly (keyof P & string)[]) => boolean
  /** Whether the scenario contains any of these acts. */
  readonly performs: (...acts: readonly string[]) => boolean
  /** Whether an act pushes a parameter outside the range that other parameters allow. */
  readonly exceedsDependentLimit: boolean
  /** Whether a user's design replaces the built-in mechanism. */
  readonly hasDesign: boolean
}

/** A change to a lab's model that can alter the results of existing links and files. */
export interface Correction<P extends Params> {
  /** The first value of the lab's `semantics` that includes the change. */
  readonly semantics: number
  /** A full sentence, shown to users whose run can be affected. */
  readonly description: string
  /** Must be true for every run whose results can change. When in doubt, return true. */
  affects(run: RunInputs<P>): boolean
}

/** The correction to the design language, shared by the labs that accept flowcharts. */
export const flowchartCorrection = <P extends Params>(semantics: number): Correction<P> => ({
  semantics,
  description: 'In flowchart designs, {n = 3} is now a comparison, and True and False mean Yes and No.',
  affects: (run) => run.hasDesign,
})

/** The correction to the reading of informal diagrams, shared by the labs whose conventions it concerns. */
export const readingCorrection = <P extends Params>(semantics: number): Correction<P> => ({
  semantics,
  description: 'In an informal diagram, what is drawn now takes precedence over the names of states and steps.',
  affects: (run) => run.hasDesign && run.ever((params) => !isCode(designOf(params))),
})

/** The correction to the reading of prose, shared by all labs that accept diagrams. */
export const proseCorrection = <P extends Params>(semantics: number): Correction<P> => ({
  semantics,
  description:
    'In an informal diagram, words that only happen to parse are now prose, and more steps and numbers take effect.',
  affects: (run) => run.hasDesign && run.ever((params) => !isCode(designOf(params))),
})

/** The correction to the sandbox, shared by the labs that run code. `settings` are those that reach the constructor. */
export const codeCorrection = <P extends Params>(
  semantics: number,
  settings: readonly (keyof P & string)[],
): Correction<P> => ({
  semantics,
  description:
    'Code now runs as written: private members stay private, and a class whose constructor reads a setting is ' +
    'constructed again when that setting changes.',
  affects: (run) =>
    run.ever((params) => isCode(designOf(params)) && (run.changes(...settings) || designOf(params).includes('#'))),
})

/** The correction for labs in which a parameter's range is now restricted by other parameters. */
export const dependentLimitCorrection = <P extends Params>(semantics: number): Correction<P> => ({
  semantics,
  description: 'Changing a parameter during a run now also adjusts the parameters that it limits.',
  affects: (run) => run.exceedsDependentLimit,
})
