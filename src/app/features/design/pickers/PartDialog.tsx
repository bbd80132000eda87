import type { DesignArrow, FlowchartNode, RuleText } from '../../../../contract/design-parts.ts'
import type { EditContext } from './EditDialog.tsx'
import { EdgeDialog, NodeDialog } from './FlowchartDialogs.tsx'
import { RuleDialog, StateDialog, TransitionDialog } from './StateDialogs.tsx'

/** What a dialog edits. Without `arrow`, `rule` or `node`, it adds one. */
export type EditTarget =
  | { readonly kind: 'arrow'; readonly node: string; readonly arrow?: DesignArrow }
  | { readonly kind: 'rule'; readonly node: string; readonly rule?: RuleText }
  | { readonly kind: 'node'; readonly node?: string; readonly shape?: FlowchartNode['kind'] }

/** The dialog for one element of a state diagram or flowchart. */
export function PartDialog({ target, parts, ...context }: EditContext & { readonly target: EditTarget }) {
  if (target.kind === 'arrow') {
    const ends = { arrow: target.arrow, source: target.node }
    return parts.kind === 'states' ? (
      <TransitionDialog {...context} {...ends} parts={parts} />
    ) : (
      <EdgeDialog {...context} {...ends} parts={parts} />
    )
  }
  if (parts.kind === 'flowchart') {
    const node = parts.nodes.find(({ name }) => name === target.node)
    const shape = target.kind === 'node' ? target.shape : undefined
    return <NodeDialog {...context} parts={parts} node={node} kind={node?.kind ?? shape ?? 'step'} />
  }
  const state = parts.nodes.find(({ name }) => name === target.node)
  if (target.kind === 'rule' && state) return <RuleDialog {...context} parts={parts} state={state} old={target.rule} />
  return <StateDialog {...context} parts={parts} state={state} />
}
