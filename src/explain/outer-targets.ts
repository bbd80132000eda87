import type { AnyLab } from '../contract/lab.ts'
import type { Flow } from '../machine/flow.ts'
import { type Machine, topLevelState } from '../machine/machine.ts'

/** Maps each part index to its target state if it is a top-level transition of the given machine. */
export function outerTargets(lab: AnyLab, wanted: string | undefined): readonly (string | undefined)[] {
  const machine = wanted === undefined ? undefined : (lab.partRegistry.diagrams[wanted] as Machine | Flow)
  return lab.partRegistry.names.map((name: string) => {
    const [diagram, key = ''] = name.split('.')
    if (machine?.kind !== 'machine' || diagram !== wanted) return undefined
    const edge = machine.edges[key]
    if (!edge) return undefined
    const sources = typeof edge.from === 'string' ? [edge.from] : edge.from
    return sources.some((from) => topLevelState(from) !== topLevelState(edge.to)) ? topLevelState(edge.to) : undefined
  })
}
