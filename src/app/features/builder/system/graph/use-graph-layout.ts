import { useMemo } from 'react'
import { parseSystem } from '../../../../../system/format/parse.ts'
import type { GraphData } from '../../../../../system/view-data.ts'
import { useIsNarrow } from '../../../../ui/layout.ts'
import type { Direction, GraphLayout, Topology } from './geometry.ts'
import { layOutGraph, toTopology } from './layout/index.ts'

/** A layout, and data of the same topology. */
export interface Drawing {
  readonly data: GraphData
  readonly layout: GraphLayout
}

/** Lays out the graph of a system's text. The result keeps its identity until the topology or a position changes. */
export function useGraphLayout(data: GraphData, text: string, direction: Direction): GraphLayout {
  const topology = useMemo(() => JSON.stringify(toTopology(data)), [data])
  const positions = useMemo(() => JSON.stringify([...(parseSystem(text).positions ?? [])]), [text])
  return useMemo(
    () => layOutGraph(JSON.parse(topology) as Topology, direction, new Map(JSON.parse(positions))),
    [topology, direction, positions],
  )
}

/** Calls run down on a phone and in a column that is known to be narrow. Resizing a larger window changes nothing. */
export const useDirection = (isNarrow = false): Direction => (useIsNarrow() || isNarrow ? 'down' : 'right')
