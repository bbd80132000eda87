import { Hourglass } from 'lucide-react'
import { formatNumber } from '../../../../../base/units.ts'
import type { Size } from '../../../../diagram/fit.ts'
import { useLiveGraph } from './live-graph.ts'
import { Bar, workerScale } from './NodeCard.tsx'
import { fitTitle } from './short-titles.ts'
import { describeRole, formatErrors, formatMeanTime, formatRate, type NodeData, summarizeNode } from './status.ts'
import { textWidth, truncate, wrap } from './text-width.ts'

const ROW_HEIGHT = 13
const BAR_ROOM = 8
/** A narrower node has room for too few letters to name anything. */
const MIN_WIDTH = 26
/** Widths are overestimated, so a figure may take this much of the padding. */
const OVERHANG = 6
/** In a node below this width, the stylesheet sets titles this much narrower. */
const TIGHT = { below: 90, scale: 0.92 }
const WAITING = 'waiting for '

interface Status {
  readonly lines: readonly string[]
  /** Whether an hourglass stands for “waiting for”. */
  readonly isWaiting?: true
}

/** A percentage alone could be read as a success rate, so it is shown only if its noun gets the next line. */
function splitFigure(figure: string, rows: number): readonly string[] {
  const parts = figure.split(/ (?=errors)/)
  return parts.length <= rows ? parts : []
}

/** Fills `rows` lines with a node's figures, the most telling ones first. */
function fitFigures(node: NodeData, width: number, rows: number): readonly string[] {
  const rate = formatRate(node)
  const summary = summarizeNode(node)
  const queue = 'queue' in node && !node.messages && node.queue > node.workers && `queue ${formatNumber(node.queue)}`
  const others = node.kind === 'clients' ? [rate, formatErrors(node)] : [queue, formatMeanTime(node), rate]
  const lines: string[] = []
  for (const figure of new Set([summary !== rate && summary, ...others])) {
    if (!figure) continue
    const text = textWidth(figure) <= width ? figure : figure.replace(' errors', ' err')
    const joined = `${lines.at(-1)} · ${text}`
    if (lines.length > 0 && textWidth(joined) <= width) lines[lines.length - 1] = joined
    else if (lines.length < rows && textWidth(text) <= width + OVERHANG) lines.push(text)
    else if (lines.length === 0) return splitFigure(figure, rows).map((part) => truncate(part, width + OVERHANG))
  }
  return lines
}

function fitStatus(node: NodeData, width: number, rows: number, shorten: (title: string) => string): Status {
  const role = describeRole(node)
  if (rows <= 0) return { lines: [] }
  const figures = fitFigures(node, width, rows)
  const after = (...lines: readonly string[]): readonly string[] => [...lines, ...figures].slice(0, rows)
  if (node.kind === 'clients' || !role) return { lines: figures }
  const isCause = node.role.kind === 'cause'
  const whole = wrap(role, width, isCause ? rows : Math.max(1, rows - 1))
  if (whole.join(' ') === role) return { lines: after(...whole) }
  if (isCause) return { lines: after('Cause') }
  const awaited = role.startsWith(WAITING) && shorten(role.slice(WAITING.length))
  return awaited && textWidth(awaited) <= width - 12 ? { lines: after(awaited), isWaiting: true } : { lines: figures }
}

/** A node from a distance: its name, and then as much of its status and its workers as there is room for. */
export function NodeSummary({ node, size: { width, height } }: { readonly node: NodeData; readonly size: Size }) {
  const { hasFigures, shortTitles } = useLiveGraph()
  const rows = Math.min(5, Math.floor(height / ROW_HEIGHT))
  if (rows === 0 || width < MIN_WIDTH) return <g className="graph-summary" />
  const isTight = width < TIGHT.below
  const shorten = (title: string): string => shortTitles.get(title) ?? title
  // The clients' name is too short to break, and may touch their outline.
  const title =
    node.kind === 'clients'
      ? [node.title]
      : fitTitle(node.title, shorten(node.title), (width - 3) / (isTight ? TIGHT.scale : 1), Math.min(3, rows))
  const hasBar =
    hasFigures && 'workers' in node && !node.messages && height >= (title.length + 1) * ROW_HEIGHT + BAR_ROOM + 6
  const room = height - (hasBar ? BAR_ROOM : 0)
  const spare = hasFigures ? Math.min(3, Math.floor((room - (hasBar ? 4 : 1)) / ROW_HEIGHT) - title.length) : 0
  const { lines, isWaiting } = fitStatus(node, width - (node.kind === 'clients' ? 10 : 6), spare, shorten)
  const count = title.length + lines.length
  const pitch = Math.min(ROW_HEIGHT + 3, (room - (count > 2 ? 4 : 0)) / count)
  const rowAt = (row: number): number => room / 2 + (row - (count - 1) / 2) * pitch
  return (
    <g className="graph-summary" data-tight={isTight || undefined}>
      {[...title, ...lines].map((line, row) => (
        <text
          // biome-ignore lint/suspicious/noArrayIndexKey: a line keeps its element while its text changes
          key={row}
          className={row < title.length ? 'graph-title' : 'graph-status'}
          x={width / 2 + (isWaiting && row === title.length ? 6 : 0)}
          y={rowAt(row)}
        >
          {line}
        </text>
      ))}
      {isWaiting && (
        <Hourglass
          className="graph-icon"
          x={(width - textWidth(lines[0]!)) / 2 - 6}
          y={rowAt(title.length) - 5}
          size={10}
          strokeWidth={2.5}
          aria-hidden
        />
      )}
      {hasBar && (
        <Bar
          y={height - BAR_ROOM}
          left={10}
          right={width - 10}
          height={4}
          scale={workerScale(node)}
          parts={{ working: node.working, blocked: node.blocked }}
        />
      )}
    </g>
  )
}
