import { Press } from '../../../view/touch/Press.tsx'
import { nodeStatuses, type PropagationFrame, STATUS_MASK } from './data/propagation.ts'
import type { NodeLayout } from './layout.ts'

/** The least size of a button, and the distance at which diagonal neighbours no longer overlap, in pixels. */
const MIN_TARGET = 24
const MIN_SPACING = 34

interface NodeButtonsProps {
  readonly frame: PropagationFrame
  readonly layout: NodeLayout
  /** The node under the pointer, or −1. */
  readonly pointed: number
}

/** Crashes or restarts a node. A dense cluster has one button, on the node under the pointer or else on the source. */
export function NodeButtons({ frame: { flags, source }, layout: { circle, radius, x, y }, pointed }: NodeButtonsProps) {
  const across = x[1]! - x[0]!
  const down = y[1]! - y[0]!
  const hasRoom = circle && across * across + down * down >= MIN_SPACING * MIN_SPACING
  const nodes = hasRoom ? [...flags.keys()] : [pointed >= 0 ? pointed : Math.max(0, source)]
  const size = Math.max(MIN_TARGET, 2 * radius + 6)
  return nodes.map((node) => {
    const status = nodeStatuses[flags[node]! & STATUS_MASK]
    return (
      <Press
        key={hasRoom ? node : 0}
        object={`n${node}`}
        name={`n${node}`}
        args={{ node }}
        quiet
        {...(status === 'down' || status === 'away'
          ? { act: 'restart', label: 'Bring up' }
          : { act: 'crash', label: 'Crash' })}
        style={{ left: x[node]! - size / 2, top: y[node]! - size / 2, width: size, height: size, borderRadius: '50%' }}
      />
    )
  })
}
