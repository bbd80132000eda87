import type { DiagramDefinition } from '../../../machine/mermaid.ts'
import type { DiagramFrame, Subject } from '../diagram-frame.ts'
import type { Arrow, Emphasis, SinglePath } from './marks.ts'
import { singleOut } from './subject.ts'
import { createTrafficEmphasis } from './traffic.ts'
import { createTransitionEmphasis } from './transitions.ts'

/**
 * Returns a pure function that decides which arrows and states a diagram highlights in a frame. `offset` is the index
 * of the diagram's first transition or edge among all of the lab's. The usual highlights are replaced by `path` (one
 * event or request that the user follows) or `subject` (what the guide is explaining), if given.
 */
export function createEmphasis(
  name: string,
  definition: DiagramDefinition,
  offset: number,
  arrows: readonly Arrow[],
): (frame: DiagramFrame, path?: SinglePath, subject?: Subject) => Emphasis {
  const decide =
    definition.kind === 'flow'
      ? createTrafficEmphasis(definition, offset, arrows)
      : createTransitionEmphasis(definition, offset, arrows)
  return (frame, path, subject) => {
    const highlight = frame.highlight[name] ?? { current: [] }
    const emphasis = decide(frame, highlight, path)
    return subject && !path ? singleOut(emphasis, arrows, subject, highlight) : emphasis
  }
}
