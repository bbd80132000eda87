import { nodeAngle } from '../model/geometry.ts'
import { PARTITIONED_FLAG, type PropagationFrame } from './data/propagation.ts'

/** How far the two sides of a partition are drawn apart, in CSS pixels. */
const GAP = 14
const TURN = 2 * Math.PI
/** Below this width, the cluster is right-aligned to leave space for the legend. */
const NARROW = 560
/** From this height, the bars also move to the left, so that the cluster can grow. */
const TALL = 300
const LEGEND_WIDTH = 176
/** A large cluster is stretched sideways by at most this factor, so that its nodes stay visible in a low picture. */
const MAX_STRETCH = 2.2

/** Node coordinates and radius, in CSS pixels. */
export interface NodeLayout {
  readonly x: Float32Array
  readonly y: Float32Array
  readonly radius: number
  readonly width: number
  readonly height: number
}

/** Resolves a CSS custom property to its value. */
export type ColorResolver = (token: string) => string

/**
 * Arranges a large cluster in a sunflower spiral. The sides of a partition are moved apart.
 */
export function computeLayout(data: PropagationFrame, width: number, height: number): NodeLayout {
  const count = data.flags.length
  const narrow = width < NARROW || height >= TALL
  const maxRadius = width >= NARROW && height >= TALL ? 18 : 9
  const gap = data.cutShare > 0 ? GAP : 0
  const halfWidth = (width - (narrow ? 1 : 2) * LEGEND_WIDTH) / 2 - 10 - gap
  const reach = Math.max(40, Math.min(halfWidth, height / 2 - 8 - gap))
  const stretch = Math.max(1, Math.min(MAX_STRETCH, halfWidth / reach))
  // On narrow screens the legend occupies the left side.
  const middle = narrow ? (width + LEGEND_WIDTH) / 2 : width / 2
  const x = new Float32Array(count)
  const y = new Float32Array(count)
  const apart = data.cutShare > 0 ? TURN * (data.cutShare / 2 - 0.25) : 0
  for (let node = 0; node < count; node += 1) {
    const angle = TURN * (nodeAngle(node, count) - 0.25)
    const far = reach * Math.sqrt((node + 0.5) / count)
    const shift = data.cutShare > 0 ? (((data.flags[node] as number) & PARTITIONED_FLAG) !== 0 ? GAP : -GAP) : 0
    x[node] = middle + stretch * far * Math.cos(angle) + shift * Math.cos(apart)
    y[node] = height / 2 + far * Math.sin(angle) + shift * Math.sin(apart)
  }
  const spacing = reach * 1.77 * Math.sqrt(stretch / count)
  return { x, y, radius: Math.max(0.9, Math.min(maxRadius, spacing * 0.27)), width, height }
}
