import { createContext, useContext } from 'react'
import type { CallData } from '../../../../../system/view-data.ts'
import type { Emphasis } from './emphasis.ts'
import type { GraphLayout } from './geometry.ts'
import type { LabelBox } from './layout/labels.ts'
import type { NodeData } from './status.ts'

/** How the parts of a graph are selected. A read-only graph has no `onSelect`. */
export interface Selection {
  readonly scope: string | undefined
  /** Selects a part, or deselects it if it is already selected. */
  readonly onSelect: ((scope: string) => void) | undefined
}

/** What nodes and edges draw. It bypasses React Flow's store, which therefore changes only with the layout. */
export interface LiveGraph {
  readonly nodes: ReadonlyMap<string, NodeData>
  readonly calls: ReadonlyMap<string, CallData>
  /** False for a system that is not running, whose figures would all be zero. */
  readonly hasFigures: boolean
  /** The highest rate of any call. */
  readonly peakRate: number
  readonly layout: GraphLayout
  readonly labels: ReadonlyMap<string, LabelBox>
  /** By title, a shorter one for where it does not fit. */
  readonly shortTitles: ReadonlyMap<string, string>
  /** Drawing units per layout pixel. */
  readonly resolution: number
  readonly selection: Selection
  readonly emphasis: Emphasis | undefined
  /** The nodes whose incoming arrows are drawn only while they are emphasised or part of a failure. */
  readonly folded: readonly string[]
}

export const LiveGraphContext = createContext<LiveGraph | undefined>(undefined)

export function useLiveGraph(): LiveGraph {
  const graph = useContext(LiveGraphContext)
  if (!graph) throw new Error('A node or edge was rendered outside the system graph.')
  return graph
}
