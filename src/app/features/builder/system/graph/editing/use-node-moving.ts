import type { Node, ReactFlowProps } from '@xyflow/react'
import { useMemo, useState } from 'react'
import { specOfLab } from '../../../../../../contract/derive.ts'
import { isSystem } from '../../../../../../contract/system/lab.ts'
import { parseSystem } from '../../../../../../system/format/parse.ts'
import type { Positions } from '../../../../../../system/format/positions.ts'
import { useSession } from '../../../../../state/session/session.ts'
import { reportEdit, reportRejection } from '../../edit-report.ts'
import { savePositions } from '../../run-system.ts'
import { type Box, centreOf, type GraphLayout, type Point } from '../geometry.ts'
import { withNodeAt } from '../layout/index.ts'
import { DRAG_THRESHOLD } from './hit-test.ts'
import { placeNode, stepNode } from './move.ts'

const steps: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
}

interface NodeMoving {
  readonly options: ReactFlowProps
  /** The layout during a drag. */
  readonly moving: GraphLayout | undefined
  /** Returns whether the key has moved the node. */
  readonly onKeyDown: (event: React.KeyboardEvent, node: string) => boolean
  readonly onArrange: (() => void) | undefined
}

function save(change: string, outcome: string, positions: Positions, separate = true): void {
  const error = savePositions(change, positions, separate)
  if (error === undefined) reportEdit(outcome)
  else reportRejection(error)
}

/** Moves nodes by dragging and by the arrow keys, and saves their positions with the system. */
export function useNodeMoving(layout: GraphLayout, isEnabled: boolean): NodeMoving {
  const lab = useSession((state) => state.lab)
  const hasPositions = useMemo(() => isSystem(lab) && parseSystem(specOfLab(lab)).positions !== undefined, [lab])
  const [dragged, setDragged] = useState<{ readonly id: string; readonly box: Box }>()
  const moving = useMemo(() => dragged && withNodeAt(layout, dragged.id, dragged.box), [layout, dragged])
  const nameOf = (id: string): string => (id === layout.topology.nodes[0]!.id ? 'the clients' : id)
  const move = (id: string, positions: Positions, separate: boolean): void =>
    save(`moving ${nameOf(id)}`, `Moved ${nameOf(id)}.`, positions, separate)

  const boxOf = ({ id, position }: Node): Box => ({ ...layout.nodes.get(id)!, ...position })

  return {
    options: {
      onNodeDrag: (_, node) => setDragged({ id: node.id, box: boxOf(node) }),
      onNodeDragStop(_, node) {
        setDragged(undefined)
        move(node.id, placeNode(layout, node.id, centreOf(boxOf(node))), true)
      },
      nodeDragThreshold: DRAG_THRESHOLD / 2,
      autoPanOnNodeDrag: false,
    },
    moving,
    onKeyDown(event, node) {
      const step = steps[event.key]
      if (!step || !isEnabled) return false
      event.preventDefault()
      move(node, stepNode(layout, node, step), false)
      return true
    },
    onArrange:
      isEnabled && hasPositions
        ? () => save('arranging the graph', 'Arranged the graph automatically.', new Map())
        : undefined,
  }
}
