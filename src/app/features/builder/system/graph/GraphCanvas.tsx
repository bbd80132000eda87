import '@xyflow/react/dist/base.css'
import './graph.css'
import { type Edge, MiniMap, type Node, ReactFlow, type ReactFlowProps } from '@xyflow/react'
import { type ReactNode, useContext, useEffect, useEffectEvent, useMemo, useState } from 'react'
import type { GraphData } from '../../../../../system/view-data.ts'
import type { Size } from '../../../../diagram/fit.ts'
import { emphasizeChain, emphasizeNeighbours } from './emphasis.ts'
import { GraphEdge } from './GraphEdge.tsx'
import { GraphFooter } from './GraphFooter.tsx'
import { GraphNode } from './GraphNode.tsx'
import { GraphSearch } from './GraphSearch.tsx'
import { type Box, enclose, type GraphLayout, inflate, midpointOf } from './geometry.ts'
import { GraphOptionsContext } from './graph-options.ts'
import { LargeGraphButtons } from './LargeGraphButtons.tsx'
import { placeLabels } from './layout/labels.ts'
import { type LiveGraph, LiveGraphContext, type Selection, useLiveGraph } from './live-graph.ts'
import { shortenTitles } from './short-titles.ts'
import { moveFocusOnTab } from './tab-order.ts'
import type { Drawing } from './use-graph-layout.ts'
import { type GraphViewport, useViewport } from './use-viewport.ts'
import { fittedArea, isInView, resolutionAt, zoomRange } from './viewport.ts'

const nodeTypes = { part: GraphNode }
const edgeTypes = { call: GraphEdge }

/** A graph with more nodes has a search, and a minimap while part of it is out of view. */
const MAX_SMALL = 12
const MINIMAP_SIZE = { width: 132, height: 88 }

/** Each part has a role and a name of its own, so React Flow's wrappers have none. */
const domAttributes = { role: undefined, 'aria-label': undefined, 'aria-roledescription': undefined }

/** React Flow's `application` role would hide a read-only graph from a screen reader's reading mode. */
const removeRole = (element: HTMLElement | null): void => element?.removeAttribute('role')

/** Selection, focus and keys are handled by the parts. */
const fixedOptions = {
  nodesDraggable: false,
  nodesConnectable: false,
  nodesFocusable: false,
  edgesFocusable: false,
  elementsSelectable: false,
  disableKeyboardA11y: true,
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  panActivationKeyCode: null,
  zoomActivationKeyCode: null,
  zoomOnScroll: false,
  zoomOnDoubleClick: false,
}

/** What makes a canvas editable. */
export interface GraphEditing {
  readonly options: ReactFlowProps
  /** The layout while a node is being moved. */
  readonly moving: GraphLayout | undefined
  /** The one node that can be dragged, where a drag on any other scrolls the page. */
  readonly draggable: string | undefined
  /** Handles a key on the focused node or arrow. */
  readonly onKeyDown: (event: React.KeyboardEvent<HTMLElement>) => void
  /** Discards the saved positions, if there are any. */
  readonly onArrange: (() => void) | undefined
  /** What belongs inside the canvas. */
  readonly inside: ReactNode
}

/** Returns the box of a node, or the middle of an arrow. */
function boxOf({ nodes, routes }: GraphLayout, id: string | undefined): Box | undefined {
  const route = id === undefined ? undefined : routes.get(id)
  return route ? { ...midpointOf(route), width: 1, height: 1 } : nodes.get(id ?? '')
}

const toNodes = ({ nodes }: GraphLayout, draggable: string | undefined): Node[] =>
  [...nodes].map(([id, { x, y, width, height }]) => ({
    id,
    type: 'part',
    position: { x, y },
    width,
    height,
    // Without this, React Flow would measure each node again after every move, and drop its arrows meanwhile.
    measured: { width, height },
    ...(id === draggable && { draggable: true }),
    data: {},
    domAttributes,
  }))

const toEdges = ({ edges }: GraphLayout['topology']): Edge[] =>
  edges.map(({ id, from, to }) => ({ id, type: 'call', source: from, target: to, domAttributes }))

/** Returns the scope of the node or the key of the call that an element belongs to. */
function partOf(element: EventTarget): string | undefined {
  const part = element instanceof Element ? element.closest<HTMLElement>('.react-flow__node, [data-call]') : null
  return part?.dataset['id'] ?? part?.dataset['call']
}

function findCause({ clients, services, calls }: GraphData): string | undefined {
  const isCause = ({ role }: { readonly role: { readonly kind: string } }): boolean => role.kind === 'cause'
  return [...services, clients].find(isCause)?.scope ?? calls.find(isCause)?.key
}

interface GraphCanvasProps extends Drawing {
  readonly frame: Size
  readonly selection: Selection
  readonly hasFigures?: boolean
  readonly editing?: GraphEditing | undefined
}

/** Gathers what the nodes and arrows draw. `subject` is the part whose neighbours stand out. */
function useLive(
  { data, frame: { width, height }, hasFigures = true, selection: { scope, onSelect } }: GraphCanvasProps,
  layout: GraphLayout,
  subject: string | undefined,
  zoom: number,
  folded: readonly string[],
): LiveGraph {
  const { chain } = useContext(GraphOptionsContext)
  const resolution = resolutionAt(layout, zoom)
  const labels = useMemo(
    () => placeLabels(layout, resolution, fittedArea(layout, { width, height })),
    [layout, resolution, width, height],
  )
  const titles = data.services.map(({ title }) => title).join('\n')
  const shortTitles = useMemo(() => shortenTitles(titles.split('\n')), [titles])
  return useMemo(
    () => ({
      nodes: new Map([data.clients, ...data.services].map((node) => [node.scope, node])),
      calls: new Map(data.calls.map((call) => [call.key, call])),
      hasFigures,
      peakRate: Math.max(0, ...data.calls.map(({ rate }) => rate)),
      layout,
      labels,
      shortTitles,
      resolution,
      folded,
      selection: { scope, onSelect },
      emphasis: subject === undefined ? emphasizeChain(data, chain ?? []) : emphasizeNeighbours(data, subject),
    }),
    [data, hasFigures, layout, labels, shortTitles, resolution, scope, onSelect, subject, chain, folded],
  )
}

/** Follows the part that the user points at or has focused, and keeps the focus and the selection in view. */
function useAttention(layout: GraphLayout, camera: GraphViewport, selected: string | undefined) {
  const [pointed, setPointed] = useState<string>()
  const [focused, setFocused] = useState<string>()
  const show = (id: string | undefined): void => {
    const box = boxOf(layout, id)
    if (box) camera.show(box)
  }
  const attend = (id: string | undefined): void => {
    setFocused(id)
    show(id)
  }
  const showSelected = useEffectEvent(show)
  useEffect(() => showSelected(selected), [selected])
  const handlers: ReactFlowProps = {
    // A finger does not hover, and in a large graph the pointer is always on some arrow.
    onPointerOver({ pointerType, target }) {
      const id = pointerType === 'touch' ? undefined : partOf(target)
      setPointed(id !== undefined && layout.nodes.has(id) ? id : undefined)
    },
    onPointerLeave: () => setPointed(undefined),
    onFocus: ({ target }) => attend(target.matches(':focus-visible') ? partOf(target) : undefined),
    onBlur: () => setFocused(undefined),
  }
  return { subject: [pointed, focused].find((id) => boxOf(layout, id)) ?? selected, handlers, attend }
}

/** A graph that is whole leaves dragging and scrolling to the page. */
function toViewOptions(layout: GraphLayout, { viewport, move }: GraphViewport, frame: Size) {
  const pans = !isInView(layout.bounds, viewport, frame)
  const { min: minZoom, max: maxZoom } = zoomRange(layout, frame)
  return {
    viewport,
    onViewportChange: move,
    minZoom,
    maxZoom,
    panOnDrag: pans,
    panOnScroll: pans,
    preventScrolling: pans,
  }
}

/** The view box of an exported picture. */
function formatBounds({ labels, layout, resolution }: LiveGraph): string {
  const { x, y, width, height } = inflate(enclose([layout.bounds, ...labels.values()]), 10 / resolution)
  return [x, y, width, height].join(' ')
}

function Minimap() {
  const { nodes, selection } = useLiveGraph()
  const classOf = ({ id }: Node): string => (id === selection.scope ? 'selected' : (nodes.get(id)?.role.kind ?? ''))
  return (
    <MiniMap
      pannable
      position="top-right"
      ariaLabel="Minimap of the graph"
      style={MINIMAP_SIZE}
      nodeClassName={classOf}
    />
  )
}

/** The graph on React Flow's canvas. */
export function GraphCanvas(props: GraphCanvasProps) {
  const { data, layout: settled, frame, editing } = props
  const { scope, onSelect } = props.selection
  const layout = editing?.moving ?? settled
  const nodes = useMemo(() => toNodes(layout, editing?.draggable), [layout, editing?.draggable])
  const edges = useMemo(() => toEdges(layout.topology), [layout.topology])
  const camera = useViewport(settled, frame)
  const { subject, handlers, attend } = useAttention(layout, camera, scope)
  const [folded, fold] = useState<readonly string[]>([])
  const live = useLive(props, layout, subject, camera.viewport.zoom, folded)
  const view = toViewOptions(settled, camera, frame)
  const isLarge = layout.nodes.size > MAX_SMALL
  const choose = (id: string): void => {
    if (id !== scope) onSelect?.(id)
    camera.approach(layout.nodes.get(id)!)
  }
  return (
    <LiveGraphContext value={live}>
      <ReactFlow
        {...fixedOptions}
        {...editing?.options}
        {...view}
        {...handlers}
        ref={removeRole}
        className="graph-canvas"
        data-bounds={formatBounds(live)}
        data-overflows={view.panOnDrag || undefined}
        nodes={nodes}
        edges={edges}
        nodeTypes={nodeTypes}
        edgeTypes={edgeTypes}
        onPaneClick={() => scope !== undefined && onSelect?.(scope)}
        onKeyDown={(event) => (event.key === 'Tab' ? moveFocusOnTab(event, data) : editing?.onKeyDown(event))}
      >
        <GraphFooter camera={camera} focus={boxOf(layout, scope ?? findCause(data))} onArrange={editing?.onArrange}>
          {isLarge && <GraphSearch onPreview={attend} onChoose={choose} />}
          {(isLarge || folded.length > 0) && <LargeGraphButtons onFold={fold} />}
        </GraphFooter>
        {isLarge && view.panOnDrag && <Minimap />}
        {editing?.inside}
      </ReactFlow>
    </LiveGraphContext>
  )
}
