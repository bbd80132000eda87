import { NodeToolbar, Position } from '@xyflow/react'
import { findKeyProblem } from '../../../../../../system/format/names.ts'
import { reportRejection } from '../../edit-report.ts'
import { tryGraphEdit } from './apply.ts'
import { NameField } from './NameField.tsx'
import { planRetitling } from './rename.ts'

/** Moves the field from above the node onto its title. */
const OFFSET = -34

interface NodeNameProps {
  readonly node: string
  readonly title: string
  /** Gets the node that should have the focus, unless the user has moved it elsewhere. */
  readonly onClose: (focused: string | undefined) => void
}

/** The field that renames a node on the canvas. A node has no room for an error, so that goes to the edit bar. */
export function NodeName({ node, title, onClose }: NodeNameProps) {
  const rename = (name: string): string | undefined => {
    const error = tryGraphEdit((spec) => planRetitling(spec, node, name))
    if (error !== undefined) reportRejection(error)
    return error
  }
  const hasLabel = title !== node
  return (
    <NodeToolbar nodeId={node} isVisible position={Position.Top} offset={OFFSET} className="node-name nopan">
      <NameField
        key={node}
        initial={title}
        onRename={rename}
        onClose={(byKey, name) => onClose(byKey ? (hasLabel || findKeyProblem(name) ? node : name) : undefined)}
      />
    </NodeToolbar>
  )
}
