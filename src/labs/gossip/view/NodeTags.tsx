import { Eye } from 'lucide-react'
import { Chip } from '../../../view/scene/Node.tsx'
import type { Point } from '../../../view/system/LaneMarkers.tsx'
import type { PropagationFrame } from './data/propagation.ts'

interface NodeTagsProps {
  readonly frame: PropagationFrame
  readonly at: (node: number) => Point
  /** How far below a node's centre its tag begins, in pixels. */
  readonly offset: number
  /** Set if the nodes have no names of their own. */
  readonly isUnnamed?: boolean
}

/** Marks the node whose membership list the diagram draws and, among unnamed nodes, the one that has crashed. */
export function NodeTags({ at, frame: { crashed, observer, showsObserver }, isUnnamed, offset }: NodeTagsProps) {
  const below = (node: number) => ({ left: at(node)[0], top: `min(${at(node)[1] + offset}px, 100% - 20px)` })
  return (
    <div aria-hidden>
      {showsObserver && (
        <span className="gossip-tag" style={below(observer)} data-object="observer" data-obstacle>
          <Chip icon={Eye}>{isUnnamed && `n${observer}`}</Chip>
        </span>
      )}
      {isUnnamed && crashed !== undefined && (
        <span className="gossip-tag" style={below(crashed)} data-object={`n${crashed} crashed`}>
          <Chip tone="failed">n{crashed} is down</Chip>
        </span>
      )}
    </div>
  )
}
