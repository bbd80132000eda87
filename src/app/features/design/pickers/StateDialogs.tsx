import { useState } from 'react'
import type { DesignArrow, RuleText, StateNode, StateParts } from '../../../../contract/design-parts.ts'
import { type EditContext, EditDialog } from './EditDialog.tsx'
import { Choice, Entry } from './fields.tsx'
import { DecisionFields, listTerms, RuleFields, UNCHOSEN } from './RuleFields.tsx'
import {
  addState,
  findFallback,
  removeState,
  renameState,
  setDecision,
  setInitialState,
  setRule,
  setTransition,
  toStateName,
} from './state-edits.ts'

type Context = EditContext<StateParts>

/** Adds a state, or changes the name, decision and role of `state`. */
export function StateDialog({ state, ...context }: Context & { readonly state: StateNode | undefined }) {
  const { designSlot, parts, text } = context
  const [typed, setTyped] = useState(state?.name ?? '')
  const [decision, setChosen] = useState(findFallback(state ?? { rules: [] }, designSlot))
  const [isInitial, setInitial] = useState(state?.isInitial ?? false)
  const name = typed === state?.name ? typed : toStateName(typed)
  const isTaken = parts.nodes.some((node) => node !== state && node.name === name)
  const decides = !state || (state.kind !== 'choice' && !state.isDecidedByArrow)
  const edit = (): string => {
    // The decision is written out, so that a new name does not change it.
    const decided = state && decides ? setDecision(text, designSlot, state, decision) : text
    const started = isInitial && !state?.isInitial ? setInitialState(decided, parts, state?.name ?? name) : decided
    return state ? renameState(started, state.name, name) : addState(started, designSlot, name, decision)
  }
  return (
    <EditDialog
      {...context}
      title={state ? `Change ${state.label}` : 'Add a state'}
      submit={state ? 'Apply' : 'Add'}
      edited={name === '' || isTaken ? undefined : edit()}
      problem={isTaken ? `There is already a state named ${name}.` : undefined}
      removed={state && !state.isInitial ? removeState(text, parts, state.name) : undefined}
    >
      <Entry label="Name" value={typed} onChange={setTyped} />
      {decides && <DecisionFields words={designSlot.words} value={decision} onChange={setChosen} />}
      <label className="design-check">
        <input
          type="checkbox"
          checked={isInitial}
          disabled={state?.isInitial}
          onChange={(event) => setInitial(event.target.checked)}
        />
        Initial state
      </label>
    </EditDialog>
  )
}

const BLANK_RULE: RuleText = { event: UNCHOSEN, guard: '', actions: [] }

/** Adds a transition that leaves `source`, or changes `arrow`. */
export function TransitionDialog({
  arrow,
  source,
  ...context
}: Context & { readonly arrow: DesignArrow | undefined; readonly source: string }) {
  const { designSlot, parts, text } = context
  const [from, setFrom] = useState(source)
  const [to, setTo] = useState(arrow?.to ?? parts.nodes.find(({ name }) => name !== source)?.name ?? source)
  const [rule, setChosen] = useState(arrow?.rule ?? BLANK_RULE)
  const states = parts.nodes.map(({ label, name }) => [name, label] as const)
  return (
    <EditDialog
      {...context}
      title={arrow ? 'Change an arrow' : 'Add an arrow'}
      submit={arrow ? 'Apply' : 'Add'}
      edited={rule.event === UNCHOSEN ? undefined : setTransition(text, parts, arrow, { from, to, rule })}
      removed={arrow && setTransition(text, parts, arrow, undefined)}
    >
      <Choice label="From" value={from} onChange={setFrom} options={states} />
      <Choice label="To" value={to} onChange={setTo} options={states} />
      <RuleFields
        words={listTerms(designSlot, parts)}
        question={designSlot.question}
        isArrow
        value={rule}
        onChange={setChosen}
      />
    </EditDialog>
  )
}

/** Adds a rule that runs inside `state`, or changes `old`. */
export function RuleDialog({
  state,
  old,
  ...context
}: Context & { readonly state: StateNode; readonly old: RuleText | undefined }) {
  const { designSlot, parts, text } = context
  const [rule, setChosen] = useState(old ?? { ...BLANK_RULE, event: designSlot.question })
  return (
    <EditDialog
      {...context}
      title={`${old ? 'Change a rule of' : 'Add a rule to'} ${state.label}`}
      submit={old ? 'Apply' : 'Add'}
      edited={rule.actions.length === 0 ? undefined : setRule(text, designSlot, state, old, rule)}
      removed={old && setRule(text, designSlot, state, old, undefined)}
    >
      <p>A rule makes a decision or updates a variable without leaving the state.</p>
      <RuleFields
        words={listTerms(designSlot, parts)}
        question={designSlot.question}
        isArrow={false}
        value={rule}
        onChange={setChosen}
      />
    </EditDialog>
  )
}
