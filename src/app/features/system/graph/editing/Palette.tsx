import { Box, Database, ListEnd, type LucideIcon, Users, Zap } from 'lucide-react'
import { useRef, useState } from 'react'
import type { Point } from '../geometry.ts'
import { planAddition } from './add.ts'
import { editGraph } from './apply.ts'
import type { NodeKind } from './graph-edit.ts'
import { DRAG_THRESHOLD, findNodeAt, isOnCanvas } from './hit-test.ts'

const items: readonly (readonly [kind: NodeKind, label: string, icon: LucideIcon])[] = [
  ['service', 'Service', Box],
  ['database', 'Database', Database],
  ['cache', 'Cache', Zap],
  ['queue', 'Queue', ListEnd],
  ['clients', 'Clients', Users],
]

const add = (kind: NodeKind, onto?: string): void => void editGraph((_, text) => planAddition(text, kind, onto))

/** A button for each kind of node. It can also be dragged onto the canvas, or onto a node to connect the two. */
export const Palette = () =>
  items.map(([kind, label, icon]) => <PaletteItem key={kind} kind={kind} label={label} icon={icon} />)

interface PaletteItemProps {
  readonly kind: NodeKind
  readonly label: string
  readonly icon: LucideIcon
}

function PaletteItem({ kind, label, icon: Icon }: PaletteItemProps) {
  const start = useRef<Point>(undefined)
  const wasDragged = useRef(false)
  const [ghost, setGhost] = useState<Point & { readonly onto: string | undefined }>()
  const end = (): void => {
    start.current = undefined
    setGhost(undefined)
  }
  const press = ({ button, clientX, clientY, currentTarget, pointerId }: React.PointerEvent): void => {
    if (button !== 0) return
    start.current = { x: clientX, y: clientY }
    wasDragged.current = false
    currentTarget.setPointerCapture(pointerId)
  }
  const move = ({ clientX: x, clientY: y }: React.PointerEvent): void => {
    if (!start.current) return
    wasDragged.current ||= Math.abs(x - start.current.x) + Math.abs(y - start.current.y) > DRAG_THRESHOLD
    if (wasDragged.current) setGhost({ x, y, onto: findNodeAt({ x, y }) })
  }
  const release = ({ clientX: x, clientY: y, currentTarget }: React.PointerEvent): void => {
    const isDropped = start.current && wasDragged.current
    end()
    if (!isDropped) return
    if (isOnCanvas({ x, y })) add(kind, findNodeAt({ x, y }))
    else if (document.elementFromPoint(x, y)?.closest('button') === currentTarget) add(kind)
  }
  return (
    <>
      <button
        type="button"
        className="button small"
        aria-label={`Add ${label.toLowerCase()}`}
        onPointerDown={press}
        onPointerMove={move}
        onPointerUp={release}
        onPointerCancel={end}
        onKeyDown={({ key }) => key === 'Escape' && end()}
        // A drag ends with a click on the button that captured the pointer. A key press has no click count.
        onClick={({ detail }) => (detail === 0 || !wasDragged.current) && add(kind)}
      >
        <Icon size={14} strokeWidth={1.75} aria-hidden /> {label}
      </button>
      {ghost && (
        <span className="palette-ghost" style={{ left: ghost.x, top: ghost.y }} aria-hidden>
          <Icon size={14} strokeWidth={1.75} /> {label}
          {ghost.onto !== undefined && ', connected'}
        </span>
      )}
    </>
  )
}
