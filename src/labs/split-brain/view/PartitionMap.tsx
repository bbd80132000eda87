import { type CSSProperties, type KeyboardEvent, type PointerEvent, type ReactNode, useRef, useState } from 'react'
import { nodeLetter } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import { getElementScale, useWidth } from '../../../view/use-width.ts'
import './partition.css'

/** One side of a partition. Its first member is drawn apart from the others. */
interface MapSide {
  readonly side: number
  readonly members: readonly number[]
  readonly tone: Tone
  readonly title: string
  /** The number of live nodes that the side needs to commit. */
  readonly quorum: number
  /** Text beside the title. It and the traffic lanes are only shown when there is space. */
  readonly note: string
  readonly lanes: ReactNode
}

/** A node on the map. Its ID equals its index in the node list. */
interface MapNode {
  readonly id: number
  readonly tone: Tone
  readonly down: boolean
  /** The node's clock rate, where 1 is accurate. */
  readonly clock: number
  /** The nodes to which this node's link is cut. */
  readonly cutTo: readonly number[]
  readonly content: ReactNode
}

/** A message in flight, with `progress` from 0 to 1. */
interface MapMessage {
  readonly key: number
  readonly from: number
  readonly to: number
  readonly progress: number
  readonly tone: Tone
}

interface PartitionMapProps extends Pick<LabViewProps, 'followed' | 'onFollow'> {
  /** All sides, including empty ones, from left to right or top to bottom. */
  readonly regions: readonly MapSide[]
  readonly nodes: readonly MapNode[]
  readonly messages: readonly MapMessage[]
  /** Triggers the `move`, `link`, `clock`, `crash` and `restart` actions. */
  readonly onAct: LabViewProps['onAct']
}

/** A node's centre and maximum width, as percentages of the map. */
interface NodePosition {
  readonly x: number
  readonly y: number
  readonly maxWidth: number
  /** The x coordinate at which links attach to the node. */
  readonly port: number
  readonly region: number
}

/** The width of a side without nodes, as a percentage. */
const EMPTY_WIDTH = 4
const DRAG_THRESHOLD = 6

/** Sides are stacked vertically up to this width in pixels. Must match `partition.css`. */
const NARROW = 520
/** The height of a node row in the stacked layout, in pixels. */
const ROW = 38
const EMPTY_ROW = 16

/** Stacks the sides vertically, with each side's first member on the left and one row for each other member. */
function stack(regions: readonly MapSide[]) {
  const heights = regions.map(({ members }) =>
    members.length > 0 ? ROW * Math.max(1.5, members.length - 1) + 8 : EMPTY_ROW,
  )
  const minHeight = heights.reduce((sum, item) => sum + item)
  const positions: NodePosition[] = []
  let top = 0
  for (const [region, { members }] of regions.entries()) {
    const height = heights[region]!
    for (const [rank, id] of members.entries()) {
      const below = rank === 0 ? ROW / 4 : ROW * (rank - members.length / 2)
      const [x, port] = rank === 0 ? [23, 43] : [77, 57]
      positions[id] = { x, port, y: (100 * (top + height / 2 + below)) / minHeight, maxWidth: 46, region }
    }
    top += height
  }
  return { positions, sizes: heights.map((height) => (100 * height) / minHeight), minHeight }
}

/** Clusters of more nodes than this wrap their followers into several rows. */
const ROW_NODES = 7
/** The height of the map with one row of followers, and of each further row, in pixels. */
const WRAPPED = { base: 250, row: 96 }

/** Arranges the sides horizontally, with widths that depend on their node counts. */
function layOut(regions: readonly MapSide[]) {
  const nodes = regions.reduce((sum, { members }) => sum + members.length, 0)
  const columnsOf = ({ length }: readonly number[]): number =>
    Math.max(1, nodes > ROW_NODES ? Math.min(length - 1, Math.floor((ROW_NODES * length) / nodes)) : length - 1)
  const rows = Math.max(1, ...regions.map(({ members }) => Math.ceil((members.length - 1) / columnsOf(members))))
  const height = WRAPPED.base + (rows - 1) * WRAPPED.row
  const toY = (percent: number, row: number): number => (percent * WRAPPED.base + 100 * row * WRAPPED.row) / height
  const weights = regions.map(({ members }) =>
    members.length > 0 ? Math.min(members.length, columnsOf(members) + 1) + 1.5 : 0,
  )
  const free = 100 - EMPTY_WIDTH * weights.filter((weight) => weight === 0).length
  const widths = weights.map((weight) => (weight * free) / weights.reduce((sum, item) => sum + item) || EMPTY_WIDTH)
  const positions: NodePosition[] = []
  let left = 0
  for (const [region, { members }] of regions.entries()) {
    const width = widths[region]!
    for (const [rank, id] of members.entries()) {
      const columns = rank === 0 ? 1 : columnsOf(members)
      const maxWidth = width / columns
      const x = left + maxWidth * ((Math.max(rank - 1, 0) % columns) + 0.5)
      const y = rank === 0 ? toY(36, 0) : toY(81, Math.floor((rank - 1) / columns))
      positions[id] = { x, port: x, y, maxWidth, region }
    }
    left += width
  }
  return { positions, sizes: widths, minHeight: rows > 1 ? height : 156 }
}

/** An interactive map of the partition. Nodes move by dragging or arrow keys, and clicking a link cuts it. */
export function PartitionMap(props: PartitionMapProps) {
  useFrequentFrames()
  const { regions, nodes } = props
  const [focused, setFocused] = useState(0)
  const [selected, select] = useState<number>()
  const area = useRef<HTMLDivElement>(null)
  const width = useWidth(area)
  const stacked = width > 0 && width <= NARROW
  const { minHeight, positions, sizes } = stacked ? stack(regions) : layOut(regions)
  return (
    <div ref={area} className="partition-place" style={{ minHeight }}>
      <div
        className="partition"
        data-stacked={stacked}
        role="toolbar"
        aria-orientation="vertical"
        aria-label="Nodes. Use the up and down arrows to select a node, and left and right to move it."
      >
        {regions.map((region, index) => (
          <div
            key={region.side}
            className="partition-ground"
            data-side={region.side}
            data-state={region.members.length > 0 ? region.tone : 'empty'}
            style={{ '--size': `${sizes[index]}%` } as CSSProperties}
          >
            {region.members.length > 0 ? <Side {...props} {...region} /> : index === 0 && <span>Drag here</span>}
          </div>
        ))}
        <Links {...props} positions={positions} />
        {nodes.map((node) => (
          <Member
            key={node.id}
            {...props}
            node={node}
            position={positions[node.id]!}
            open={selected === node.id}
            select={select}
            tabStop={node.id === focused % nodes.length}
            onFocus={() => setFocused(node.id)}
            stacked={stacked}
          />
        ))}
      </div>
    </div>
  )
}

/** A side's title and quorum meter: one dot per node, filled for live members, with a bar at the quorum size. */
function Side({ lanes, members, nodes, note, quorum, title }: PartitionMapProps & MapSide) {
  const running = members.filter((id) => !nodes[id]!.down).length
  return (
    <>
      <div className="partition-title">
        <b>{title}</b>
        <span className="partition-quorum" role="img" aria-label={`Quorum: ${quorum}`} data-hint={`Quorum: ${quorum}`}>
          {nodes.map(({ id }) => (
            <i key={id} data-filled={id < running} data-last={id + 1 === quorum} />
          ))}
        </span>
        <span className="partition-note">{note}</span>
      </div>
      <div className="partition-lanes">{lanes}</div>
    </>
  )
}

/** Draws the links from each side's first node to its other nodes, and the messages in flight. */
function Links({
  regions,
  messages,
  nodes,
  onAct,
  positions,
}: PartitionMapProps & { readonly positions: readonly NodePosition[] }) {
  const links = regions.flatMap(({ members: [first = 0, ...others] }) => others.map((to) => [first, to] as const))
  return (
    <svg aria-hidden>
      {links.map(([from, to]) => {
        const a = positions[from]!
        const b = positions[to]!
        const ends = { x1: `${a.port}%`, y1: `${a.y}%`, x2: `${b.port}%`, y2: `${b.y}%` }
        const cut = nodes[from]!.cutTo.includes(to) || nodes[to]!.cutTo.includes(from)
        return (
          // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard cuts links in the menu of a node
          <g
            key={to}
            data-link={nodeLetter(from) + nodeLetter(to)}
            data-cut={cut}
            onClick={() => onAct('link', { from, to })}
          >
            <line {...ends} />
            <line {...ends} className="partition-reach" />
          </g>
        )
      })}
      {messages.map(({ from, progress, key, to, tone }) => {
        const a = positions[from]!
        const b = positions[to]!
        const at = { cx: `${a.port + progress * (b.port - a.port)}%`, cy: `${a.y + progress * (b.y - a.y)}%` }
        return a.region === b.region && <circle key={key} r="4" data-state={tone} {...at} />
      })}
    </svg>
  )
}

/** Makes a button draggable onto a partition side. A press without movement counts as a click. */
function useDrag(onDrop: (side: number) => void, onClick: () => void) {
  const start = useRef({ x: 0, y: 0, dragged: false })
  const [translate, setTranslate] = useState<string>()
  const handlers = {
    onPointerDown({ clientX, clientY, currentTarget, pointerId }: PointerEvent) {
      start.current = { x: clientX, y: clientY, dragged: false }
      currentTarget.setPointerCapture(pointerId)
    },
    onPointerMove({ clientX, clientY, currentTarget, pointerId }: PointerEvent) {
      if (!currentTarget.hasPointerCapture(pointerId)) return
      const scale = getElementScale(currentTarget)
      const x = (clientX - start.current.x) / scale
      const y = (clientY - start.current.y) / scale
      start.current.dragged ||= Math.abs(x) + Math.abs(y) > DRAG_THRESHOLD
      if (start.current.dragged) setTranslate(`${x}px ${y}px`)
    },
    onPointerUp({ clientX, clientY }: PointerEvent) {
      const region = document.elementsFromPoint(clientX, clientY).find((item) => item.matches('.partition-ground'))
      if (start.current.dragged && region) onDrop(Number(region.getAttribute('data-side')))
    },
    onLostPointerCapture: () => setTranslate(undefined),
    // Keyboard clicks have a `detail` of 0.
    onClick: ({ detail }: { readonly detail: number }) => (detail === 0 || !start.current.dragged) && onClick(),
  }
  return { handlers, translate }
}

interface MemberProps extends PartitionMapProps {
  readonly node: MapNode
  readonly position: NodePosition
  readonly stacked: boolean
  /** Whether this node is the map's single tab stop (roving tabindex). */
  readonly tabStop: boolean
  readonly onFocus: () => void
  readonly open: boolean
  readonly select: (node: number | undefined) => void
}

function Member(props: MemberProps) {
  const { regions, node, onAct, onFocus, open, position, select, tabStop } = props
  const button = useRef<HTMLButtonElement>(null)
  const move = (side: number | undefined): void => {
    if (side !== undefined && side !== regions[position.region]?.side) onAct('move', { node: node.id, side })
  }
  const { handlers, translate } = useDrag(move, () => select(open ? undefined : node.id))
  const close = (): void => {
    select(undefined)
    button.current?.focus()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
    const next = { ArrowUp: -1, ArrowDown: 1 }[event.key]
    if (event.key === 'Escape') close()
    if (!(by || next) || event.altKey) return
    event.preventDefault()
    if (by) move(regions[position.region + by]?.side)
    if (next) button.current?.parentElement?.querySelectorAll<HTMLElement>('.partition-node')[node.id + next]?.focus()
  }
  return (
    <>
      <button
        ref={button}
        type="button"
        className="partition-node"
        data-object={`node-${nodeLetter(node.id)}`}
        data-state={node.tone}
        data-hint={
          open || translate
            ? undefined
            : 'Drag or press ← → to move. Press ↓ for the next node. Click for more actions.'
        }
        aria-current={props.followed === node.id}
        aria-expanded={open}
        tabIndex={tabStop ? 0 : -1}
        onFocus={onFocus}
        style={
          {
            left: `${position.x}%`,
            top: `${position.y}%`,
            '--room': `${position.maxWidth}%`,
            translate,
          } as CSSProperties
        }
        onKeyDown={onKeyDown}
        onDoubleClick={() => onAct(node.down ? 'restart' : 'crash', { node: node.id })}
        {...handlers}
      >
        <b>{nodeLetter(node.id)}</b> {node.content}
        {node.cutTo.length > 0 && <em>{` cut to ${node.cutTo.map(nodeLetter).join(' ')}`}</em>}
      </button>
      {open && <NodeMenu {...props} close={close} />}
    </>
  )
}

/** A menu of all node actions, which also provides an alternative to dragging. */
function NodeMenu(props: MemberProps & { readonly close: () => void }) {
  const { close, followed, regions, node, nodes, onAct, onFollow, position, stacked } = props
  const { clock, cutTo, down, id } = node
  const [oneWay, setOneWay] = useState(false)
  const act = (name: string, numbers: Readonly<Record<string, number>>): void => {
    onAct(name, numbers)
    close()
  }
  const item = (label: string, ...args: Parameters<typeof act>) => (
    <button key={label} type="button" className="button" onClick={() => act(...args)}>
      {label}
    </button>
  )
  const left = regions[position.region - 1]
  const right = regions[position.region + 1]
  return (
    <fieldset
      className="partition-menu"
      aria-label={`Node ${nodeLetter(id)}`}
      data-above={position.y > 50}
      onKeyDown={({ key }) => key === 'Escape' && close()}
    >
      {nodes.map((other) => {
        const verb = cutTo.includes(other.id) || other.cutTo.includes(id) ? 'Restore' : 'Cut'
        const label = `${verb} ${nodeLetter(id)}${oneWay ? '→' : '–'}${nodeLetter(other.id)}`
        return other !== node && item(label, 'link', { from: id, to: other.id, oneWay: Number(oneWay) })
      })}
      <label>
        <input type="checkbox" checked={oneWay} onChange={() => setOneWay(!oneWay)} /> One way
      </label>
      {left && item(stacked ? 'Move up' : 'Move left', 'move', { node: id, side: left.side })}
      {right && item(stacked ? 'Move down' : 'Move right', 'move', { node: id, side: right.side })}
      {down ? item('Restart', 'restart', { node: id }) : item('Crash', 'crash', { node: id })}
      {!down &&
        (clock < 1
          ? item('Reset clock speed', 'clock', { node: id, rate: 1 })
          : item('Slow clock', 'clock', { node: id }))}
      <label>
        <input
          type="checkbox"
          checked={followed === id}
          onChange={() => onFollow?.(followed === id ? undefined : id)}
        />{' '}
        Follow in the charts
      </label>
    </fieldset>
  )
}
