import type { NodeStatus, PropagationFrame } from './data/propagation.ts'
import { DECLARED_DEAD_FLAG, nodeStatuses, SLOW_FLAG, STATUS_MASK, SUSPECTED_FLAG } from './data/propagation.ts'
import { drawNodesAsPixels, MIN_ARC_RADIUS } from './dots.ts'
import type { ColorResolver, NodeLayout } from './layout.ts'

const tokens: Readonly<Record<NodeStatus, string>> = {
  ignorant: '--line-strong',
  knows: '--fine',
  fresh: '--fine',
  silent: '--fine',
  down: '--failed',
  away: '--idle',
  missed: '--failed',
}

/** Adds the shape for a display status to the current path. */
function trace(context: CanvasRenderingContext2D, status: NodeStatus, x: number, y: number, r: number): void {
  if (status === 'silent') {
    context.moveTo(x, y - r * 1.15)
    context.lineTo(x + r * 1.1, y + r * 0.85)
    context.lineTo(x - r * 1.1, y + r * 0.85)
    context.closePath()
  } else if (status === 'down') context.rect(x - r * 0.9, y - r * 0.9, r * 1.8, r * 1.8)
  else if (status === 'missed') diamond(context, x, y, r * 1.5)
  else {
    const size = status === 'ignorant' ? r * 0.8 : status === 'away' ? r * 0.6 : r
    context.moveTo(x + size, y)
    context.arc(x, y, size, 0, 2 * Math.PI)
  }
}

/** Draws the nodes, batched into one path per display status. */
export function drawNodes(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  layout: NodeLayout,
  data: PropagationFrame,
): void {
  const { flags } = data
  const { radius, x, y } = layout
  if (radius < MIN_ARC_RADIUS) {
    drawNodesAsPixels(context, color, layout, data)
    drawFlags(context, color, layout, data)
    return
  }
  for (const [index, status] of nodeStatuses.entries()) {
    if ((data.counts[index] ?? 0) === 0) continue
    context.beginPath()
    for (let node = 0; node < flags.length; node += 1) {
      if (((flags[node] as number) & STATUS_MASK) === index)
        trace(context, status, x[node] as number, y[node] as number, radius)
    }
    paint(context, color, status, radius)
  }
  drawFlags(context, color, layout, data)
}

function paint(context: CanvasRenderingContext2D, color: ColorResolver, status: NodeStatus, radius: number): void {
  const hollow = status === 'ignorant' || status === 'away' || status === 'silent'
  context.lineWidth = radius > 3 ? 1.25 : 0.75
  context.strokeStyle = color(tokens[status])
  context.fillStyle = hollow ? color('--bg') : color(tokens[status])
  context.fill()
  if (hollow) context.stroke()
}

/** Draws the overlays for newly informed, suspect, dead, slow and crashed nodes. */
function drawFlags(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  { radius, x, y }: NodeLayout,
  { flags }: PropagationFrame,
): void {
  const fresh = nodeStatuses.indexOf('fresh')
  const ring = (test: (mark: number) => boolean, token: string, size: number, shape: NodeStatus | 'diamond'): void => {
    context.beginPath()
    for (let node = 0; node < flags.length; node += 1) {
      if (!test(flags[node] as number)) continue
      const a = x[node] as number
      const b = y[node] as number
      if (shape === 'diamond') diamond(context, a, b, size)
      else if (shape === 'down') cross(context, a, b, size)
      else trace(context, shape, a, b, size)
    }
    context.strokeStyle = color(token)
    context.stroke()
  }
  context.lineWidth = radius > 3 ? 1.5 : 1
  if (radius >= MIN_ARC_RADIUS)
    ring((mark) => (mark & STATUS_MASK) === fresh, '--accent', radius + (radius > 3 ? 2.5 : 1.25), 'fresh')
  ring((mark) => (mark & SUSPECTED_FLAG) !== 0, '--suspect', radius * 1.7 + 2, 'diamond')
  ring((mark) => (mark & DECLARED_DEAD_FLAG) !== 0, '--failed', radius * 1.3 + 3, 'fresh')
  ring((mark) => (mark & SLOW_FLAG) !== 0, '--caution-edge', radius * 1.3 + 4, 'silent')
  if (radius > 2.5)
    ring((mark) => (mark & STATUS_MASK) === nodeStatuses.indexOf('down'), '--failed-ink', radius * 0.5, 'down')
}

function diamond(context: CanvasRenderingContext2D, x: number, y: number, r: number): void {
  context.moveTo(x, y - r)
  context.lineTo(x + r, y)
  context.lineTo(x, y + r)
  context.lineTo(x - r, y)
  context.closePath()
}

function cross(context: CanvasRenderingContext2D, x: number, y: number, r: number): void {
  context.moveTo(x - r, y - r)
  context.lineTo(x + r, y + r)
  context.moveTo(x + r, y - r)
  context.lineTo(x - r, y + r)
}

/** Line styles, indexed by message category. */
const lines: readonly { readonly token: string; readonly dash: readonly number[]; readonly alpha: number }[] = [
  { token: '--accent', dash: [], alpha: 0.75 },
  { token: '--caution', dash: [], alpha: 0.6 },
  { token: '--ink-3', dash: [1, 3], alpha: 0.4 },
  { token: '--failed', dash: [4, 4], alpha: 0.8 },
  { token: '--ink-3', dash: [1, 3], alpha: 0.7 },
]

/** Draws messages as lines from sender to receiver. */
export function drawMessages(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  layout: NodeLayout,
  data: PropagationFrame,
): void {
  const crowd = data.kinds.length > 600 ? 0.45 : 1
  context.lineWidth = 1
  for (const [kind, { token, dash, alpha }] of lines.entries()) {
    context.beginPath()
    for (let i = 0; i < data.kinds.length; i += 1) if (data.kinds[i] === kind) traceMessage(context, layout, data, i)
    context.globalAlpha = alpha * crowd
    context.setLineDash([...dash])
    context.strokeStyle = color(token)
    context.stroke()
  }
  context.globalAlpha = 1
  context.setLineDash([])
}

function traceMessage(
  context: CanvasRenderingContext2D,
  { x, y }: NodeLayout,
  { pairs }: PropagationFrame,
  message: number,
): void {
  const from = pairs[2 * message]!
  const to = pairs[2 * message + 1]!
  context.moveTo(x[from]!, y[from]!)
  context.lineTo(x[to]!, y[to]!)
}

/** Circles the node at which the rumor began. */
export function drawSource(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  layout: NodeLayout,
  node: number,
): void {
  context.beginPath()
  context.arc(layout.x[node]!, layout.y[node]!, layout.radius + 3, 0, 2 * Math.PI)
  context.strokeStyle = color('--ink')
  context.lineWidth = 2
  context.stroke()
}
