import { useRef } from 'react'
import { formatCount, formatNumber, pluralize } from '../../../base/units.ts'
import { Legend } from '../../../view/Legend.tsx'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { arrangeRing, between } from '../../../view/scene/geometry.ts'
import type { Point } from '../../../view/system/LaneMarkers.tsx'
import { useSize } from '../../../view/use-width.ts'
import { DUPLICATE_DELIVERY, FIRST_DELIVERY, LOST_MESSAGE } from '../model/world.ts'
import type { RoundStatus, RumorRound, RumorRounds } from './data/rounds.ts'
import './view.css'

/** In pixels: a round's heading, the gap between rounds, the narrowest round, and the smallest node that has a name. */
const HEADING = 38
const GAP = 6
const MIN_WIDTH = 88
const MIN_NAMED_RADIUS = 8
/** The grid has places for a multiple of this many rounds, so that it is rarely rearranged while a rumor spreads. */
const RESERVED_ROUNDS = 6

/** The kinds of messages, with the most important drawn last. */
const lines = [
  [DUPLICATE_DELIVERY, 'known', 'duplicate'],
  [LOST_MESSAGE, 'lost', 'lost'],
  [FIRST_DELIVERY, 'news', 'first delivery'],
] as const

const statusLabels: Readonly<Record<RoundStatus, string>> = {
  fresh: 'newly informed',
  knows: 'informed',
  ignorant: 'not heard',
  down: 'down now',
}

/** What the place of a round that has not happened says. */
const laterLabels: Readonly<Record<RumorRounds['phase'], string>> = {
  spreading: 'to come',
  complete: 'not needed',
  stopped: 'no sender left',
}

/** Returns the grid with the largest pictures, and how many of the rounds it holds. */
function arrangeGrid(rounds: number, width: number, height: number): { columns: number; size: number; count: number } {
  const sizeIn = (columns: number, count: number): number =>
    Math.floor(Math.min(width / columns, height / Math.ceil(count / columns) - HEADING) - GAP)
  const most = Math.max(1, Math.floor(width / MIN_WIDTH))
  const count = Math.max(
    RESERVED_ROUNDS,
    Math.min(RESERVED_ROUNDS * Math.ceil(rounds / RESERVED_ROUNDS), most * Math.floor(height / MIN_WIDTH)),
  )
  let columns = 1
  for (let other = 2; other <= most; other += 1)
    if (count % other === 0 && sizeIn(other, count) > sizeIn(columns, count)) columns = other
  return { columns, size: Math.max(0, sizeIn(columns, count)), count }
}

function describeRumor({ others, phase, rounds, rumor, source, up }: RumorRounds): string {
  const last = rounds.at(-1)
  if (!last) return 'Each round of a rumor is drawn here.'
  const outcome = {
    spreading: 'is spreading',
    complete: `reached every running node in ${formatCount(last.number, 'rounds')}`,
    stopped: `died out with ${formatNumber(Math.min(up, last.informed))} of ${formatCount(up, 'nodes')} informed`,
  }
  const rest = others > 0 ? ` ${formatCount(others, 'other rumors')} ${pluralize(others, 'is', 'are')} not drawn.` : ''
  return `Rumor ${formatNumber(rumor)} began at n${source} and ${outcome[phase]}.${rest}`
}

/** Draws the cluster once for each round of the current rumor. If they do not all fit, it draws the latest. */
export default function SpreadTab({ data }: LabViewProps) {
  const spread = data as RumorRounds
  const grid = useRef<HTMLOListElement>(null)
  const { columns, count, size } = arrangeGrid(spread.rounds.length, ...useSize(grid))
  const last = spread.rounds.at(-1)
  const later = last ? Array.from({ length: count - spread.rounds.length }, (_, index) => last.number + index + 1) : []
  const isRing = spread.rounds.some(({ statuses }) => statuses.length > 0)
  const hasDown = spread.rounds.some(({ statuses }) => statuses.includes('down'))
  const nodeSigns = (Object.keys(statusLabels) as RoundStatus[])
    .filter((status) => hasDown || status !== 'down')
    .map((status) => [<NodeSign key={status} status={status} />, statusLabels[status]] as const)
  const lineSigns = lines.toReversed().map(([, line, label]) => [<LineSign key={line} line={line} />, label] as const)
  return (
    <div className="gossip-rounds">
      <p>{describeRumor(spread)}</p>
      <ol ref={grid} style={{ gap: GAP, gridTemplateColumns: `repeat(${columns}, 1fr)` }}>
        {spread.rounds.slice(-count).map((round) => (
          <li key={round.number}>
            <b>{round.number === 0 ? 'Start' : `Round ${formatNumber(round.number)}`}</b>
            <span>{`${formatNumber(round.informed)} informed`}</span>
            <svg width={size} height={size} aria-hidden>
              {isRing ? (
                <RoundRing round={round} size={size} />
              ) : (
                <RoundDisc round={round} size={size} up={spread.up} />
              )}
            </svg>
          </li>
        ))}
        {later.map((number) => (
          <li key={number} className="gossip-later" aria-hidden>
            <span>Round {formatNumber(number)}</span>
            <span>{laterLabels[spread.phase]}</span>
            <svg width={size} height={size} aria-hidden>
              {isRing ? (
                <RoundRing
                  round={{
                    ...last!,
                    deliveries: [],
                    statuses: last!.statuses.map((status) => (status === 'fresh' ? 'knows' : status)),
                  }}
                  size={size}
                />
              ) : (
                <RoundDisc round={{ ...last!, news: 0 }} size={size} up={spread.up} />
              )}
            </svg>
          </li>
        ))}
      </ol>
      <Legend items={isRing ? [...nodeSigns, ...lineSigns] : nodeSigns} />
    </div>
  )
}

interface RoundProps {
  readonly round: RumorRound
  readonly size: number
}

/** A line from the edge of one node to the edge of another, with an arrowhead. */
function drawArrow(from: Point, to: Point, radius: number, reach: number): string {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1])
  const margin = radius / length
  const tip = between(from, to, margin + reach * (1 - 2 * margin))
  const dx = (to[0] - from[0]) / length
  const dy = (to[1] - from[1]) / length
  const barb = (side: number): Point => [tip[0] - 5 * dx + side * dy, tip[1] - 5 * dy - side * dx]
  return `M${between(from, to, margin)}L${tip}${reach < 1 ? '' : `M${barb(3)}L${tip}L${barb(-3)}`}`
}

function RoundRing({ round: { deliveries, statuses }, size }: RoundProps) {
  const radius = Math.min(16, (1.1 * size) / Math.max(10, statuses.length))
  const reach = size / 2 - radius - 5
  const points = arrangeRing(statuses.length, [size / 2, size / 2], reach, reach)
  if (reach <= 0) return null
  const pathOf = (kind: number): string =>
    deliveries
      .filter(([from, to, own]) => own === kind && from !== to)
      .map(([from, to]) => drawArrow(points[from]!, points[to]!, radius, kind === LOST_MESSAGE ? 0.6 : 1))
      .join('')
  return (
    <>
      {lines.map(([kind, line]) => (
        <path key={line} data-line={line} d={pathOf(kind)} />
      ))}
      {points.map(([x, y], node) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a node is identified by its index
        <g key={node} data-status={statuses[node]}>
          <circle cx={x} cy={y} r={radius} />
          {radius >= MIN_NAMED_RADIUS && (
            <text x={x} y={y}>
              {node}
            </text>
          )}
        </g>
      ))}
    </>
  )
}

/** A large cluster as a disc, in which each area is proportional to its number of nodes. */
function RoundDisc({ round: { informed, news }, size, up }: RoundProps & { readonly up: number }) {
  const areas = { ignorant: up, fresh: informed, knows: informed - news }
  return Object.entries(areas).map(([status, nodes]) => (
    <g key={status} data-status={status}>
      <circle cx={size / 2} cy={size / 2} r={0.46 * size * Math.sqrt(Math.min(1, Math.max(0, nodes / (up || 1))))} />
    </g>
  ))
}

function NodeSign({ status }: { readonly status: RoundStatus }) {
  return (
    <svg width={14} height={14} data-status={status} aria-hidden>
      <circle cx={7} cy={7} r={5.5} />
    </svg>
  )
}

function LineSign({ line }: { readonly line: string }) {
  return (
    <svg width={18} height={14} aria-hidden>
      <path data-line={line} d={drawArrow([0, 7], [17, 7], 0, line === 'lost' ? 0.99 : 1)} />
    </svg>
  )
}
