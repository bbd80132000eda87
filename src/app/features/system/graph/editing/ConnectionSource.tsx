import './editing.css'
import { Handle, type Position } from '@xyflow/react'
import type { ReactNode } from 'react'

interface ConnectionSourceProps {
  readonly position: Position
  readonly isConnectable: boolean
  readonly children: ReactNode
}

/** A finger on a node scrolls the page instead of drawing an arrow. */
const ignoreTouch = (event: React.TouchEvent): void => event.stopPropagation()

/** Makes a whole node the handle from which an arrow is dragged. */
export function ConnectionSource({ position, isConnectable, children }: ConnectionSourceProps) {
  if (!isConnectable)
    return (
      <>
        {children}
        <Handle type="source" position={position} isConnectable={false} />
      </>
    )
  return (
    <Handle type="source" position={position} className="connection-source" onTouchStartCapture={ignoreTouch}>
      {children}
    </Handle>
  )
}
