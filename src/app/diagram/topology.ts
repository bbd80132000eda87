import { topLevelState } from '../../machine/machine.ts'
import type { DiagramDefinition } from '../../machine/mermaid.ts'
import type { Tone } from '../../machine/part.ts'
import type { DiagramFrame } from './diagram-frame.ts'

/** The source and target nodes of a transition or message. */
export interface EdgeEndpoints {
  readonly from: readonly string[]
  readonly to: string
  /** The composite state that contains both ends, if any. */
  readonly within?: string
}

/** Display text and tone of a state, flowchart node or participant. */
export interface NodeInfo {
  readonly label: string
  readonly description: string
  readonly tone: Tone
}

/** Looks up the declared sources and target of a transition or message. */
export function getEdgeEndpoints(definition: DiagramDefinition, key: string): EdgeEndpoints {
  if (definition.kind !== 'machine') {
    const part = definition.kind === 'flow' ? definition.edges[key] : definition.messages[key]
    return part ? { from: [part.from], to: part.to } : { from: [], to: '' }
  }
  const edge = definition.edges[key]
  if (!edge) return { from: [], to: '' }
  const from: readonly string[] = typeof edge.from === 'string' ? [edge.from] : edge.from
  const home = topLevelState(edge.to)
  const stays = [...from, edge.to].every((state) => state.includes('.') && topLevelState(state) === home)
  return { from, to: edge.to, ...(stays ? { within: home } : {}) }
}

/** Looks up a node by key. A nested state inherits its parent's tone. */
export function nodeInfo(definition: DiagramDefinition, key: string): NodeInfo {
  const unknown: NodeInfo = { label: key, description: '', tone: 'plain' }
  if (definition.kind === 'machine') {
    const state = definition.states[topLevelState(key)]
    if (!state || !key.includes('.')) return state ?? unknown
    return { ...unknown, ...state.inner?.[key.slice(topLevelState(key).length + 1)], tone: state.tone }
  }
  if (definition.kind === 'flow') return { ...unknown, ...definition.nodes[key] }
  return { ...unknown, ...definition.participants[key] }
}

/** Sorts the transitions fired by one event so that each starts where the previous one ended, where possible. */
export function sortByPath(definition: DiagramDefinition, keys: readonly string[]): readonly string[] {
  if (keys.length < 2) return keys
  const routes = new Map(keys.map((key) => [key, getEdgeEndpoints(definition, key)]))
  const targets = new Set([...routes.values()].map(({ to }) => to))
  const rest = new Set(keys)
  const chain: string[] = []
  let next = keys.find((key) => !routes.get(key)?.from.some((from) => targets.has(from))) ?? keys[0]
  while (next !== undefined) {
    rest.delete(next)
    chain.push(next)
    const here = routes.get(next)?.to ?? ''
    next = [...rest].find((key) => routes.get(key)?.from.includes(here)) ?? [...rest][0]
  }
  return chain
}

/**
 * Returns the transition that last entered a state, or else the latest one within it. `offset` is the index of the
 * diagram's first transition in `counts` and `lastEvent`.
 */
export function findLastEntryTransition(
  definition: DiagramDefinition,
  state: string,
  { counts, lastEvent }: Pick<DiagramFrame, 'counts' | 'lastEvent'>,
  offset: number,
): string | undefined {
  const within = (end: string): boolean => end === state || end.startsWith(`${state}.`)
  const entries = definition.partKeys.flatMap((key, part) => {
    const { from, to } = getEdgeEndpoints(definition, key)
    if (!within(to) || (counts[offset + part] ?? 0) === 0) return []
    return [{ key, event: lastEvent[offset + part] ?? 0, enters: !from.every(within) }]
  })
  return entries.sort((a, b) => Number(b.enters) - Number(a.enters) || b.event - a.event)[0]?.key
}

/** Returns the first drawn transition that enters a state, or else the first that leaves it. */
export function findAdjacentTransition(
  definition: DiagramDefinition,
  state: string,
  omitted: readonly string[],
): string | undefined {
  const within = (end: string): boolean => end === state || end.startsWith(`${state}.`)
  const enter = (end: string): string => (definition.kind === 'machine' ? definition.enter(end) : end)
  const drawn = definition.partKeys
    .filter((key) => !omitted.includes(key))
    .map((key) => ({ key, ...getEdgeEndpoints(definition, key) }))
  const entry = drawn.find(({ from, to }) => within(enter(to)) && !from.every(within))
  return (entry ?? drawn.find(({ from }) => from.some(within)))?.key
}

/**
 * The state that a single machine last left by a transition with several sources. Unless the frame records it, this is
 * the source that was entered last before it.
 */
export function findLastSource(
  definition: DiagramDefinition,
  key: string,
  { counts, lastEvent, sources }: Pick<DiagramFrame, 'counts' | 'lastEvent' | 'sources'>,
  offset: number,
): string | undefined {
  if (definition.kind !== 'machine') return undefined
  const { from } = getEdgeEndpoints(definition, key)
  if (from.length === 1) return from[0]
  const own = offset + definition.partKeys.indexOf(key)
  const recorded = from.filter((source) => topLevelState(source) === sources?.[own])
  if (recorded.length === 1) return recorded[0]
  const entries = definition.partKeys.flatMap((other, part) => {
    const { to } = getEdgeEndpoints(definition, other)
    const entersSource = from.some((source) => to === source || to.startsWith(`${source}.`))
    return other !== key && entersSource && counts[offset + part] ? [{ to, event: lastEvent[offset + part] ?? 0 }] : []
  })
  const earlier = entries.filter(({ event }) => event <= (lastEvent[own] ?? 0))
  return earlier.sort((a, b) => b.event - a.event)[0]?.to ?? definition.initial
}
