import { type NodeStatus, nodeStatuses, type PropagationFrame, STATUS_MASK } from './data/propagation.ts'
import type { ColorResolver, NodeLayout } from './layout.ts'

/**
 * Nodes below this radius (CSS pixels) are drawn as raw pixels, because thousands of arcs would exceed the frame
 * budget.
 */
export const MIN_ARC_RADIUS = 2

/** Border color, fill color and size adjustment for each display status. */
export const paints: Readonly<
  Record<NodeStatus, { readonly edge: string; readonly fill: string; readonly grow: number }>
> = {
  ignorant: { edge: '--line-strong', fill: '--bg', grow: 0 },
  knows: { edge: '--fine', fill: '--fine', grow: 0 },
  fresh: { edge: '--accent', fill: '--fine', grow: 1 },
  silent: { edge: '--fine', fill: '--fine-tint', grow: 0 },
  down: { edge: '--failed', fill: '--failed', grow: 2 },
  away: { edge: '--idle', fill: '--bg', grow: -1 },
  missed: { edge: '--failed', fill: '--failed', grow: 2 },
}

interface Sheet {
  readonly canvas: HTMLCanvasElement
  readonly image: ImageData
  readonly pixels: Uint32Array
}

const sheets = new WeakMap<HTMLCanvasElement, Sheet>()

/** Returns a canvas-sized pixel buffer, cached between frames. */
function sheetOf(canvas: HTMLCanvasElement): Sheet {
  const { height, width } = canvas
  const cached = sheets.get(canvas)
  if (cached?.image.width === width && cached.image.height === height) return cached
  const image = new ImageData(width, height)
  const own = Object.assign(document.createElement('canvas'), { width, height })
  const sheet = { canvas: own, image, pixels: new Uint32Array(image.data.buffer) }
  sheets.set(canvas, sheet)
  return sheet
}

/** Converts "#rrggbb" to an opaque ImageData pixel. */
function pixelOf(colour: string): number {
  const value = Number.parseInt(colour.slice(1), 16)
  const red = value >> 16
  const green = (value >> 8) & 255
  const blue = value & 255
  return ((255 << 24) | (blue << 16) | (green << 8) | red) >>> 0
}

/** Draws every node as a small square on top of the canvas. */
export function drawNodesAsPixels(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  layout: NodeLayout,
  { flags }: PropagationFrame,
): void {
  const { height, width } = context.canvas
  const scale = width / layout.width
  const sheet = sheetOf(context.canvas)
  sheet.pixels.fill(0)
  const edges = Uint32Array.from(nodeStatuses, (status) => pixelOf(color(paints[status].edge)))
  const fills = Uint32Array.from(nodeStatuses, (status) => pixelOf(color(paints[status].fill)))
  const min = Math.max(2, Math.round(layout.radius * 2 * scale))
  for (let node = 0; node < flags.length; node += 1) {
    const status = (flags[node] as number) & STATUS_MASK
    const size = min + paints[nodeStatuses[status] as NodeStatus].grow
    const left = Math.round((layout.x[node] as number) * scale - size / 2)
    const top = Math.round((layout.y[node] as number) * scale - size / 2)
    if (left < 0 || top < 0 || left + size > width || top + size > height) continue
    block(sheet.pixels, width, left, top, size, edges[status] as number, fills[status] as number)
  }
  sheet.canvas.getContext('2d')?.putImageData(sheet.image, 0, 0)
  context.drawImage(sheet.canvas, 0, 0, layout.width, layout.height)
}

/** Draws a square with a one-pixel border. */
function block(
  pixels: Uint32Array,
  width: number,
  left: number,
  top: number,
  size: number,
  edge: number,
  fill: number,
): void {
  const last = size - 1
  for (let row = 0; row < size; row += 1) {
    const at = (top + row) * width + left
    for (let column = 0; column < size; column += 1) {
      const inner = row > 0 && row < last && column > 0 && column < last
      pixels[at + column] = inner ? fill : edge
    }
  }
}
