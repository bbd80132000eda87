import { useState } from 'react'
import type { DesignArrow, FlowchartNode, FlowchartParts } from '../../../../contract/design-parts.ts'
import { declaredVersionOf } from '../../../../contract/design-slot.ts'
import { type EditContext, EditDialog } from './EditDialog.tsx'
import { Choice, ChoiceOrEntry, Entry, type Option } from './fields.tsx'
import { addNode, relabelNode, removeNode, setEdge } from './flowchart-edits.ts'
import { nameNode } from './node-names.ts'
import { ActionFields, GuardFields, listTerms } from './RuleFields.tsx'
import { splitActions } from './rule-draft.ts'

type Context = EditContext<FlowchartParts>

/** A flowchart starts at the source of its first edge, so an edit must not make another node that source. */
function keepsStart({ designSlot, parts }: Context, edited: string): boolean {
  const [first] = designSlot.review(edited).parts?.arrows ?? []
  return first === undefined || first.from === parts.arrows[0]?.from
}

const ifStartIsKept = (context: Context, edited: string): string | undefined =>
  keepsStart(context, edited) ? edited : undefined

/** Adds a step or a question, or changes `node`. */
export function NodeDialog({
  node,
  kind,
  ...context
}: Context & { readonly node: FlowchartNode | undefined; readonly kind: FlowchartNode['kind'] }) {
  const { designSlot, parts, text } = context
  const words = listTerms(designSlot, parts)
  const written = node?.prose.join(' ') ?? ''
  const [guard, setGuard] = useState(written.replace(/\?$/, ''))
  const [prose, setProse] = useState(written)
  const [actions, setActions] = useState(splitActions(node?.actions ?? [], words))
  const [position, setPosition] = useState('')
  // Without the version marker, a node knows a decision only by its earlier name.
  const alias =
    declaredVersionOf(text) === 2
      ? undefined
      : words.find((word) => word.kind === 'answer' && word.text === actions.decision)?.alias
  const lines =
    kind === 'question' ? [guard && `${guard}?`] : [prose.trim(), actions.updates.trim(), alias ?? actions.decision]
  const label = lines.filter((line) => line !== '').join('<br/>')
  const edit = (): string =>
    node
      ? relabelNode(text, parts, node, label)
      : addNode(text, parts, { kind, label }, position === '' ? undefined : parts.arrows[Number(position)])
  const positions = parts.arrows.map(({ from, to }, index): Option => {
    const before = `“${nameNode(parts, from)}”`
    const after = `“${nameNode(parts, to)}”`
    return [
      String(index),
      kind === 'question' ? `after ${before}, with Yes leading to ${after}` : `between ${before} and ${after}`,
    ]
  })
  return (
    <EditDialog
      {...context}
      title={`${node ? 'Change' : 'Add'} a ${kind}`}
      submit={node ? 'Apply' : 'Add'}
      edited={label === '' ? undefined : edit()}
      removed={node && ifStartIsKept(context, removeNode(text, parts, node))}
    >
      {kind === 'question' ? (
        <GuardFields words={words} value={guard} onChange={setGuard} />
      ) : (
        <>
          <ActionFields words={words} value={actions} onChange={setActions} none="none" />
          <Entry label="Description" value={prose} onChange={setProse} />
        </>
      )}
      {!node && (
        <Choice
          label="Position"
          value={position}
          onChange={setPosition}
          options={[['', 'not connected yet'], ...positions]}
        />
      )}
    </EditDialog>
  )
}

const BRANCHES: readonly Option[] = [
  ['Yes', 'Yes: the question’s condition holds'],
  ['No', 'No: it does not hold'],
]

/** Returns the branch that a question lacks, or no label for an edge that leaves a step. */
function suggestBranch({ arrows, nodes }: FlowchartParts, from: string): string {
  if (nodes.find(({ name }) => name === from)?.kind !== 'question') return ''
  return arrows.some((arrow) => arrow.from === from && arrow.label === 'Yes') ? 'No' : 'Yes'
}

/** Adds an edge that leaves `source`, or changes `arrow`. */
export function EdgeDialog({
  arrow,
  source,
  ...context
}: Context & { readonly arrow: DesignArrow | undefined; readonly source: string }) {
  const { parts, text } = context
  const [from, setFrom] = useState(source)
  const [to, setTo] = useState(arrow?.to ?? '')
  const [label, setLabel] = useState(arrow?.label ?? suggestBranch(parts, source))
  const nodes = parts.nodes.map(({ name }): Option => [name, nameNode(parts, name)])
  const edited = to === '' ? undefined : setEdge(text, parts, arrow, { from, to, label: label.trim() })
  const isRepeat = parts.arrows.some((other) => other !== arrow && other.from === from && other.label === label)
  const movesStart = edited !== undefined && !keepsStart(context, edited)
  const repeat = `This node already has ${label === '' ? 'an arrow' : `a “${label}” arrow`}. Change that one instead.`
  return (
    <EditDialog
      {...context}
      title={arrow ? 'Change an arrow' : 'Add an arrow'}
      submit={arrow ? 'Apply' : 'Add'}
      edited={edited}
      // A question may read a variable that only a node without arrows assigns so far.
      allowsWarnings
      problem={
        isRepeat
          ? repeat
          : movesStart
            ? 'The flowchart starts with this arrow, so only its target can change.'
            : undefined
      }
      removed={arrow && ifStartIsKept(context, setEdge(text, parts, arrow, undefined))}
    >
      <Choice
        label="From"
        value={from}
        onChange={(name) => {
          setFrom(name)
          setLabel(suggestBranch(parts, name))
        }}
        options={nodes}
      />
      <ChoiceOrEntry
        key={from}
        label="Branch"
        value={label}
        onChange={setLabel}
        typed={{ option: 'a condition of its own', label: 'Condition', example: '' }}
        options={suggestBranch(parts, from) === '' ? [['', 'always']] : BRANCHES}
      />
      <Choice label="To" value={to} onChange={setTo} options={to === '' ? [['', 'Choose a node'], ...nodes] : nodes} />
    </EditDialog>
  )
}
