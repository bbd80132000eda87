import type { DiagramDefinition } from '../../machine/mermaid.ts'
import type { AnyLab } from '../lab.ts'

/** Returns the machine, flowchart or sequence with this key. Throws if the lab has none. */
export function getDiagram({ partRegistry }: Pick<AnyLab, 'partRegistry'>, key: string): DiagramDefinition {
  const diagram = partRegistry.diagrams[key]
  if (diagram === undefined) throw new Error(`The lab has no diagram “${key}”.`)
  return diagram
}
