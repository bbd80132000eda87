import type { NodeStatus, PropagationFrame } from './data/propagation.ts'
import { DECLARED_DEAD_FLAG, nodeStatuses, SLOW_FLAG, STATUS_MASK, SUSPECTED_FLAG } from './data/propagation.ts'
import { drawNodesAsPixels, MIN_ARC_RADIUS } from './dots.ts'
import { type ColorResolver, NARROW, type NodeLayout } from './layout.ts'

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

/** Draws messages as lines, animated in small clusters and full-length in large ones. */
export function drawMessages(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  layout: NodeLayout,
  data: PropagationFrame,
): void {
  const crowd = data.kinds.length > 600 ? 0.45 : 1
  context.lineWidth = layout.circle ? 1.5 : 1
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
  if (layout.circle) drawTokens(context, color, layout, data)
}

/** Returns a message's progress from 0 to 1. Lost messages stop halfway. */
function progress({ now, sent, due, kinds }: PropagationFrame, message: number): number {
  const left = sent[message] as number
  const way = (due[message] as number) - left
  const share = way > 0 ? Math.min(1, (now - left) / way) : 1
  return kinds[message] === 3 ? Math.min(share, 0.5) : share
}

function traceMessage(
  context: CanvasRenderingContext2D,
  layout: NodeLayout,
  data: PropagationFrame,
  message: number,
): void {
  const from = data.pairs[2 * message] as number
  const to = data.pairs[2 * message + 1] as number
  const share = layout.circle ? progress(data, message) : 1
  const x = layout.x[from] as number
  const y = layout.y[from] as number
  context.moveTo(x, y)
  context.lineTo(x + ((layout.x[to] as number) - x) * share, y + ((layout.y[to] as number) - y) * share)
}

/** Draws a marker at the position of each in-flight message. */
function drawTokens(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  layout: NodeLayout,
  data: PropagationFrame,
): void {
  for (let i = 0; i < data.kinds.length; i += 1) {
    if ((data.due[i] as number) <= data.now) continue
    const kind = data.kinds[i] as number
    const from = data.pairs[2 * i] as number
    const to = data.pairs[2 * i + 1] as number
    const share = progress(data, i)
    const x = layout.x[from] as number
    const y = layout.y[from] as number
    const a = x + ((layout.x[to] as number) - x) * share
    const b = y + ((layout.y[to] as number) - y) * share
    context.beginPath()
    if (kind === 3) cross(context, a, b, 4)
    else context.arc(a, b, kind === 0 ? 4 : 2.5, 0, 2 * Math.PI)
    context.fillStyle = color(lines[kind]?.token ?? '--ink-3')
    context.strokeStyle = context.fillStyle
    if (kind === 3) context.stroke()
    else context.fill()
  }
}

/** Larger clusters have no room for node names. */
export const MAX_NAMED_NODES = 30

/** In a larger cluster, names would overlap, so only the rumor's source and nodes that are down or doubted get one. */
const MAX_ALL_NAMED = 16

/** Names the nodes of a small cluster, or circles the rumor's source in a large one. */
export function drawNodeLabels(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  font: string,
  layout: NodeLayout,
  data: PropagationFrame,
): void {
  context.font = font
  context.textBaseline = 'middle'
  const { flags, source } = data
  const isNamed = (node: number, mark: number): boolean =>
    flags.length <= MAX_ALL_NAMED ||
    (node === source && data.rumor > 0) ||
    (mark & (SUSPECTED_FLAG | DECLARED_DEAD_FLAG)) !== 0 ||
    nodeStatuses[mark & STATUS_MASK] === 'down'
  if (flags.length <= MAX_NAMED_NODES) {
    for (const [node, mark] of flags.entries()) if (isNamed(node, mark)) drawName(context, color, layout, node, data)
  } else if (data.rumor > 0) {
    context.beginPath()
    context.arc(layout.x[source] as number, layout.y[source] as number, layout.radius + 3, 0, 2 * Math.PI)
    context.strokeStyle = color('--ink')
    context.lineWidth = 2
    context.stroke()
  }
}

function drawName(
  context: CanvasRenderingContext2D,
  color: ColorResolver,
  layout: NodeLayout,
  node: number,
  { rumor, source }: PropagationFrame,
): void {
  const { x, y, radius, middle } = layout
  const a = x[node] as number
  const b = y[node] as number
  // A small ring has no space for a long name, or for any name beside its top and bottom nodes.
  const isTight = layout.circle && layout.width < NARROW
  const text = node === source && rumor > 0 && !isTight ? `n${node}, source` : `n${node}`
  const left = layout.circle && a < middle - 1
  const shift = radius * 1.5 + 4
  const wide = context.measureText(text).width
  const start = left ? a - shift - wide : a + shift
  context.fillStyle = color('--ink')
  const isInside = isTight && Math.abs(a - middle) < radius
  const textX = isInside ? a - wide / 2 : start
  const textY = isInside ? b + (b < layout.height / 2 ? 1 : -1) * (shift + 2) : b
  // An outline keeps the name legible where messages cross it.
  context.save()
  context.strokeStyle = color('--panel')
  context.lineWidth = 3
  context.lineJoin = 'round'
  context.strokeText(text, textX, textY)
  context.restore()
  context.fillText(text, textX, textY)
}
