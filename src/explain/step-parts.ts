import { findDefaultDiagram, listVisibleParts, type VisibleDiagram } from '../contract/display/visible-parts.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import type { Flow } from '../machine/flow.ts'
import type { Drawable } from '../machine/part.ts'

/** The parts that the steps of a diagram consist of, by index. */
export interface StepParts {
  /** Undefined for a system's graph, whose steps are the logged transitions of all its diagrams. */
  readonly diagram: VisibleDiagram | undefined
  readonly drawn: ReadonlySet<number>
  /** Those that complete a step: all arrows, except in a flowchart, where a step is a whole path. */
  readonly final: ReadonlySet<number>
}

/** Returns the parts of the visible diagram or, if there is none, of the Overview's. */
export function listStepParts(lab: AnyLab, params: ParamValues, visible: VisibleDiagram | undefined): StepParts {
  const diagram = visible ?? findDefaultDiagram(lab, params)
  const indices = new Map(lab.partRegistry.names.map((name, index) => [name, index]))
  const names = listVisibleParts(lab, params, diagram)
  const drawable: Drawable | undefined = diagram && lab.partRegistry.diagrams[diagram.key]
  const isFinal = (name: string): boolean =>
    drawable?.kind !== 'flow' || endsPath(drawable as Flow, name.slice(diagram!.key.length + 1))
  const toIndices = (parts: readonly string[]): ReadonlySet<number> => new Set(parts.map((name) => indices.get(name)!))
  return { diagram, drawn: toIndices(names), final: toIndices(names.filter(isFinal)) }
}

/** Whether an edge leads to an outcome. A data store is none, and in a flowchart without outcomes every edge is a step. */
function endsPath({ edges, nodes }: Flow, key: string): boolean {
  const isOutcome = (name: string): boolean => {
    const { endsStep, shape } = nodes[name]!
    return (
      endsStep ?? (shape === 'end' || (shape !== 'cell' && !Object.values(edges).some(({ from }) => from === name)))
    )
  }
  return isOutcome(edges[key]!.to) || !Object.keys(nodes).some(isOutcome)
}
