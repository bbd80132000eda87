import type { AnyLab } from '../../../../contract/lab.ts'
import { type Machine, topLevelState } from '../../../../machine/machine.ts'
import type { StateSpan } from '../../../../worker/protocol.ts'
import { listSources } from './part-labels.ts'

/** The occurrences of a transition from one state. */
export interface Occurrences {
  readonly source: string
  readonly events: readonly number[]
}

/**
 * Groups the `count` occurrences of a main machine's transition up to event `until` by their source state. Empty if the
 * transition has one source, or if the state history does not account for exactly these occurrences.
 */
export function groupBySource(
  lab: AnyLab,
  name: string,
  spans: readonly StateSpan[],
  count: number,
  until: number,
): readonly Occurrences[] {
  const [diagram = '', key = ''] = name.split('.')
  const sources = [...new Set(listSources(lab, name).map(topLevelState))]
  if (diagram !== lab.main || sources.length < 2) return []
  const target = topLevelState((lab.partRegistry.diagrams[diagram] as Machine).edges[key]!.to)
  const groups = sources.map((source) => ({
    source,
    events: spans.flatMap(({ event, state }, i) =>
      event <= until && state === target && spans[i - 1]?.state === source ? event : [],
    ),
  }))
  return groups.flatMap(({ events }) => events).length === count ? groups.filter(({ events }) => events.length > 0) : []
}

/** Returns the state that a main machine's transition left in this event, if it has several sources. */
export function findSource(lab: AnyLab, name = '', spans: readonly StateSpan[] = [], event = -1): string | undefined {
  const sources = name.startsWith(`${lab.main}.`) ? listSources(lab, name).map(topLevelState) : []
  const before = spans[spans.findIndex((span) => span.event === event) - 1]?.state
  return new Set(sources).size > 1 ? sources.find((source) => source === before) : undefined
}
