import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { formatCount } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { getPointerPosition } from '../../../view/use-width.ts'
import { ViewFrame } from '../../../view/ViewFrame.tsx'
import { MAX_CIRCLE_NODES } from '../model/geometry.ts'
import { Deliveries } from './Deliveries.tsx'
import {
  DECLARED_DEAD_FLAG,
  type NodeStatus,
  nodeStatuses,
  type PropagationFrame,
  SLOW_FLAG,
  STATUS_MASK,
  SUSPECTED_FLAG,
} from './data/propagation.ts'
import { MIN_ARC_RADIUS } from './dots.ts'
import { MessageLegend, NodeLegend } from './Legend.tsx'
import { type ColorResolver, computeLayout, type NodeLayout } from './layout.ts'
import { NodeButtons } from './NodeButtons.tsx'
import { drawMessages, drawNodeLabels, drawNodes } from './scene.ts'
import { useSizeAndTheme } from './surface.ts'

/** Hover radius around a node, in CSS pixels. */
const REACH = 14

function draw(canvas: HTMLCanvasElement, data: PropagationFrame, layout: NodeLayout): void {
  const { width, height } = layout
  const context = canvas.getContext('2d')
  if (!context || width === 0) return
  const scale = window.devicePixelRatio || 1
  const wide = Math.round(width * scale)
  const high = Math.round(height * scale)
  if (canvas.width !== wide || canvas.height !== high) Object.assign(canvas, { width: wide, height: high })
  const style = getComputedStyle(document.documentElement)
  const known = new Map<string, string>()
  const color: ColorResolver = (token) => {
    const value = known.get(token) ?? style.getPropertyValue(token).trim()
    known.set(token, value)
    return value
  }
  context.setTransform(scale, 0, 0, scale, 0, 0)
  context.clearRect(0, 0, width, height)
  drawMessages(context, color, layout, data)
  drawNodes(context, color, layout, data)
  drawNodeLabels(context, color, `600 12px ${color('--font-sans')}`, layout, data)
}

/** Whether redrawing can be skipped. Messages are animated only in small clusters. */
function isSameFrame(previous: PropagationFrame, next: PropagationFrame): boolean {
  const moves = previous.now !== next.now && previous.flags.length <= MAX_CIRCLE_NODES && previous.kinds.length > 0
  return (
    !moves &&
    previous.source === next.source &&
    previous.rumor === next.rumor &&
    equal(previous.flags, next.flags) &&
    equal(previous.kinds, next.kinds) &&
    equal(previous.pairs, next.pairs)
  )
}

function equal<Numbers extends Uint8Array | Int32Array>(previous: Numbers, next: Numbers): boolean {
  if (previous.length !== next.length) return false
  for (let i = 0; i < previous.length; i += 1) if (previous[i] !== next[i]) return false
  return true
}

interface Drawn {
  readonly frame: PropagationFrame
  readonly layout: NodeLayout
  readonly theme: string
}

const statusText: Readonly<Record<NodeStatus, string>> = {
  ignorant: 'has not received the rumor',
  knows: 'has the rumor',
  fresh: 'received the rumor in this round',
  silent: 'has stopped spreading the rumor',
  down: 'is down',
  away: 'has left',
  missed: 'has not received the rumor, and no node is spreading it',
}

/** Returns the tooltip text for a node. */
function describeNode({ flags, observer, rumor }: PropagationFrame, node: number): string {
  const mark = flags[node] as number
  const status = nodeStatuses[mark & STATUS_MASK] ?? 'ignorant'
  const parts = [rumor === 0 && status === 'knows' ? 'is up' : statusText[status]]
  if ((mark & SLOW_FLAG) !== 0) parts.push('is slow or distant')
  if ((mark & SUSPECTED_FLAG) !== 0) parts.push(`is suspected by n${observer}`)
  if ((mark & DECLARED_DEAD_FLAG) !== 0) parts.push(`is marked dead by n${observer}`)
  return `n${node} ${parts.join(', ')}`
}

/** Returns the nearest node within the hover radius, or −1. */
function nearest({ radius, x, y }: NodeLayout, left: number, top: number): number {
  const reach = Math.max(REACH, radius * 2)
  let found = -1
  let min = reach * reach
  for (let node = 0; node < x.length; node += 1) {
    const across = (x[node] as number) - left
    const down = (y[node] as number) - top
    const square = across * across + down * down
    if (square < min) [found, min] = [node, square]
  }
  return found
}

/** Shows rumors and membership messages spreading through the cluster. */
export function PropagationView({ compact = false, data, params }: LabViewProps) {
  useFrequentFrames()
  return (
    <ViewFrame className="gossip-spreading">
      <Nodes frame={data as PropagationFrame}>
        {compact && (
          <>
            <Gauge param="antiEntropy" label="Repair interval" />
            <Gauge param="indirectProbes" label="Also probe through" />
            <div className="press-row">
              <Press
                name="after a failed probe"
                param="suspicion"
                value={!params['suspicion']}
                label={params['suspicion'] ? 'Declare dead at once' : 'Suspect first'}
              />
            </div>
          </>
        )}
      </Nodes>
    </ViewFrame>
  )
}

/** Gives each node on the canvas an element, at which the page can place the marker of a tracked rumor. */
function NodeAnchors({ layout: { radius, x, y } }: { readonly layout: NodeLayout }) {
  return [...x.keys()].map((node) => (
    <i
      key={node}
      data-object={`n${node}`}
      style={{
        position: 'absolute',
        left: x[node]! - radius,
        top: y[node]! - radius,
        width: 2 * radius,
        height: 2 * radius,
      }}
    />
  ))
}

/** Canvas that draws the nodes and the messages between them. */
function Nodes({ children, frame }: { readonly children: ReactNode; readonly frame: PropagationFrame }) {
  const { containerRef, width, height, theme } = useSizeAndTheme()
  const canvas = useRef<HTMLCanvasElement>(null)
  const [pointed, setPointed] = useState(-1)
  const { cutShare, flags } = frame
  // biome-ignore lint/correctness/useExhaustiveDependencies: the sides change only with the cut
  const layout = useMemo(() => computeLayout(frame, width, height), [flags.length, cutShare, width, height])
  const drawn = useRef<Drawn>(undefined)
  useEffect(() => {
    const before = drawn.current
    if (!canvas.current) return
    if (before?.layout === layout && before.theme === theme && isSameFrame(before.frame, frame)) return
    draw(canvas.current, frame, layout)
    drawn.current = { frame, layout, theme }
  }, [frame, layout, theme])
  const node = pointed < flags.length ? pointed : -1
  return (
    <div
      className="gossip-picture"
      data-object="cluster"
      ref={containerRef}
      onPointerMove={(event) => setPointed(nearest(layout, ...getPointerPosition(event)))}
      onPointerLeave={() => setPointed(-1)}
    >
      <canvas ref={canvas} aria-hidden />
      {layout.circle && <NodeAnchors layout={layout} />}
      {width > 0 && <NodeButtons frame={frame} layout={layout} pointed={node} />}
      <div className="gossip-side">
        <NodeLegend frame={frame} asPixels={layout.radius < MIN_ARC_RADIUS} />
        {frame.convergedIn > 0 && (
          <p className="gossip-converged">All informed in {formatCount(frame.convergedIn, 'rounds')}</p>
        )}
        {frame.rumor > 0 ? <Deliveries frame={frame} /> : <MessageLegend frame={frame} />}
        {frame.rumor === 0 && frame.falseDeaths > 0 && (
          <p className="gossip-mistakes">A live node was declared dead {formatCount(frame.falseDeaths, 'times')}</p>
        )}
        <div className="gossip-controls" data-object="controls">
          {children}
        </div>
      </div>
      {node >= 0 && <p className="gossip-pointed">{describeNode(frame, node)}</p>}
    </div>
  )
}
