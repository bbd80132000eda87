import { topLevelState } from '../../../machine/machine.ts'
import type { DiagramDefinition, MermaidSource } from '../../../machine/mermaid.ts'
import type { NodeRows } from '../../../machine/part.ts'
import type { LayoutName } from '../drawing-options.ts'
import type { Size } from '../fit.ts'
import { EMPTY_CELL } from './graph.ts'
import type { Rows } from './place-rows.ts'

/** What the layout needs to know beyond the Mermaid source, in terms of that source's ids. */
export interface LayoutHints {
  readonly rows: Rows
  readonly room: Size
  /** Whether the rows hold even if they exceed the room, because another layout can take this one's place. */
  readonly keepsRows?: boolean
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

function selectRows(rows: NodeRows, layout: LayoutName): readonly string[] | undefined {
  if (layout === 'wide' || layout === 'folded') return rows[layout]
  return layout === 'medium' || layout === 'narrow' ? (rows.narrow ?? rows.tall) : rows.tall
}

/** Throws if the declared rows name an unknown node. */
export function getLayoutHints(definition: DiagramDefinition, source: MermaidSource, layout: LayoutName): LayoutHints {
  if (definition.kind === 'sequence') return { rows: [], room: ROOMS[layout], withValue: [] }
  const known = definition.kind === 'machine' ? definition.states : { ...definition.nodes, ...definition.groups }
  const toId = (key: string): string => {
    if (key !== EMPTY_CELL && !(topLevelState(key) in known))
      throw new Error(`${definition.title}: its rows name the unknown node ${key}.`)
    return (source.nodes[key] ?? source.groups[key])?.id ?? key
  }
  const rows = selectRows(definition.rows ?? {}, layout) ?? []
  const withValue = Object.entries(source.parts).flatMap(([key, ids]) =>
    definition.kind === 'machine' && definition.edges[key]?.hasProgress ? ids : [],
  )
  const keepsRows = layout === 'folded' || (layout === 'medium' && definition.rows?.narrow !== undefined)
  return { keepsRows, rows: rows.map((row) => row.split(' ').map(toId)), room: ROOMS[layout], withValue }
}
