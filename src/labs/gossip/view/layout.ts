import type { Point } from '../../../view/system/LaneMarkers.tsx'
import { nodeAngle } from '../model/geometry.ts'
import { PARTITIONED_FLAG, type PropagationFrame } from './data/propagation.ts'

/** How far each side of a partition is moved, the hover radius around a node, and the largest node, in CSS pixels. */
const GAP = 14
const HOVER_RADIUS = 14
const MAX_RADIUS = 12
const TURN = 2 * Math.PI
/** A large cluster is stretched sideways by at most this factor, so that its nodes stay visible in a low picture. */
const MAX_STRETCH = 2.2

/** Arranges a large cluster in a sunflower spiral. The sides of a partition are moved apart. */
export function arrangeDisc({ cutShare, flags }: PropagationFrame, width: number, height: number) {
  const count = flags.length
  const gap = cutShare > 0 ? GAP : 0
  const halfWidth = width / 2 - 10 - gap
  const reach = Math.max(40, Math.min(halfWidth, height / 2 - 8 - gap))
  const stretch = Math.max(1, Math.min(MAX_STRETCH, halfWidth / reach))
  const apart = TURN * (cutShare / 2 - 0.25)
  const points = Array.from(flags, (flag, node): Point => {
    const angle = TURN * (nodeAngle(node, count) - 0.25)
    const far = reach * Math.sqrt((node + 0.5) / count)
    const shift = flag & PARTITIONED_FLAG ? gap : -gap
    return [
      width / 2 + stretch * far * Math.cos(angle) + shift * Math.cos(apart),
      height / 2 + far * Math.sin(angle) + shift * Math.sin(apart),
    ]
  })
  const spacing = reach * 1.77 * Math.sqrt(stretch / count)
  const centres = points.map(([x, y]) => `${Math.round(x)} ${Math.round(y)}`)
  return { points, centres, radius: Math.max(0.9, Math.min(MAX_RADIUS, spacing * 0.27)) }
}

export type NodeLayout = ReturnType<typeof arrangeDisc>

/** Returns the nearest node within the hover radius, or −1. */
export function findNearest({ points, radius }: NodeLayout, [left, top]: Point): number {
  let found = -1
  let least = Math.max(HOVER_RADIUS, radius * 2)
  for (const [node, [x, y]] of points.entries()) {
    const distance = Math.hypot(x - left, y - top)
    if (distance < least) [found, least] = [node, distance]
  }
  return found
}
