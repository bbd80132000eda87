import type { AnyLab } from '../../contract/lab.ts'
import type { Frame } from '../../worker/protocol.ts'
import type { DiagramParamValues, LabDiagram } from './source.ts'

/** Returns the keys of the transitions to hide: those that do not apply with these settings and have never fired. */
export const listHiddenEdges = (
  diagram: LabDiagram,
  values: DiagramParamValues,
  taken: (part: string) => boolean,
  inStep = false,
): readonly string[] => [
  ...(diagram.omits?.(values, taken, inStep) ?? []).filter((part) => !taken(part)),
  ...(diagram.unselected?.(values) ?? []),
]

/** Returns the keys of the transitions to hide at a frame's position in the run. */
export const listHiddenEdgesAt = (
  lab: AnyLab,
  diagram: LabDiagram,
  { counts, params }: Frame,
  inStep = false,
): readonly string[] =>
  listHiddenEdges(
    diagram,
    params,
    (part) => (counts[lab.partRegistry.names.indexOf(`${diagram.key}.${part}`)] ?? 0) > 0,
    inStep,
  )
