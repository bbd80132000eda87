import { useContext, useRef } from 'react'
import type { GraphData } from '../../../../../system/view-data.ts'
import { useSize } from '../../../../../view/use-width.ts'
import { ReadOnlyContext } from '../../../../diagram/LiveDiagram.tsx'
import { toggleScope } from '../../../../state/page/scope.ts'
import { useIsPaired } from '../../../../state/run/compare.ts'
import { useDisplayedRun } from '../../../../state/session/displayed-run.ts'
import { YAML_VIEW } from '../../../../state/session/system.ts'
import { useDrawnScope } from './drawn-scope.ts'
import { useGraphEditing } from './editing/use-graph-editing.tsx'
import { GraphCanvas } from './GraphCanvas.tsx'
import { clamp } from './geometry.ts'
import { useShownSystem } from './use-graph-data.ts'
import { useDirection, useGraphLayout } from './use-graph-layout.ts'
import { naturalHeight } from './viewport.ts'

/** On a page that scrolls, a graph is at most as tall as the free part of a phone’s screen. */
const NATURAL_HEIGHT = { min: 200, loading: 320, max: 540 }

interface SystemGraphProps {
  /** Key of the lab view that provides the data. */
  readonly view: string
  /** Derives the height from the width instead of filling the parent. */
  readonly natural: boolean
}

/** The live graph of services and calls. It is laid out once per topology; frames only change what nodes show. */
export function SystemGraph({ view, natural }: SystemGraphProps) {
  const shown = useShownSystem(view)
  if (shown) return <RunningGraph {...shown} natural={natural} isBesideEditor={view === YAML_VIEW && !natural} />
  return (
    <div className="system-graph" style={natural ? { height: NATURAL_HEIGHT.loading, flex: 'none' } : undefined}>
      <div className="diagram-wait picture-wait" />
    </div>
  )
}

interface RunningGraphProps extends Pick<SystemGraphProps, 'natural'> {
  readonly data: GraphData
  readonly text: string
  readonly isBesideEditor: boolean
}

function RunningGraph({ data, text, natural, isBesideEditor }: RunningGraphProps) {
  const container = useRef<HTMLDivElement>(null)
  const [width, available] = useSize(container)
  const isNarrow = useIsPaired() || isBesideEditor
  const layout = useGraphLayout(data, text, useDirection(isNarrow))
  const height = natural ? clamp(naturalHeight(layout, width), NATURAL_HEIGHT.min, NATURAL_HEIGHT.max) : available
  const playing = useDisplayedRun((state) => state.playing)
  const scope = useDrawnScope()
  const onSelect = useContext(ReadOnlyContext) ? undefined : toggleScope
  const { editing, dialog } = useGraphEditing({ data, layout }, scope, !isNarrow)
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
    >
      {width > 0 && height > 0 && (
        <GraphCanvas
          data={data}
          layout={layout}
          frame={{ width, height: document.fullscreenElement === container.current ? available : height }}
          selection={{ scope, onSelect }}
          editing={editing}
        />
      )}
      {dialog}
    </div>
  )
}
