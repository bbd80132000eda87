import { isNestedTransition, type Machine } from '../../machine/machine.ts'
import type { Drawable } from '../../machine/part.ts'
import { DESIGN } from '../design/design-slot.ts'
import type { AnyLab } from '../lab.ts'
import type { ParamValues } from '../param.ts'
import { isSystem } from '../system/lab.ts'

/** The diagram on screen. A compact one omits nested states and the transitions between them. */
export interface VisibleDiagram {
  readonly key: string
  readonly compact: boolean
}

/**
 * Returns the names of the parts that stepping and Why use: the arrows of the visible diagram. If no diagram is on
 * screen, they are those of the Overview's diagram or, for a system, every logged transition.
 */
export function listVisibleParts(
  lab: AnyLab,
  params: ParamValues,
  visible: VisibleDiagram | undefined,
): readonly string[] {
  const { names, texts } = lab.partRegistry
  const shown = visible ?? findDefaultDiagram(lab, params)
  if (!shown) return names.filter((_, index) => !texts[index]?.quiet)
  const { key, compact } = shown
  const drawable: Drawable | undefined = lab.partRegistry.diagrams[key]
  const isDrawn = (part: string): boolean =>
    !compact || drawable?.kind !== 'machine' || hasOuterArrow(drawable as Machine, part)
  const unselected = lab.diagrams.find((diagram) => diagram.key === key)?.unselected?.(params) ?? []
  return (drawable?.partKeys ?? [])
    .filter((part) => isDrawn(part) && !unselected.includes(part))
    .map((part) => `${key}.${part}`)
}

/** Returns the diagram that is stepped when none is on screen. A system has none. */
export const findDefaultDiagram = (lab: AnyLab, params: ParamValues): VisibleDiagram | undefined =>
  isSystem(lab) ? undefined : { key: lab.main === DESIGN ? DESIGN : lab.layout.overviewDiagram(params), compact: true }

function hasOuterArrow(machine: Machine, part: string): boolean {
  const edge = machine.edges[part]
  return edge !== undefined && [edge.from].flat().some((from) => !isNestedTransition(machine, from, edge.to))
}
