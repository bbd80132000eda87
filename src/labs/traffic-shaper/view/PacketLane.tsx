import { type MouseEvent, useRef } from 'react'
import { formatDuration } from '../../../base/units.ts'
import { useSize } from '../../../view/use-width.ts'
import { CALLS, MISLABELLED, UPLOADS, VIDEO, WEB } from '../model/world.ts'
import type { Lane, PacketBlock } from './data.ts'

/** Marks packets on the link by traffic type: call, video, web, upload and mislabelled. */
const TYPE_LETTERS = 'CVWUM'

interface LaneProps {
  readonly lane: Lane
  readonly marked: PacketBlock | undefined
  readonly onMark: (id: number) => void
}

/** Positions a lane's packets. The head is at the top right, and rows alternate direction. */
function layOut({ blocks, folds, span }: Lane, width: number, height: number) {
  // The bends must leave room for straight rows between them.
  const pitch = folds > 1 ? Math.min(height / folds, width / 4.5) : height
  const thick = pitch * (folds > 1 ? 0.66 : 0.86)
  const bend = folds > 1 ? (pitch + thick) / 2 + 2 : 2
  const straight = width - 2 * bend
  const visible = blocks.filter(({ from }) => from < span * folds)
  const boxes = visible.map((block) => {
    const row = Math.max(0, Math.floor(block.from / span))
    const along = (block.from / span - row) * straight
    const long = (block.duration / span) * straight
    const [w, h] =
      block.type === CALLS
        ? [Math.max(Math.min(2, straight / 250), long), thick]
        : [Math.max(long / 2, long - 1.5), thick * 0.72]
    const fromLeft = row % 2 === 1 || !Number.isNaN(block.sentAt)
    return { block, w, h, x: bend + (fromLeft ? along : straight - along - w), y: (row + 0.5) * pitch - h / 2 }
  })
  const turns = Array.from(
    { length: folds - 1 },
    (_, row) => `H${row % 2 ? width - bend : bend}a1 1 0 0 ${row % 2} 0 ${pitch}`,
  )
  return { boxes, thick, track: `M${width} ${pitch / 2}${turns.join('')}H${folds % 2 ? 0 : width}` }
}

/**
 * Draws a queue or the link, with packet widths proportional to transmission time. Clicking selects the nearest packet.
 */
export function PacketLane({ lane, marked, onMark }: LaneProps) {
  const container = useRef<HTMLDivElement>(null)
  const { boxes, thick, track } = layOut(lane, ...useSize(container))
  const outline = (has: (block: PacketBlock) => boolean): string =>
    boxes.map(({ block, h, w, x, y }) => (has(block) ? `M${x.toFixed(1)} ${y}h${w}v${h}h${-w}z` : '')).join('')
  const markNearest = ({ nativeEvent: { offsetX, offsetY } }: MouseEvent): void => {
    const distances = boxes.map(({ h, w, x, y }) => Math.abs(x + w / 2 - offsetX) + Math.abs(y + h / 2 - offsetY))
    const nearest = boxes[distances.indexOf(Math.min(...distances))]
    if (nearest) onMark(nearest.block.id)
  }
  const lettered = boxes.filter(({ block, h, w }) => !Number.isNaN(block.sentAt) && w >= 10 && h >= 12)
  return (
    <div className="packet-lane" style={{ flex: lane.folds, maxHeight: lane.folds * 110 }}>
      <span>{lane.label}</span>
      <div ref={container} onPointerDown={markNearest}>
        <svg aria-hidden="true">
          <path d={track} fill="none" stroke="var(--line-strong)" strokeWidth={lane.folds > 1 ? thick + 2 : 0} />
          <path d={track} fill="none" stroke="var(--sunk)" strokeWidth={thick} />
          {[MISLABELLED, UPLOADS, WEB, VIDEO, CALLS].map((type) => (
            <path key={type} data-packet={type} d={outline((block) => block.type === type)} />
          ))}
          <path className="packet-marked" d={outline(({ id }) => id === marked?.id)} />
          {lettered.map(({ block, h, w, x, y }) => (
            <text key={block.id} x={x + w / 2} y={y + h / 2 + 4}>
              {TYPE_LETTERS[block.type]}
            </text>
          ))}
        </svg>
      </div>
      <b>{formatDuration(lane.length < 1 ? Number(lane.length.toPrecision(1)) : Math.round(lane.length))}</b>
    </div>
  )
}
