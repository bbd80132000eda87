import { Handle, type NodeProps, Position } from '@xyflow/react'
import { Hourglass } from 'lucide-react'
import type { Size } from '../../../diagram/fit.ts'
import { ConnectionSource } from './editing/ConnectionSource.tsx'
import { CARD, LINE_HEIGHT } from './geometry.ts'
import { useLiveGraph } from './live-graph.ts'
import { NodeCard } from './NodeCard.tsx'
import { NodeFrame } from './NodeFrame.tsx'
import { Selectable } from './Selectable.tsx'
import {
  describeNode,
  describeRole,
  flowTone,
  formatErrors,
  formatRate,
  type NodeData,
  serviceTone,
  summarizeNode,
} from './status.ts'
import { textWidth, truncate, wrap } from './text-width.ts'

function nameOf({ kind, title }: NodeData): string {
  if (kind === 'clients') return title
  return `${kind === 'queue' ? 'Queue' : 'Service'} ${title}`
}

/** A service, a queue or the clients: a card where there is room for one, and otherwise a name and a status. */
export function GraphNode({ id, isConnectable }: NodeProps) {
  const { layout, nodes, resolution, selection } = useLiveGraph()
  const node = nodes.get(id)
  const box = layout.nodes.get(id)
  // React Flow's store follows a new layout one render later.
  if (!node || !box) return null
  const size = { width: box.width * resolution, height: box.height * resolution }
  const isService = 'queue' in node
  const isDown = layout.direction === 'down'
  return (
    <>
      <ConnectionSource position={isDown ? Position.Bottom : Position.Right} isConnectable={isConnectable}>
        {/* biome-ignore lint/a11y/noSvgWithoutTitle: the group inside names it */}
        <svg className="graph-picture" {...box} viewBox={`0 0 ${size.width} ${size.height}`} overflow="visible">
          <Selectable
            part={node}
            name={nameOf(node)}
            status={describeNode(node)}
            tone={isService ? serviceTone(node) : flowTone(node)}
            selection={selection}
          >
            <NodeFrame node={node} size={size} />
            {isService && Math.round(size.height) >= CARD.height ? (
              <NodeCard service={node} width={size.width} />
            ) : (
              <Summary node={node} size={size} />
            )}
          </Selectable>
        </svg>
      </ConnectionSource>
      <Handle type="target" position={isDown ? Position.Top : Position.Left} isConnectable={false} />
    </>
  )
}

const WAITING = 'waiting for '

/** The status in at most `rows` lines. Where a victim's text does not fit, an hourglass stands for “waiting for”. */
function fitStatus(node: NodeData, width: number, rows: number): { lines: readonly string[]; isWaiting?: true } {
  const role = describeRole(node)
  if (node.kind === 'clients' && rows > 1) return { lines: [formatRate(node), formatErrors(node)] }
  if (node.kind === 'clients' || !role) return { lines: wrap(summarizeNode(node), width, rows) }
  if (rows > 1 || textWidth(role) <= width) return { lines: wrap(role, width, rows) }
  if (node.role.kind === 'cause') return { lines: ['Cause'] }
  if (role.startsWith(WAITING)) return { lines: [truncate(role.slice(WAITING.length), width - 10)], isWaiting: true }
  return { lines: [truncate(summarizeNode(node), width)] }
}

function Summary({ node, size: { width, height } }: { readonly node: NodeData; readonly size: Size }) {
  const rows = Math.min(3, Math.floor((height - 4) / LINE_HEIGHT) - 1)
  const { lines, isWaiting } = rows > 0 ? fitStatus(node, width - 6, rows) : { lines: [], isWaiting: undefined }
  const top = (height - lines.length * LINE_HEIGHT) / 2
  return (
    <g className="graph-summary">
      <text className="graph-title" x={width / 2} y={top}>
        {truncate(node.title, width - 4)}
      </text>
      {lines.map((line, row) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line keeps its element while its text changes
        <text key={row} className="graph-status" x={width / 2 + (isWaiting ? 6 : 0)} y={top + (row + 1) * LINE_HEIGHT}>
          {line}
        </text>
      ))}
      {isWaiting && (
        <Hourglass
          className="graph-icon"
          x={(width - textWidth(lines[0]!)) / 2 - 6}
          y={top + LINE_HEIGHT - 5}
          size={10}
          strokeWidth={2.5}
          aria-hidden
        />
      )}
    </g>
  )
}
