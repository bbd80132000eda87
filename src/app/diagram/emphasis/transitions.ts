import type { Millis } from '../../../base/units.ts'
import { leavesState, listActiveStates } from '../../../contract/display/next-transitions.ts'
import type { Highlight } from '../../../contract/lab.ts'
import { topLevelState } from '../../../machine/machine.ts'
import type { DiagramDefinition } from '../../../machine/mermaid.ts'
import type { Tone } from '../../../machine/part.ts'
import type { DiagramFrame } from '../diagram-frame.ts'
import { findLastSource, getEdgeEndpoints, nodeInfo, sortByPath } from '../topology.ts'
import {
  type Arrow,
  type ArrowMark,
  type DecideEmphasis,
  isFailure,
  listGreatest,
  markTroubled,
  type NodeMark,
  startsIn,
  WIDTH,
} from './marks.ts'

/** The playback time for which a transition counts as having just fired. */
const JUST_FIRED: Millis = 4000

/** A drawn transition or message. */
interface Transition {
  readonly key: string
  readonly part: number
  readonly arrows: readonly Arrow[]
  /** The top-level state that it leads to. */
  readonly to: string
  /** Whether it starts there too. */
  readonly stays: boolean
  /** `plain`, unless it is a failure. */
  readonly tone: Tone
  /** Whether it is frequent in a healthy run. */
  readonly isRoutine: boolean
}

function listTransitions(
  definition: DiagramDefinition,
  offset: number,
  drawn: readonly Arrow[],
): readonly Transition[] {
  return definition.partKeys.flatMap((key, index) => {
    const arrows = drawn.filter(({ keys }) => keys.includes(key))
    if (arrows.length === 0) return []
    const ends = getEdgeEndpoints(definition, key)
    const to = topLevelState(ends.to)
    const stays = definition.kind === 'machine' && ends.from.every((state) => topLevelState(state) === to)
    const target = nodeInfo(definition, to).tone
    const { quiet = false, tone = target } = definition.partText(key)
    const isRoutine = quiet && !isFailure(tone) && (stays || target !== 'caution')
    return [{ key, part: offset + index, arrows, to, stays, tone: isFailure(tone) ? tone : 'plain', isRoutine }]
  })
}

/** A population has no current state, so only a state of failure is filled. */
function markStates(definition: DiagramDefinition, highlight: Highlight): Map<string, NodeMark> {
  const states = listActiveStates(highlight).flatMap((state) => [topLevelState(state), state])
  const isSolid = (state: string): boolean => !highlight.population || isFailure(nodeInfo(definition, state).tone)
  const marks = states.map((state): [string, NodeMark] => [state, { fill: isSolid(state) ? 'solid' : 'tint' }])
  // A state that has been left can still cause trouble, but must not look current.
  const troubled = markTroubled(highlight).map(([state, mark]): [string, NodeMark] => [
    state,
    definition.kind === 'machine' && !states.includes(state) ? { ...mark, fill: 'passed' } : mark,
  ])
  return new Map([...marks, ...troubled])
}

interface Situation {
  readonly latest: readonly Transition[]
  readonly states: ReadonlyMap<string, NodeMark>
  readonly isMachine: boolean
  readonly isPopulation: boolean
  readonly hasFailure: boolean
}

/** The width of a transition that has just fired. */
function widthOf(transition: Transition, { latest, states, isMachine, isPopulation, hasFailure }: Situation): number {
  const { isRoutine, stays, to, tone } = transition
  if (stays) return isFailure(tone) && states.has(to) ? WIDTH.recent : WIDTH.routine
  // A sequence diagram has no current state, so only the width can show that a later message has superseded a failure.
  if (isMachine && isFailure(tone)) return WIDTH.fired
  if (!isPopulation) return latest.includes(transition) ? WIDTH.fired : WIDTH.recent
  if (hasFailure) return WIDTH.routine
  return isRoutine ? WIDTH.recent : WIDTH.fired
}

/** A state machine shows how it got here, and a sequence diagram the messages that have just been sent. */
export function createTransitionEmphasis(
  definition: DiagramDefinition,
  offset: number,
  drawn: readonly Arrow[],
): DecideEmphasis {
  const transitions = listTransitions(definition, offset, drawn)
  const byKey = new Map(transitions.map((transition) => [transition.key, transition]))
  const isMachine = definition.kind === 'machine'
  const sourceOf = (key: string, frame: DiagramFrame, { population, sources }: Highlight): string | undefined =>
    sources?.[key]?.at(-1) ?? (population ? undefined : findLastSource(definition, key, frame, offset))

  return (frame, highlight, path) => {
    const { counts, lastEvent, lastTime, position, speed = 1 } = frame
    const nodes = markStates(definition, highlight)
    const active = isMachine ? listActiveStates(highlight) : []
    const next = drawn.filter(({ from }) => active.some((state) => leavesState(from, state)))
    const arrows = new Map<Arrow, ArrowMark>()
    /** Returns the arrows that the transition took. A shared one keeps its widest mark, or else the last. */
    const mark = (key: string, width: number, tone: Tone, from?: string): readonly Arrow[] => {
      const all = byKey.get(key)?.arrows ?? []
      const source = all.length > 1 ? (from ?? sourceOf(key, frame, highlight) ?? '') : ''
      const own = all.find((arrow) =>
        startsIn(arrow, definition.kind === 'machine' ? definition.enter(source) : source),
      )
      const highlighted = own ? [own] : all
      for (const arrow of highlighted)
        if (width >= (arrows.get(arrow)?.width ?? 0)) arrows.set(arrow, { key, width, tone })
      return highlighted
    }
    const marks = { arrows, next, nodes, shares: new Map<string, number>() }
    if (path)
      return {
        ...marks,
        latest: path.flatMap(({ key, from }) => mark(key, WIDTH.fired, byKey.get(key)?.tone ?? 'plain', from)),
      }

    const eventOf = ({ part }: Transition): number => lastEvent[part]!
    const taken = transitions
      .filter(({ part }) => counts[part] && lastTime[part]! >= (highlight.tracedSince ?? -Infinity))
      .filter(({ key }) => !highlight.outdated?.includes(key))
      .sort((a, b) => eventOf(a) - eventOf(b))
    const moves = taken.filter(({ stays }) => !stays)
    const fired = taken.filter(({ part }) => position.time - lastTime[part]! <= JUST_FIRED * speed)
    const isPopulation = highlight.population !== undefined || active.length > 1
    const latest = listGreatest(
      moves.length > 0 ? moves : taken.filter(({ to }) => !isComposite(definition, to)),
      eventOf,
    )
    const hasFailure = [...fired, ...active.map((state) => nodeInfo(definition, state))].some(({ tone }) =>
      isFailure(tone),
    )

    for (const state of nodes.keys()) {
      const entry = moves.findLast(({ to }) => to === state)
      if (!entry) continue
      // A failure whose members or effects remain outlasts the moment at which it began.
      if ((isPopulation || nodes.get(state)?.fill === 'passed') && isFailure(entry.tone))
        mark(entry.key, WIDTH.routine, entry.tone)
      else mark(entry.key, WIDTH.trace, 'plain')
    }
    const latestArrows = sortByPath(
      definition,
      latest.map(({ key }) => key),
    ).flatMap((key) => mark(key, WIDTH.trace, 'plain'))
    for (const each of fired)
      mark(each.key, widthOf(each, { latest, states: nodes, isMachine, isPopulation, hasFailure }), each.tone)
    // A green tint on a state that has been left would suggest that all is still well.
    for (const { stays, to } of fired)
      if (isMachine && !stays && !nodes.has(to) && nodeInfo(definition, to).tone !== 'fine')
        nodes.set(to, { fill: 'passed' })
    return { ...marks, latest: latestArrows }
  }
}

const isComposite = (definition: DiagramDefinition, state: string): boolean =>
  definition.kind === 'machine' && definition.states[state]?.inner !== undefined
