import {
  type Drawable,
  type NodeRows,
  type PartText,
  type Tone,
  type ValueNames,
  type WithNumbers,
  withPartDefaults,
} from './part.ts'

/** A state nested in a composite state. */
export interface InnerState {
  readonly label: string
  readonly description: string
}

/** A top-level state. With `inner` it is composite, and entering it enters its `initial` nested state. */
export interface OuterState {
  readonly label: string
  /** Replaces a qualified `label` in the title of a transition. */
  readonly plainLabel?: string
  readonly description: string
  readonly tone: Tone
  readonly initial?: string
  readonly inner?: Readonly<Record<string, InnerState>>
}

type Nested<S extends Readonly<Record<string, OuterState>>> = {
  [K in keyof S & string]: S[K] extends { readonly inner: infer I } ? `${K}.${keyof I & string}` : never
}[keyof S & string]

/** `open` or, inside a composite, `open.rejecting`. */
export type StateName<S extends Readonly<Record<string, OuterState>>> = (keyof S & string) | Nested<S>

/** A transition. If its source is a composite state, it can be taken from any nested state. */
export interface Edge<Name extends string> extends PartText {
  readonly from: Name | readonly Name[]
  readonly to: Name
  /** Its guard is a count, a level or a timer. The layout keeps room for the value in `Highlight.guards`. */
  readonly hasProgress?: true
}

/** The input to `defineMachine`. */
export interface MachineDeclaration<S extends Readonly<Record<string, OuterState>>, E extends string> {
  readonly title: string
  readonly rows?: NodeRows
  readonly initial: keyof S & string
  readonly states: S
  readonly edges: Readonly<Record<E, Edge<StateName<S>>>>
  /** Defaults for every edge. */
  readonly each?: Partial<PartText>
}

/** A transition table. The engine and the diagram share it, so they cannot disagree. */
export interface Machine<State extends string = string, E extends string = string> extends Drawable {
  readonly kind: 'machine'
  readonly initial: State
  readonly states: Readonly<Record<string, OuterState>>
  readonly edges: Readonly<Record<E, Edge<State>>>
  readonly partNames: readonly E[]
  /** The leaf state reached by entering `name`. For a composite state, that is its initial nested state. */
  enter(name: State): State
  /** Whether `edge` can be taken from the leaf state `state`. */
  allows(state: State, edge: E): boolean
  /** The state after `edge`. Throws if the transition is not allowed from `state`. */
  next(state: State, edge: E): State
}

/** Returns `open` for both `open` and `open.rejecting`. */
export const topLevelState = (name: string): string => {
  const dot = name.indexOf('.')
  return dot < 0 ? name : name.slice(0, dot)
}

/** Whether a transition stays inside one composite state, so that a diagram of top-level states has no arrow for it. */
export const isNestedTransition = (machine: Machine, from: string, to: string): boolean =>
  topLevelState(from) === topLevelState(to) && (from !== to || machine.states[from]?.inner !== undefined)

/** Interns a string by using it as a property key, so that the JavaScript engine can compare it by reference. */
const interned = (text: string): string => Object.keys({ [text]: text })[0] as string

const sources = <N extends string>(edge: Edge<N>): readonly N[] =>
  typeof edge.from === 'string' ? [edge.from] : (edge.from as readonly N[])

/** Builds a machine. Throws on unknown states and on composite states without a valid initial state. */
export function defineMachine<
  const S extends Readonly<Record<string, OuterState>>,
  const E extends string,
  const Own = unknown,
  const Shared = unknown,
>(
  declaration: MachineDeclaration<S, E> & WithNumbers<'edges', Own, Shared>,
): Machine<StateName<S>, E> & ValueNames<Own, Shared>
export function defineMachine<S extends Readonly<Record<string, OuterState>>, E extends string>(
  declaration: MachineDeclaration<S, E>,
): Machine<StateName<S>, E> {
  type Name = StateName<S>
  const states: Readonly<Record<string, OuterState>> = declaration.states
  const edges = withPartDefaults(declaration.edges, declaration.each)
  const partNames = Object.keys(edges) as E[]
  const enter = (name: Name): Name => {
    const initial = states[name]?.initial
    return initial === undefined ? name : (interned(`${name}.${initial}`) as Name)
  }
  checkStates(declaration.title, states)
  const targets = new Map<string, Map<E, Name>>()
  for (const state of leafStates(states)) targets.set(state, new Map())
  for (const key of partNames) {
    for (const from of sources(edges[key])) {
      const starts = [...targets.keys()].filter((state) => state === from || topLevelState(state) === from)
      if (starts.length === 0) throw new Error(`${declaration.title}: edge ${key} leaves the unknown state ${from}`)
      const to = enter(edges[key].to)
      if (!targets.has(to)) throw new Error(`${declaration.title}: edge ${key} enters the unknown state ${to}`)
      for (const start of starts) targets.get(start)?.set(key, to)
    }
  }
  return {
    kind: 'machine',
    title: declaration.title,
    rows: declaration.rows,
    initial: enter(declaration.initial as Name),
    states,
    edges,
    partNames,
    partKeys: partNames,
    partText: (key) => edges[key as E],
    enter,
    allows: (state, edge) => targets.get(state)?.has(edge) ?? false,
    next(state, edge) {
      const to = targets.get(state)?.get(edge)
      if (to === undefined) throw new Error(`${declaration.title}: no edge ${edge} from ${state}`)
      return to
    },
  }
}

/** Every state that is not composite: simple top-level states and all nested states. */
export function leafStates(states: Readonly<Record<string, OuterState>>): string[] {
  return Object.entries(states).flatMap(([key, state]) =>
    state.inner ? Object.keys(state.inner).map((inner) => `${key}.${inner}`) : [key],
  )
}

function checkStates(title: string, states: Readonly<Record<string, OuterState>>): void {
  for (const [key, state] of Object.entries(states)) {
    const composite = state.inner !== undefined
    if (composite !== (state.initial !== undefined)) throw new Error(`${title}: ${key} needs both inner and initial`)
    if (state.inner && state.initial && !(state.initial in state.inner)) {
      throw new Error(`${title}: ${key} starts in the unknown inner state ${state.initial}`)
    }
  }
}
