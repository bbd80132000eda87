import type { DiagramDefinition } from '../../../machine/mermaid.ts'
import type { DiagramFrame } from '../diagram-frame.ts'
import type { Arrow, Emphasis, SinglePath } from './marks.ts'
import { createTrafficEmphasis } from './traffic.ts'
import { createTransitionEmphasis } from './transitions.ts'

/**
 * Returns the pure function that decides what a diagram with these arrows marks in a frame. `offset` is the index of
 * its first part. The path of a step or of Send one replaces what else is happening.
 */
export function createEmphasis(
  name: string,
  definition: DiagramDefinition,
  offset: number,
  arrows: readonly Arrow[],
): (frame: DiagramFrame, path?: SinglePath) => Emphasis {
  const decide =
    definition.kind === 'flow'
      ? createTrafficEmphasis(definition, offset, arrows)
      : createTransitionEmphasis(definition, offset, arrows)
  return (frame, path) => decide(frame, frame.highlight[name] ?? { current: [] }, path)
}
