import './graph.css'
import { useContext, useRef } from 'react'
import { useSize } from '../../../../view/use-width.ts'
import { ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { useDisplayedRun } from '../../../state/displayed-run.ts'
import { toggleScope } from '../../../state/scope.ts'
import { useDrawnScope } from './drawn-scope.ts'
import { GraphCanvas } from './GraphCanvas.tsx'
import { LEGIBLE_ZOOM } from './geometry.ts'
import { useGraphData } from './use-graph-data.ts'
import { useGraphLayout } from './use-graph-layout.ts'

/** On a page that scrolls, a graph is at most as tall as the free part of a phone’s screen. */
const NATURAL_HEIGHT = { loading: 320, max: 520 }

interface SystemGraphProps {
  /** Key of the lab view that provides the data. */
  readonly view: string
  /** Derives the height from the width instead of filling the parent. */
  readonly natural: boolean
}

/** The live graph of services and calls. It is laid out once per topology and size; frames only change what nodes show. */
export function SystemGraph({ view, natural }: SystemGraphProps) {
  const container = useRef<HTMLDivElement>(null)
  const data = useGraphData(view)
  const [width, available] = useSize(container)
  const { drawing, isPending } = useGraphLayout(data, { width, height: natural ? NATURAL_HEIGHT.max : available })
  const zoom = drawing ? Math.max(LEGIBLE_ZOOM, Math.min(1, width / drawing.layout.width)) : 1
  const fitting = drawing && Math.ceil(drawing.layout.height * zoom)
  const height = natural ? Math.min(NATURAL_HEIGHT.max, fitting ?? NATURAL_HEIGHT.loading) : available
  const playing = useDisplayedRun((state) => state.playing)
  const scope = useDrawnScope()
  const onSelect = useContext(ReadOnlyContext) ? undefined : toggleScope
  return (
    // biome-ignore lint/a11y/useSemanticElements: this groups graphics, not form fields
    <div
      ref={container}
      className="system-graph"
      style={natural ? { height, flex: 'none' } : undefined}
      data-diagram="graph"
      data-playing={playing || undefined}
      role="group"
      aria-label="System graph"
      aria-busy={isPending}
    >
      {drawing && <GraphCanvas {...drawing} frame={{ width, height }} selection={{ scope, onSelect }} />}
    </div>
  )
}
