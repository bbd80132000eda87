import type { Millis, Unit } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import type { Check } from '../check.ts'
import { type DesignParam, MAX_DESIGN_LENGTH, type Params, type ParamValues, type Setting } from '../param.ts'
import type { Goal, PlannedAct } from '../preset.ts'
import type { CodeSlot } from './code-slot.ts'
import type { DesignParts, DrawnPart } from './design-parts.ts'
import type { DiagramReading } from './design-reading.ts'
import type { DesignWording } from './design-wording.ts'

/** The name of the parameter that holds a design, and the key of its diagram and view. */
export const DESIGN = 'design'
/** The part recorded when a design's decision first differs from the reference engine's. */
export const DIFFERS = 'beside.differs'

/**
 * Whether a diagram's line still runs in part although one of its phrases is ignored: “5 calls failed or were slow”.
 */
export const runsInPart = ({ line, severity }: Diagnostic, all: readonly Diagnostic[]): boolean =>
  severity === 'left out' && all.some((other) => other.line === line && other.runsAs !== undefined)

/** A problem on one line of a design. */
export interface Diagnostic {
  /** One-based line number. */
  readonly line: number
  /** Zero-based start of the offending text. */
  readonly column: number
  readonly length: number
  /** `stops`: the design cannot run. `left out`: the line is ignored. `note`: information only. */
  readonly severity: 'stops' | 'left out' | 'note'
  readonly message: string
  /** Set for a note about behavior that cannot be meant, such as an arrow that never fires. */
  readonly isWarning?: true
  /** The parts of the drawing that a warning is about. The first is the one to edit. */
  readonly parts?: readonly DrawnPart[]
  /** A quick fix: its button label and the replacement for the line. The line `swapsWith` gets the line's old text. */
  readonly fix?: { readonly label: string; readonly lines: string; readonly swapsWith?: number }
  /** The rule that an informal label on this line runs as. */
  readonly runsAs?: string
  /** The part whose words are unclear, so that the user must choose its rule. */
  readonly question?: DrawnPart
  /** The rule that the state in `parts` may be meant to have. */
  readonly suggests?: string
  /** The variable that a note is about, which nothing uses or which never changes. */
  readonly variable?: string
  /** Set for an arrow that can fire only if a setting is at least this large. `arrow` reads "The arrow from A to B". */
  readonly needs?: { readonly arrow: string; readonly setting: string; readonly atLeast: number }
  /** In a task: the part that does nothing. */
  readonly idle?: DrawnPart
}

/** A term of the design language. */
export interface DesignTerm {
  readonly kind: 'event' | 'answer' | 'reading' | 'slider' | 'phrase'
  readonly text: string
  /** An earlier spelling that is still accepted. */
  readonly alias?: string | undefined
  readonly description: string
  readonly unit?: Unit | undefined
}

/** The result of checking a design, for the editor. */
export interface DesignCheck {
  readonly diagnostics: readonly Diagnostic[]
  readonly runs: boolean
  /** Undefined if the design cannot run. */
  readonly parts: DesignParts | undefined
  /** Set for an informal diagram that can run. */
  readonly reading: DiagramReading | undefined
  /** How much of the diagram the lab recognises. It only serves to compare labs. */
  readonly recognition: number
  /** Source line of each transition, by part name. */
  readonly lines: Readonly<Record<string, number>>
}

/** A change of a mechanism setting during a run. */
export interface SettingChange {
  readonly label: string
  readonly time: Millis
}

/** The first decision on which a design and the reference engine disagree. */
export interface Disagreement extends Position {
  /** The subject of the decision: "call 88". */
  readonly subject: string
  readonly yours: string
  readonly reference: string
  /** For code: the latest change before this decision, which a correct implementation may apply in another way. */
  readonly after?: SettingChange
}

/** The live state of a design: the data of the `DESIGN` view. */
export interface DesignReport {
  readonly difference: Disagreement | undefined
  /** Formatted current value of each metric, parameter and variable. */
  readonly values: Readonly<Record<string, string>>
}

/** A goal that a run missed, and the side of its bounds on which the probe ended. */
export interface MissedGoal {
  readonly probe: string
  readonly side: 'above' | 'below'
}

/** Why a design missed a goal, in its own state names, and the first event that shows it. */
export interface DesignCause {
  readonly text: string
  readonly position: Position
}

/** One use of a design's arrow: the index of its part, and the number of the event. */
export interface TakenArrow {
  readonly part: number
  readonly event: number
}

/** A design exercise. Its test scenarios have fixed seeds, so only a design's behaviour decides the verdict. */
export interface DesignTask extends Check {
  readonly key: string
  readonly title: string
  readonly text: string
  readonly fixed: ParamValues
  readonly draw: NonNullable<Check['draw']>
  readonly until: Millis
  readonly goals: readonly Goal[]
  /** Two hints: what happens in the scenario, and which term of the language detects it. */
  readonly hints: readonly [string, string]
  readonly solution: string
  /** Design challenges only: the ideas that the lesson does not teach, and why the solution works. */
  readonly background?: string
  readonly explanation?: string
  /** Defaults to the solution of the task before it. */
  readonly starter?: string
  /** Settings that the solution also needs. The user's own values for these are used when checking a design. */
  readonly solvedWith?: ParamValues
  /** States a goal, by its probe, where the probe's label and bounds would be unclear. */
  readonly goalTitles?: Readonly<Record<string, string>>
  /** The chart beside the picture, or null to show the goals' metrics there. Defaults to the lab's first chart. */
  readonly chart?: string | null
}

/** A lab's design templates and tasks. */
export interface DesignExercises {
  /** A minimal starting template. */
  readonly empty: string
  /** A design that makes the same decisions as the lab's engine with default settings. */
  readonly reference: string
  /** The introductory diagram of the mechanism, offered as a template. */
  readonly exercise?: string
  readonly tasks: readonly DesignTask[]
  /**
   * An answer's numbers fit its task's system. In Play, it `keeps` these settings of that system, and `set` keeps it
   * healthy.
   */
  readonly inPlay?: { readonly keeps: readonly string[]; readonly set?: ParamValues }
}

/** An extension point where a user's state machine replaces the lab's mechanism. Implemented in `design/`. */
export interface DesignSlot<Lab> extends DesignExercises {
  /** Tab label, such as "Your breaker". */
  readonly title: string
  /** Explains which decisions the design makes and which the lab still makes. */
  readonly about: string
  /** Key of the diagram that a design replaces. */
  readonly replaces: string
  /** Settings that are fixed while a design runs. */
  readonly needs: ParamValues
  /** Arguments, by act name, that make each act target the node whose state machine is displayed. */
  readonly actTargets: Readonly<Record<string, PlannedAct['with']>>
  /** The event for which the design must return a decision. */
  readonly question: string
  readonly words: readonly DesignTerm[]
  readonly wording: DesignWording
  /** Set if the slot also runs a TypeScript class. */
  readonly code?: CodeSlot
  /** Returns all of the lab's design slots, including this one. */
  readonly all: () => readonly DesignSlot<Lab>[]
  /** Returns the slot selected by a directive such as `%% seat: client`, or the lab's first slot. */
  readonly selectedBy: (text: string) => DesignSlot<Lab>
  /** Checks a design. Never throws. */
  readonly review: (text: string) => DesignCheck
  /** Removes the Markdown around a diagram, without changing how the design runs. */
  readonly withoutProse: (text: string) => string
  /**
   * Like `withoutProse`, but also removes a diagram's comments, except for directives such as `%% rule:`. A TypeScript
   * design keeps its comments.
   */
  readonly withoutComments: (text: string) => string
  /** Explains a missed goal from the world at the end of a design's run, if the lab knows a cause for it. */
  readonly findCause: (world: unknown, missed: MissedGoal) => DesignCause | undefined
  /** Returns the latest arrow that the lab recorded as doing harm, such as one that freed a lock in use. */
  readonly findHarmfulArrow: (world: unknown) => TakenArrow | undefined
  /**
   * For a flowchart: the latest branch to each decision other than the default, such as a rejection, in declared order.
   */
  readonly listInterventions: (world: unknown) => readonly TakenArrow[]
  /** Names the arrow that led to the latest decision, "the arrow from Open to Closed (success)", or else the start. */
  readonly nameLatestArrow: (world: unknown) => string
  /** Explains the first infinite loop of a design's run, if it had one. */
  readonly findLoop: (world: unknown) => DesignCause | undefined
  /** Returns the lab with the design installed, or the unmodified lab if the design is empty or invalid. */
  readonly install: (text: string) => Lab
}

/** Returns a scenario's design source, or an empty string if it has none. */
export const designOf = (params: ParamValues | undefined): string => String(params?.[DESIGN] ?? '')

/** Whether a value, such as a scenario or a job, has a design among its settings. */
export const containsDesign = (value: unknown): boolean =>
  typeof value === 'object' &&
  Object.entries(value ?? {}).some(([key, field]) => (key === DESIGN && field !== '') || containsDesign(field))

const design: DesignParam = {
  kind: 'design',
  group: 'mechanism',
  label: 'Design',
  help: `A Mermaid diagram of at most ${MAX_DESIGN_LENGTH} characters, or a TypeScript class, that replaces the mechanism.`,
  default: '',
  restarts: true,
}

/** Returns every parameter that a scenario may set: the lab's own, plus `design` if the lab supports designs. */
export const settableParamsOf = (lab: {
  readonly params: Params
  readonly designSlot?: unknown
  readonly project?: unknown
}): Readonly<Record<string, Setting>> =>
  lab.designSlot || lab.project ? { ...lab.params, [DESIGN]: design } : lab.params

/** Returns the design source with a diagnostic's quick fix applied. */
export function applyQuickFix(text: string, { line, fix }: Diagnostic): string {
  const lines = text.split('\n')
  const edit = (written: string, index: number): string =>
    index + 1 === line ? fix!.lines : index + 1 === fix!.swapsWith ? lines[line - 1]! : written
  return fix ? lines.map(edit).join('\n') : text
}

/** The comment that opts a design in to informal labels and conventional state behavior. */
export const VERSION_MARKER = '%% setpoint: 2'

/** Returns the language version that a design declares, if any. Version 1 is always read literally. */
export function declaredVersionOf(text: string): 1 | 2 | undefined {
  const version = /%% *setpoint: *([12])\b/i.exec(text)?.[1]
  return version === undefined ? undefined : version === '1' ? 1 : 2
}

/** Returns the insertion that adds the version marker below the diagram's header, unless a version is declared. */
export function planVersionMarker(text: string): { readonly from: number; readonly insert: string } | undefined {
  if (declaredVersionOf(text) !== undefined) return undefined
  const header = /^[ \t]*(?:stateDiagram|flowchart|graph)\b.*/m.exec(text)
  if (!header) return { from: 0, insert: `${VERSION_MARKER}\n` }
  return { from: header.index + header[0].length, insert: `\n  ${VERSION_MARKER}` }
}

/** Returns the design with a version marker. */
export function withVersionMarker(text: string): string {
  const { from = 0, insert = '' } = planVersionMarker(text) ?? {}
  return text.slice(0, from) + insert + text.slice(from)
}

/** Reports an invariant that a design violated. Its label states what should be true, so it is quoted. */
export const describeViolatedInvariant = (label: string): string =>
  `The invariant “${label}” does not hold with this design.`
