import type { DesignCause, MissedGoal } from '../contract/design-slot.ts'
import { labelLines } from '../machine/mermaid-text.ts'
import type { Position } from '../sim/model.ts'
import { type Design, NEVER } from './design.ts'

/** The part of a design that did harm, as the subject of a sentence. */
interface Culprit {
  /** The state or flowchart path that made the latest decision: "Blocked". */
  readonly state: string
  readonly decision: string
  /** The arrow that the latest state change began with: "The arrow from Held to Free (after ttl)". */
  readonly arrow: string
}

/** One way in which a design can do harm. The lab reports each occurrence with `DesignDriver.blame`. */
export interface CauseDeclaration {
  /** The probes that this harm pushes above or below their goals. */
  readonly above?: readonly string[]
  readonly below?: readonly string[]
  /** A sentence that is true of every occurrence. */
  readonly text: (culprit: Culprit) => string
  /** True if the usual fix is to leave the state, so that a missing arrow is worth pointing out. */
  readonly needsExit?: boolean
}

/** How often one state did one kind of harm. The position and `arrow` are those of the first occurrence. */
export interface Blame extends Position {
  readonly cause: string
  readonly state: number
  readonly decision: string
  /** Index of a transition, or -1 if none has fired. */
  readonly arrow: number
  count: number
}

const oneLine = (label: string): string => label.replaceAll('<br/>', ' ').replace(/[{}]/g, '')

function nameCulprit({ arrows, flowchart, states }: Design, blame: Blame): Culprit {
  const { label, outer } = states[blame.state]!
  const state = flowchart ? `The path through “${labelLines(label)[0]}”` : oneLine(states[outer]!.label)
  const fired = arrows[blame.arrow]
  const arrow = fired
    ? oneLine(`The arrow from ${states[fired.from]!.label} to ${states[fired.to!]!.label} (${fired.label})`)
    : state
  return { state, arrow, decision: blame.decision }
}

function canLeave({ arrows, states }: Design, state: number): boolean {
  const isInside = (other: number): boolean => states[other]!.outer === states[state]!.outer
  return arrows.some(({ from, to, trigger }) => trigger !== NEVER && isInside(from) && !isInside(to!))
}

/** Returns the most frequent harm that explains a missed goal, with the position of its first occurrence. */
export function findMainCause(
  design: Design,
  causes: Readonly<Record<string, CauseDeclaration>>,
  blamed: readonly Blame[],
  { probe, side }: MissedGoal,
): DesignCause | undefined {
  const [main] = blamed.filter(({ cause }) => causes[cause]?.[side]?.includes(probe)).sort((a, b) => b.count - a.count)
  if (!main) return undefined
  const { needsExit, text } = causes[main.cause]!
  const culprit = nameCulprit(design, main)
  const isStuck = needsExit && !design.flowchart && !canLeave(design, main.state)
  return {
    text: `${text(culprit)}${isStuck ? ` No arrow leaves ${culprit.state}.` : ''}`,
    position: { time: main.time, event: main.event },
  }
}
