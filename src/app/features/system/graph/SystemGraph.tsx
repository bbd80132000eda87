import '../../../diagram/diagram.css'
import './graph.css'
import { Maximize, Minus, Plus } from 'lucide-react'
import { useContext, useEffect, useId, useLayoutEffect, useRef, useState } from 'react'
import type { GraphData } from '../../../../labs/system/view/data.ts'
import { useSize } from '../../../../view/use-width.ts'
import { ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { createPanZoom, type PanZoom } from '../../../diagram/pan-zoom.ts'
import { useDisplayedRun } from '../../../state/displayed-run.ts'
import { toggleScope } from '../../../state/scope.ts'
import { useDrawnScope } from './drawn-scope.ts'
import { CallEdge, ClientsNode, type Selection, ServiceNode } from './GraphParts.tsx'
import type { GraphLayout } from './geometry.ts'
import { useGraphData } from './use-graph-data.ts'
import { useGraphLayout } from './use-graph-layout.ts'

const LOADING_HEIGHT = 320
const tones = ['fine', 'caution', 'failed', 'idle'] as const

interface SystemGraphProps {
  /** Key of the lab view that provides the data. */
  readonly view: string
  /** Derives the height from the width instead of filling the parent. */
  readonly natural: boolean
}

/** The live graph of services and calls. Mermaid lays it out once per topology; frames only change text and colours. */
export function SystemGraph({ view, natural }: SystemGraphProps) {
  const container = useRef<HTMLDivElement>(null)
  const data = useGraphData(view)
  const [width, available] = useSize(container)
  const { layout, height = LOADING_HEIGHT } = useGraphLayout(data, width, natural ? undefined : available)
  const playing = useDisplayedRun((state) => state.playing)
  const scope = useDrawnScope()
  const onSelect = useContext(ReadOnlyContext) ? undefined : toggleScope
  return (
    // biome-ignore lint/a11y/useSemanticElements: this groups graphics, not form fields
    <div
      ref={container}
      className="diagram system-graph"
      style={natural ? { height, flex: 'none' } : undefined}
      data-diagram="graph"
      data-playing={playing || undefined}
      role="group"
      aria-label="System graph"
    >
      {data && layout && <Drawing data={data} layout={layout} selection={{ scope, onSelect }} />}
    </div>
  )
}

interface DrawingProps {
  readonly data: GraphData
  readonly layout: GraphLayout
  readonly selection: Selection
}

function Drawing({ data, layout, selection }: DrawingProps) {
  const frame = useRef<HTMLDivElement>(null)
  const svg = useRef<SVGSVGElement>(null)
  const [camera, setCamera] = useState<PanZoom>()
  useLayoutEffect(() => {
    if (!frame.current || !svg.current) return undefined
    // A detailed graph that is too large is shown only until the compact one is laid out, so it shrinks instead.
    const created = createPanZoom(frame.current, svg.current, layout, layout.density === 'compact')
    setCamera(created)
    return created.dispose
  }, [layout])
  const [, height] = useSize(frame)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new selection or height can leave the selection out of view
  useEffect(() => {
    const selected = svg.current?.querySelector('[aria-pressed="true"]')
    if (selected) camera?.follow(selected, true)
  }, [camera, selection.scope, height])
  const follow = ({ target }: React.FocusEvent): void => {
    if (target.matches(':focus-visible')) camera?.follow(target, true)
  }
  return (
    <>
      <div ref={frame} className="diagram-window" tabIndex={selection.onSelect ? undefined : 0}>
        {/* biome-ignore lint/a11y/noSvgWithoutTitle: the group around the drawing names it */}
        <svg ref={svg} className="d-drawing" viewBox={layout.viewBox} data-density={layout.density} onFocus={follow}>
          <Parts data={data} layout={layout} selection={selection} />
        </svg>
      </div>
      {camera && <ZoomButtons camera={camera} />}
    </>
  )
}

/** Each node is followed by its outgoing calls, which gives the keyboard a meaningful order. A grid's calls come first. */
function Parts({
  data: { clients, services, calls },
  layout: { nodes, edges, density, isGrid },
  selection,
}: DrawingProps) {
  const markers = useId()
  const shared = { density, selection }
  const callsFrom = (from: string | undefined) =>
    calls.flatMap((call) => {
      const edge = call.from === from && edges.get(call.key)
      return edge ? (
        <CallEdge key={call.key} box={edge.label} path={edge.path} call={call} markers={markers} {...shared} />
      ) : (
        []
      )
    })
  const clientsBox = nodes.get(clients.scope)
  return (
    <>
      <defs>
        {tones.map((tone) => (
          <marker
            key={tone}
            id={markers + tone}
            data-tone={tone}
            markerUnits="userSpaceOnUse"
            orient="auto"
            overflow="visible"
          >
            <path d="M-6 -5L4 0L-6 5z" />
          </marker>
        ))}
      </defs>
      {isGrid && services.flatMap(({ scope }) => callsFrom(scope))}
      {clientsBox && <ClientsNode clients={clients} box={clientsBox} {...shared} />}
      {callsFrom(undefined)}
      {services.map((service) => {
        const box = nodes.get(service.scope)
        return (
          <g key={service.scope}>
            {box && <ServiceNode service={service} box={box} {...shared} />}
            {!isGrid && callsFrom(service.scope)}
          </g>
        )
      })}
    </>
  )
}

function ZoomButtons({ camera }: { readonly camera: PanZoom }) {
  const buttons = [
    ['Zoom graph out', Minus, () => camera.zoom('out')],
    ['Zoom graph in', Plus, () => camera.zoom('in')],
    ['Fit graph', Maximize, camera.fit],
  ] as const
  return (
    <div className="diagram-zoom">
      {buttons.map(([label, Icon, onClick]) => (
        <button key={label} type="button" aria-label={label} title={label} onClick={onClick}>
          <Icon size={16} strokeWidth={1.75} aria-hidden />
        </button>
      ))}
    </div>
  )
}
