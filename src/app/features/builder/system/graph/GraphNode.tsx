import { Handle, type NodeProps, Position } from '@xyflow/react'
import { CARD } from './geometry.ts'
import { useLiveGraph } from './live-graph.ts'
import { NodeCard } from './NodeCard.tsx'
import { NodeFrame } from './NodeFrame.tsx'
import { NodeSummary } from './NodeSummary.tsx'
import { Selectable } from './Selectable.tsx'
import { describeNode, flowTone, type NodeData, serviceTone } from './status.ts'

/** The least size at which a card's rows fit. */
const MIN_CARD = { width: CARD.width - 16, height: CARD.height - 4 }

function nameOf({ kind, title }: NodeData): string {
  if (kind === 'clients') return title
  return `${kind === 'queue' ? 'Queue' : 'Service'} ${title}`
}

/** A service, a queue or the clients: a card where there is room for one, and otherwise a summary. */
export function GraphNode({ id, isConnectable }: NodeProps) {
  const { hasFigures, layout, nodes, resolution, shortTitles } = useLiveGraph()
  const node = nodes.get(id)
  const box = layout.nodes.get(id)
  // React Flow's store follows a new layout one render later.
  if (!node || !box) return null
  const size = { width: box.width * resolution, height: box.height * resolution }
  const isService = 'queue' in node
  const isCard = isService && hasFigures && size.width >= MIN_CARD.width && size.height >= MIN_CARD.height
  const isDown = layout.direction === 'down'
  return (
    <>
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: the group inside names it */}
      <svg className="graph-picture" {...box} viewBox={`0 0 ${size.width} ${size.height}`} overflow="visible">
        <Selectable
          part={node}
          name={nameOf(node)}
          status={describeNode(node)}
          tone={isService ? serviceTone(node) : flowTone(node)}
        >
          <NodeFrame node={node} size={size} />
          {isCard ? (
            <NodeCard service={node} size={size} shortTitle={shortTitles.get(node.title) ?? node.title} />
          ) : (
            <NodeSummary node={node} size={size} />
          )}
        </Selectable>
      </svg>
      <Handle
        type="source"
        position={isDown ? Position.Bottom : Position.Right}
        isConnectable={isConnectable}
        title="Drag to another node to connect the two"
        data-picture="out"
        style={{ '--scale': 1 / resolution } as React.CSSProperties}
      />
      <Handle type="target" position={isDown ? Position.Top : Position.Left} isConnectable={false} />
    </>
  )
}
