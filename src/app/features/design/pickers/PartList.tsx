import { ArrowRight, Pencil, Plus } from 'lucide-react'
import type { DesignArrow, FlowchartNode, StateNode } from '../../../../contract/design-parts.ts'
import { labelLines } from '../../../../machine/mermaid-text.ts'
import type { EditContext } from './EditDialog.tsx'
import { Options } from './fields.tsx'
import { nameNode } from './node-names.ts'
import type { EditTarget } from './PartDialog.tsx'
import { formatRule, splitActions } from './rule-draft.ts'
import { findFallback, isFallback, setDecision } from './state-edits.ts'
import './pickers.css'

interface Props extends Omit<EditContext, 'onClose'> {
  readonly onEdit: (target: EditTarget) => void
}

interface ButtonProps {
  /** Read by screen readers before the visible text. */
  readonly action: string
  readonly onClick: () => void
  readonly children: React.ReactNode
}

const ChangeButton = ({ action, onClick, children }: ButtonProps) => (
  <button type="button" className="design-change" onClick={onClick}>
    <span className="unseen">{action} </span>
    <span>{children}</span>
    <Pencil size={13} aria-hidden />
  </button>
)

const AddButton = ({ action, onClick, children }: ButtonProps) => (
  <button type="button" className="button small plain" aria-label={action} onClick={onClick}>
    <Plus size={13} aria-hidden />
    {children}
  </button>
)

const isState = (node: StateNode | FlowchartNode): node is StateNode => 'rules' in node

/** A question has two branches, and a step that decides needs no successor. */
const countExits = ({ decides, kind }: FlowchartNode): number => (kind === 'question' ? 2 : decides === '' ? 1 : 0)

/** Lists each state or node with its decision, rules and outgoing arrows, all of which can be changed. */
export function PartList(props: Props) {
  const { parts, onEdit } = props
  return (
    <ul className="design-parts" aria-label={parts.kind === 'states' ? 'States' : 'Nodes'}>
      {parts.nodes.map((node) => {
        const title = nameNode(parts, node.name)
        const leaving = parts.arrows.filter(({ from }) => from === node.name)
        return (
          <li key={node.name}>
            <div className="design-part-head">
              <ChangeButton action="Change" onClick={() => onEdit({ kind: 'node', node: node.name })}>
                <b>{title}</b>{' '}
                {isState(node) ? node.isInitial && <small>initial</small> : <NodeSummary {...props} node={node} />}
              </ChangeButton>
              {(node.kind === 'state' || node.kind === 'composite') && (
                <AddButton action={`Add rule to ${title}`} onClick={() => onEdit({ kind: 'rule', node: node.name })}>
                  Rule
                </AddButton>
              )}
              {(isState(node) || leaving.length < countExits(node)) && (
                <AddButton
                  action={`Add arrow from ${title}`}
                  onClick={() => onEdit({ kind: 'arrow', node: node.name })}
                >
                  Arrow
                </AddButton>
              )}
            </div>
            {isState(node) && node.kind !== 'choice' && <Decisions {...props} state={node} />}
            {leaving.map((arrow) => (
              <ArrowRow key={`${arrow.line} ${arrow.to} ${arrow.label}`} {...props} arrow={arrow} />
            ))}
          </li>
        )
      })}
    </ul>
  )
}

function NodeSummary({ node: { decides, isInitial, label, name }, parts }: Props & { readonly node: FlowchartNode }) {
  const [first, ...rest] = labelLines(label)
  const isLoose = !isInitial && !parts.arrows.some(({ to }) => to === name)
  const details = rest.filter((line) => line !== decides)
  return (
    <>
      {details.length > 0 && <code>{details.join(', ')} </code>}
      {decides !== '' && decides !== first && <small>decides {decides}</small>}
      {isInitial && <small>start</small>}
      {isLoose && <small data-tone="caution">no arrow leads here</small>}
    </>
  )
}

/** A state's rules, and the decision that it makes when none of them does. */
function Decisions({ designSlot, onChange, onEdit, state, text }: Props & { readonly state: StateNode }) {
  const { question, words } = designSlot
  const rules = state.rules.filter(
    (rule) => !isFallback(rule, designSlot) || splitActions(rule.actions, words).updates !== '',
  )
  const fallback = findFallback(state, designSlot)
  const options = words.filter(({ kind }) => kind === 'answer').map((word) => [word.text, word.text] as const)
  const lead = state.decides.includes(' or ') ? 'Otherwise decides' : 'Decides'
  return (
    <>
      {rules.map((rule) => (
        <ChangeButton
          key={`${rule.line} ${formatRule(rule)}`}
          action={`Change the rule of ${state.label}:`}
          onClick={() => onEdit({ kind: 'rule', node: state.name, rule })}
        >
          <code>{formatRule(rule)}</code>
        </ChangeButton>
      ))}
      {state.isDecidedByArrow ? (
        <p className="design-decision">
          Decides <b>{state.decides}</b> through its arrow on <code>{question}</code>
        </p>
      ) : (
        <label className="design-decision">
          <span className="unseen">{state.label}: </span>
          {lead}
          <select
            value={fallback}
            onChange={(event) => onChange(setDecision(text, designSlot, state, event.target.value))}
          >
            <Options value={fallback} options={options} />
          </select>
        </label>
      )}
    </>
  )
}

function ArrowRow({ arrow, designSlot, onEdit, parts, text }: Props & { readonly arrow: DesignArrow }) {
  const { from, label, line, rule, to } = arrow
  const remarks =
    parts.kind === 'states' && !rule ? designSlot.review(text).diagnostics.filter((item) => item.line === line) : []
  const written = rule
    ? formatRule(rule)
    : (remarks.find(({ runsAs }) => runsAs)?.runsAs ?? labelLines(label).join(' '))
  return (
    <ChangeButton
      action={`Change the arrow from ${nameNode(parts, from)}:`}
      onClick={() => onEdit({ kind: 'arrow', node: from, arrow })}
    >
      {parts.kind === 'flowchart' && written !== '' && <code>{written} </code>}
      <ArrowRight size={13} aria-hidden />
      <span className="unseen">to</span> {nameNode(parts, to)} {parts.kind === 'states' && <code>{written}</code>}
      {remarks.some(({ severity }) => severity !== 'note') && <small data-tone="caution">ignored</small>}
    </ChangeButton>
  )
}
