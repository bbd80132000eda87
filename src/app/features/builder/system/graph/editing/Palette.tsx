import { Box, ChevronDown, Database, ListEnd, type LucideIcon, Plus, Users, Zap } from 'lucide-react'
import { useState } from 'react'
import { Menu, type MenuItem } from '../../../../../ui/Menu.tsx'
import type { Point } from '../geometry.ts'
import { planAddition } from './add.ts'
import { editGraph } from './apply.ts'
import type { NodeKind } from './graph-edit.ts'
import { DRAG_THRESHOLD, findNodeAt, isOnCanvas } from './hit-test.ts'

const kinds: readonly (readonly [kind: NodeKind, label: string, icon: LucideIcon])[] = [
  ['service', 'Service', Box],
  ['database', 'Database', Database],
  ['cache', 'Cache', Zap],
  ['queue', 'Queue', ListEnd],
  ['clients', 'Clients', Users],
]

/** Adds a node where it was dropped, or connected to the node that it was dropped on. */
function drop(kind: NodeKind, at: Point): void {
  const onto = findNodeAt(at)
  if (isOnCanvas(at)) editGraph((_, text) => planAddition(text, kind, onto), onto === undefined ? at : undefined)
}

/** Follows a press until it ends. It reports each point once the press has become a drag, and then undefined. */
function followDrag(
  start: React.PointerEvent,
  onMove: (at: Point | undefined) => void,
  onDrop: (at: Point) => void,
): void {
  const controller = new AbortController()
  const options = { signal: controller.signal, capture: true }
  let isDragging = false
  const end = (): void => {
    controller.abort()
    onMove(undefined)
  }
  const move = ({ clientX: x, clientY: y }: PointerEvent): void => {
    isDragging ||= Math.abs(x - start.clientX) + Math.abs(y - start.clientY) > 2 * DRAG_THRESHOLD
    if (isDragging) onMove({ x, y })
  }
  const release = ({ clientX: x, clientY: y }: PointerEvent): void => {
    end()
    if (isDragging) onDrop({ x, y })
  }
  addEventListener('pointermove', move, options)
  addEventListener('pointerup', release, options)
  addEventListener('pointercancel', end, options)
  addEventListener('keydown', ({ key }) => key === 'Escape' && end(), options)
}

/** The menu that adds a node. An item can also be dragged onto the canvas, or onto a node to connect the two. */
export function Palette() {
  const [ghost, setGhost] = useState<Point & { readonly text: string }>()
  const items = kinds.map(
    ([kind, label, Icon]): MenuItem => ({
      key: kind,
      label,
      icon: <Icon size={14} strokeWidth={1.75} aria-hidden />,
      onSelect: () => void editGraph((_, text) => planAddition(text, kind)),
      onPointerDown(event, close) {
        if (event.button !== 0) return
        const show = (at: Point | undefined): void => {
          // The menu would hide the nodes below it.
          if (at) close()
          setGhost(at && { ...at, text: findNodeAt(at) === undefined ? label : `${label}, connected` })
        }
        followDrag(event, show, (at) => drop(kind, at))
      },
    }),
  )
  const button = (
    <>
      <Plus size={14} strokeWidth={1.75} aria-hidden /> Add <ChevronDown size={14} strokeWidth={1.75} aria-hidden />
    </>
  )
  return (
    <>
      <Menu label="Add" className="button small" button={button} items={items} />
      {ghost && (
        <span className="palette-ghost" style={{ left: ghost.x, top: ghost.y }} aria-hidden>
          {ghost.text}
        </span>
      )}
    </>
  )
}
