import { formatDuration, type Millis } from '../../base/units.ts'
import type { Highlight } from '../../contract/lab.ts'
import { topLevelState } from '../../machine/machine.ts'
import type { DiagramDefinition } from '../../machine/mermaid.ts'
import type { Tone } from '../../machine/part.ts'
import type { DiagramGraphics } from './decorate.ts'
import type { Emphasis, NodeMark } from './emphasis/marks.ts'
import { formatNodeNotes } from './notes.ts'
import { setNodeTone } from './tone-mark.ts'
import { nodeInfo } from './topology.ts'

/** Updates the highlights and notes of nodes. */
export interface LiveStates {
  fill(nodes: Emphasis['nodes']): void
  show(highlight: Highlight, time: Millis): void
  /** The states that were active at the chart cursor. They get a dashed ring. */
  mark(cursor: readonly string[]): void
}

/** Formats the timer in a composite state's header, with two decimals below one minute. */
export const formatTimeInState = (time: Millis): string =>
  time < 60_000 ? `${(time / 1000).toFixed(2)} s` : formatDuration(time)

export function createLiveStates(graphics: DiagramGraphics, definition: DiagramDefinition): LiveStates {
  const current = new NodeClassToggle(graphics, 'd-current')
  const cursor = new NodeClassToggle(graphics, 'd-cursor')
  const occupied = new NodeClassToggle(graphics, 'd-occupied')
  const unreachable = new NodeClassToggle(graphics, 'd-unreachable')
  const passed = new NodeClassToggle(graphics, 'd-passed')
  const fill = (nodes: Emphasis['nodes']): void => {
    const toneOf = (key: string): Tone => nodes.get(key)?.tone ?? nodeInfo(definition, key).tone
    const listWith = (wanted: NodeMark['fill']): string[] =>
      [...nodes.keys()].filter((key) => nodes.get(key)?.fill === wanted)
    for (const key of current.keys)
      if (nodes.get(key)?.fill !== 'solid') graphics.nodes.get(key)?.time?.replaceChildren()
    current.set(listWith('solid'))
    for (const [key, { group }] of graphics.nodes) {
      const isCurrent = current.keys.includes(key)
      if (isCurrent !== group.hasAttribute('aria-current')) group.ariaCurrent = isCurrent ? 'true' : null
    }
    occupied.set(listWith('tint'))
    passed.set(listWith('passed'))
    for (const [key, { group }] of graphics.nodes) setNodeTone(group, toneOf(key))
    for (const [box, elements] of graphics.contents) {
      const tint = current.keys.includes(box) ? tints[toneOf(box)] : ''
      for (const element of elements) element.style.setProperty('--ground', tint)
    }
  }
  const write = (highlight: Highlight, time: Millis) => {
    const { since, population } = highlight
    const notes = formatNodeNotes(highlight)
    graphics.svg.classList.toggle('d-population', population !== undefined)
    for (const node of graphics.nodes.values()) {
      node.setNote(notes[node.key] ?? '')
      node.setLevel?.(highlight.levels?.[node.key] ?? 0)
    }
    const text = since === undefined ? '' : formatTimeInState(Math.max(0, time - since))
    for (const key of current.keys) {
      const head = graphics.nodes.get(key)?.time
      if (head && head.textContent !== text) head.textContent = text
    }
  }
  return {
    mark: (keys) => cursor.set(withOuter(keys)),
    fill,
    show(highlight, time) {
      unreachable.set(highlight.unreachable ?? [])
      write(highlight, time)
    },
  }
}

/** Keeps a CSS class on exactly the given nodes. */
class NodeClassToggle {
  keys: readonly string[] = []
  readonly #art: DiagramGraphics
  readonly #name: string

  constructor(graphics: DiagramGraphics, name: string) {
    this.#art = graphics
    this.#name = name
  }

  set(keys: readonly string[]): void {
    if (keys.length === this.keys.length && keys.every((key, index) => key === this.keys[index])) return
    for (const key of this.keys) if (!keys.includes(key)) this.#art.nodes.get(key)?.group.classList.remove(this.#name)
    for (const key of keys) this.#art.nodes.get(key)?.group.classList.add(this.#name)
    this.keys = keys
  }
}

/** Adds the parent of each nested state. */
const withOuter = (keys: readonly string[]): readonly string[] => [
  ...new Set(keys.flatMap((key) => [topLevelState(key), key])),
]

const tints = {
  fine: 'var(--fine-tint)',
  caution: 'var(--caution-tint)',
  failed: 'var(--failed-tint)',
  refused: 'var(--failed-tint)',
  idle: 'var(--accent-tint)',
  suspect: 'var(--suspect-tint)',
  plain: 'var(--hover)',
}
