import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { formatCount, pluralize } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Options } from '../../../view/touch/Options.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { getPointerPosition } from '../../../view/use-width.ts'
import { ViewFrame } from '../../../view/ViewFrame.tsx'
import { MAX_CIRCLE_NODES } from '../model/geometry.ts'
import { Deliveries } from './Deliveries.tsx'
import type { PropagationFrame } from './data/propagation.ts'
import { MIN_ARC_RADIUS } from './dots.ts'
import { MessageLegend, NodeLegend } from './Legend.tsx'
import { type ColorResolver, computeLayout, type NodeLayout } from './layout.ts'
import { describeNode, pressNode } from './nodes.ts'
import { Ring } from './Ring.tsx'
import { drawMessages, drawNodes, drawSource } from './scene.ts'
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
  if (data.rumor > 0) drawSource(context, color, layout, data.source)
}

/** Whether redrawing can be skipped. */
function isSameFrame(previous: PropagationFrame, next: PropagationFrame): boolean {
  return (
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
export function PropagationView({ compact = false, data, params, speed }: LabViewProps) {
  const frame = data as PropagationFrame
  const side = (asPixels: boolean) => (
    <div className="gossip-side">
      <NodeLegend frame={frame} asPixels={asPixels} />
      {frame.rumor > 0 ? <Deliveries frame={frame} /> : <MessageLegend frame={frame} />}
      {frame.convergedIn > 0 && (
        <p className="gossip-converged">All informed in {formatCount(frame.convergedIn, 'rounds')}</p>
      )}
      {frame.incompleteRumors > 0 && (
        <DroppedWork
          count={frame.incompleteRumors}
          label={`${pluralize(frame.incompleteRumors, 'rumor', 'rumors')} missed a node`}
        />
      )}
      {frame.rumor === 0 && frame.falseDeaths > 0 && (
        <p className="gossip-mistakes">A live node was declared dead {formatCount(frame.falseDeaths, 'times')}</p>
      )}
      {compact && (
        <div className="gossip-controls" data-object="controls">
          <Gauge param="antiEntropy" />
          <Gauge param="indirectProbes" />
          <Options
            param="suspicion"
            label="Suspicion"
            current={params['suspicion'] === true}
            options={{ false: 'off', true: 'on' }}
          />
        </div>
      )}
    </div>
  )
  return (
    <ViewFrame className="gossip-spreading">
      {frame.flags.length > MAX_CIRCLE_NODES ? (
        <Disc frame={frame} side={side} />
      ) : (
        <div className="gossip-picture">
          {side(false)}
          <div className="gossip-ring" data-object="cluster">
            <Ring frame={frame} speed={speed} />
          </div>
        </div>
      )}
    </ViewFrame>
  )
}

/** A large cluster on a canvas. Its one button is on the node under the pointer, or else on the source. */
function Disc({ frame, side }: { readonly frame: PropagationFrame; readonly side: (asPixels: boolean) => ReactNode }) {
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
  const target = node >= 0 ? node : Math.max(0, frame.source)
  return (
    <div
      className="gossip-picture"
      data-object="cluster"
      ref={containerRef}
      onPointerMove={(event) => setPointed(nearest(layout, ...getPointerPosition(event)))}
      onPointerLeave={() => setPointed(-1)}
    >
      <canvas ref={canvas} aria-hidden />
      {width > 0 && (
        <Press
          name={`n${target}`}
          quiet
          {...pressNode(frame, target)}
          style={{
            left: layout.x[target]! - 12,
            top: layout.y[target]! - 12,
            width: 24,
            height: 24,
            borderRadius: '50%',
          }}
        />
      )}
      {side(layout.radius < MIN_ARC_RADIUS)}
      {node >= 0 && <p className="gossip-pointed">{describeNode(frame, node)}</p>}
    </div>
  )
}
