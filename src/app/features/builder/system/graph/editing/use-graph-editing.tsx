import './editing.css'
import { type OnConnectEnd, type ReactFlowProps, useReactFlow } from '@xyflow/react'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { selectScope } from '../../../../../state/page/scope.ts'
import { useMediaQuery } from '../../../../../ui/use-media.ts'
import { nodeTitle } from '../../builder/parts.ts'
import { reportRejection } from '../../edit-report.ts'
import type { GraphEditing } from '../GraphCanvas.tsx'
import type { GraphLayout } from '../geometry.ts'
import type { Drawing } from '../use-graph-layout.ts'
import { editGraph, shownGraph } from './apply.ts'
import { ConnectDialog, type Ends } from './ConnectDialog.tsx'
import { planConnection } from './connect.ts'
import { CLIENTS, nodeNames } from './graph-edit.ts'
import { DRAG_THRESHOLD, findNodeAt, nodeOf } from './hit-test.ts'
import { NodeName } from './NodeName.tsx'
import { type Arrow, planArrowRemoval, planNodeRemoval } from './remove.ts'
import { useEditableSpec } from './use-editable-spec.ts'
import { useNodeMoving } from './use-node-moving.ts'

/** An arrow ends on the node under the pointer, so React Flow's own targets are not used. */
const connectionOptions: ReactFlowProps = {
  connectOnClick: false,
  connectionRadius: 0,
  connectionDragThreshold: DRAG_THRESHOLD,
}

/** Calls `action` instead of deselecting the node if the next click completes a double click. */
function onSecondClick(action: () => void): void {
  const listener = (event: MouseEvent): void => {
    if (event.detail !== 2) return
    event.stopPropagation()
    action()
  }
  addEventListener('click', listener, { capture: true, once: true })
}

/** Returns a function that focuses a node as soon as it is drawn. Until then, the clients hold the focus. */
function useNodeFocus({ layout }: Drawing, canvas: React.RefObject<Element | null>): (node: string) => void {
  const wanted = useRef<string>(undefined)
  const find = (node: string) => canvas.current?.querySelector<SVGElement>(`[data-node="${CSS.escape(node)}"]`)
  useEffect(() => {
    const node = wanted.current
    if (node === undefined || !layout.nodes.has(node)) return
    wanted.current = undefined
    // React Flow draws a new layout one render later.
    requestAnimationFrame(() => document.activeElement === find(CLIENTS) && find(node)?.focus({ preventScroll: true }))
  })
  return (node) => {
    const drawn = find(node)
    const element = drawn ?? find(CLIENTS)
    wanted.current = drawn ? undefined : node
    element?.focus({ preventScroll: true })
  }
}

/** The drawing is that of the previous system until an edited one has started, so it can show a removed node. */
const hasNode = (spec: SystemSpec, node: string | undefined): node is string =>
  node === CLIENTS || nodeNames(spec).includes(node ?? '')

/** Connects the two ends of a dragged arrow. If one of them has operations, it lets the user `choose`. */
function createConnectHandler(spec: SystemSpec, choose: (ends: Ends) => void): OnConnectEnd {
  return (event, { fromNode }) => {
    const from = fromNode?.id
    const to = event instanceof MouseEvent ? findNodeAt({ x: event.clientX, y: event.clientY }) : undefined
    if (!hasNode(spec, from) || from === to) return
    const hasOperations = spec.services.some(({ name, operations }) => operations && [from, to].includes(name))
    if (!hasNode(spec, to)) reportRejection('Nothing was connected. Release the arrow on another node.')
    else if (hasOperations && to !== CLIENTS) choose({ from, to })
    else editGraph((current) => planConnection(current, from, to))
  }
}

type NodeActions = Readonly<Record<'focusNode' | 'rename' | 'connect', (node: string) => void>>

/** Removes, renames or connects the focused node or arrow. Returns whether the key has such a meaning. */
function editByKey(
  key: string,
  part: string | Arrow | undefined,
  { connect, focusNode, rename }: NodeActions,
): boolean {
  const isRemoval = key === 'Delete' || key === 'Backspace'
  if (isRemoval && typeof part === 'object') {
    if (editGraph((current) => planArrowRemoval(current, part))) focusNode(part.from ?? CLIENTS)
  } else if (typeof part !== 'string') return false
  else if (isRemoval) {
    if (editGraph((current) => planNodeRemoval(current, part))) focusNode(CLIENTS)
  } else if (key === 'F2') rename(part)
  else if (key.toLowerCase() === 'c') connect(part)
  else return false
  return true
}

/** Lets controls outside the canvas see its layout. */
function ShownGraph({ layout }: { readonly layout: GraphLayout }) {
  const { screenToFlowPosition } = useReactFlow()
  useEffect(() => {
    shownGraph.current = { layout, toLayoutPoint: screenToFlowPosition }
    return () => {
      shownGraph.current = undefined
    }
  }, [layout, screenToFlowPosition])
  return null
}

/**
 * Moves and connects nodes by dragging, and edits them by key. The result is empty where the system cannot be edited.
 * Without `canMove`, no positions are taken from this graph, as befits one that is laid out for a narrow column.
 */
export function useGraphEditing(
  drawing: Drawing,
  selected: string | undefined,
  canMove: boolean,
): { editing?: GraphEditing; dialog?: ReactNode } {
  const spec = useEditableSpec()
  const hasMouse = useMediaQuery('(pointer: fine)')
  const mover = useNodeMoving(drawing.layout, canMove)
  const canvas = useRef<Element>(null)
  const focusNode = useNodeFocus(drawing, canvas)
  const [renamed, setRenamed] = useState<string>()
  const [ends, setEnds] = useState<Ends>()
  if (!spec) return {}

  const exists = (node: string | undefined): node is string => hasNode(spec, node)

  const rename = (node: string): void => {
    if (node === CLIENTS) return
    selectScope(node)
    setRenamed(node)
  }

  const onClickCapture = ({ currentTarget, detail, target }: React.MouseEvent): void => {
    const node = nodeOf(target)
    canvas.current = currentTarget
    if (detail === 1 && exists(node)) onSecondClick(() => rename(node))
  }

  const onKeyDown = (event: React.KeyboardEvent<HTMLElement>): void => {
    const { altKey, ctrlKey, currentTarget, key, metaKey, repeat, target } = event
    if (!(target instanceof SVGElement) || altKey || ctrlKey || metaKey) return
    canvas.current = currentTarget
    const node = nodeOf(target)
    if ((exists(node) && mover.onKeyDown(event, node)) || repeat) return
    const arrow = drawing.data.calls.find((call) => call.key === target.dataset['call'])
    const actions = { focusNode, rename, connect: (from: string) => setEnds({ from, to: undefined }) }
    if (editByKey(key, arrow ?? (exists(node) ? node : undefined), actions)) event.preventDefault()
  }

  const closeField = (focused: string | undefined): void => {
    setRenamed(undefined)
    if (focused !== undefined) focusNode(focused)
  }

  const options = {
    ...connectionOptions,
    ...mover.options,
    nodesDraggable: hasMouse && canMove,
    nodesConnectable: hasMouse,
    onConnectEnd: createConnectHandler(spec, setEnds),
    onClickCapture,
  }
  const inside = (
    <>
      {canMove && <ShownGraph layout={drawing.layout} />}
      {exists(renamed) && <NodeName node={renamed} title={nodeTitle(spec, renamed)} onClose={closeField} />}
    </>
  )
  const { moving, onArrange } = mover
  return {
    editing: { options, moving, draggable: canMove ? selected : undefined, onKeyDown, onArrange, inside },
    dialog: ends && <ConnectDialog spec={spec} initial={ends} onClose={() => setEnds(undefined)} />,
  }
}
