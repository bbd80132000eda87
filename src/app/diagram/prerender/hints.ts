import type { DiagramDefinition, MermaidSource } from '../../../machine/mermaid.ts'
import type { LayoutName } from '../drawing-options.ts'
import type { Size } from '../fit.ts'
import { EMPTY_CELL } from './graph.ts'
import type { Rows } from './place-rows.ts'

/** What the layout needs to know beyond the Mermaid source, in terms of that source's ids. */
export interface LayoutHints {
  readonly rows: Rows
  readonly room: Size
  /** The edges that show a live value. */
  readonly withValue: readonly string[]
}

/** What fits with 11 px text, in drawing units: a tab and the Overview in windows of 1366 x 768 and 390 x 844. */
const LAPTOP_TAB: Size = { width: 1032, height: 740 }
const PHONE_TAB: Size = { width: 547, height: 2000 }
const ROOMS: Readonly<Record<LayoutName, Size>> = {
  wide: { width: 1032, height: 316 },
  tall: LAPTOP_TAB,
  flat: LAPTOP_TAB,
  closed: LAPTOP_TAB,
  medium: PHONE_TAB,
  narrow: PHONE_TAB,
  folded: { width: 547, height: 282 },
}

/** Throws if the declared rows name an unknown node. */
export function getLayoutHints(definition: DiagramDefinition, source: MermaidSource, layout: LayoutName): LayoutHints {
  if (definition.kind === 'sequence') return { rows: [], room: ROOMS[layout], withValue: [] }
  const known = definition.kind === 'machine' ? definition.states : { ...definition.nodes, ...definition.groups }
  const toId = (key: string): string => {
    if (key !== EMPTY_CELL && !(key in known))
      throw new Error(`${definition.title}: its rows name the unknown node ${key}.`)
    return (source.nodes[key] ?? source.groups[key])?.id ?? key
  }
  const rows = definition.rows?.[layout === 'wide' || layout === 'folded' ? layout : 'tall'] ?? []
  const withValue = Object.entries(source.parts).flatMap(([key, ids]) =>
    definition.kind === 'machine' && definition.edges[key]?.hasProgress ? ids : [],
  )
  return { rows: rows.map((row) => row.split(' ').map(toId)), room: ROOMS[layout], withValue }
}
