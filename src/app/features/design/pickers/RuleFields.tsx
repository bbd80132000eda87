import { Fragment, useState } from 'react'
import type { Unit } from '../../../../base/units.ts'
import type { DesignParts, RuleText } from '../../../../contract/design-parts.ts'
import type { DesignSlot, DesignTerm } from '../../../../contract/design-slot.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { Choice, ChoiceOrEntry, type Option } from './fields.tsx'
import { type ActionDraft, type GuardTerm, joinActions, joinGuard, splitActions, splitGuard } from './rule-draft.ts'

/** A lab's terms, with the design's own variables as further readings. */
export const listTerms = ({ words }: DesignSlot<AnyLab>, parts: DesignParts | undefined): readonly DesignTerm[] => [
  ...(parts?.variables ?? []).map(
    ({ name, unit }): DesignTerm => ({ kind: 'reading', text: name, description: 'A variable of this design.', unit }),
  ),
  ...words,
]

const toOption = ({ description, kind, text }: DesignTerm): Option => [
  text,
  kind === 'update' ? `${description}: ${text}` : `${text}: ${description}`,
]

const optionsOf = (words: readonly DesignTerm[], kind: DesignTerm['kind']): readonly Option[] =>
  words.filter((word) => word.kind === kind).map(toOption)

const QUANTITIES = {
  ms: { option: 'a duration', label: 'Duration', example: '5 s' },
  share: { option: 'a percentage', label: 'Percentage', example: '50%' },
  count: { option: 'a number', label: 'Number', example: '3' },
} as const

const quantityOf = (unit: Unit | undefined) => QUANTITIES[unit === 'ms' || unit === 'share' ? unit : 'count']

interface FieldsProps<Value> {
  readonly words: readonly DesignTerm[]
  readonly value: Value
  readonly onChange: (value: Value) => void
}

/** Picks a number, or a slider or reading of the same kind of unit. */
function Quantity({
  words,
  unit,
  ...field
}: FieldsProps<string> & { readonly label: string; readonly unit: Unit | undefined }) {
  const typed = quantityOf(unit)
  const named = words.filter((word) => !word.isFlag && quantityOf(word.unit) === typed)
  return (
    <ChoiceOrEntry {...field} typed={typed} options={[...optionsOf(named, 'slider'), ...optionsOf(named, 'reading')]} />
  )
}

const COMPARISONS = Object.entries({
  '>=': 'at least',
  '>': 'more than',
  '<=': 'at most',
  '<': 'less than',
  '==': 'exactly',
})

/** Edits a guard as a list of comparisons that must all hold. */
export function GuardFields({ words, value, onChange }: FieldsProps<string>) {
  // The terms are kept apart, because a half-typed guard cannot be split again.
  const [terms, setTerms] = useState(() => splitGuard(value))
  const set = (index: number, ...term: readonly GuardTerm[]): void => {
    const next = terms.toSpliced(index, 1, ...term)
    setTerms(next)
    onChange(joinGuard(next))
  }
  const choose = (index: number, name: string): void => {
    const { isFlag, unit } = words.find(({ text }) => text === name) ?? { isFlag: true }
    if (name === '') set(index)
    else set(index, { value: name, comparison: isFlag ? '' : '>=', bound: quantityOf(unit).example })
  }
  return [...terms, undefined].map((term, index) => (
    <Fragment key={String(index)}>
      <Choice
        label={index === 0 ? 'If' : 'And if'}
        value={term?.value ?? ''}
        onChange={(name) => choose(index, name)}
        options={[['', index === 0 ? 'no condition' : 'no further condition'], ...optionsOf(words, 'reading')]}
      />
      {term?.comparison && (
        <>
          <Choice
            label="Is"
            value={term.comparison}
            onChange={(comparison) => set(index, { ...term, comparison })}
            options={COMPARISONS}
          />
          <Quantity
            key={term.value}
            label="Threshold"
            words={words.filter(({ text }) => text !== term.value)}
            unit={
              words.find(({ text }) => text === term.value)?.unit ?? (/\d ?m?s$/.test(term.bound) ? 'ms' : undefined)
            }
            value={term.bound}
            onChange={(bound) => set(index, { ...term, bound })}
          />
        </>
      )}
    </Fragment>
  ))
}

/** Edits a decision and its amount. `none` labels the option of making no decision, if there is one. */
export function DecisionFields({ words, value, onChange, none }: FieldsProps<string> & { readonly none?: string }) {
  const counted = words.find(({ hasAmount, text }) => hasAmount && `${value} `.startsWith(`${text} `))
  const options = [...(none === undefined ? [] : [['', none] as const]), ...optionsOf(words, 'answer')]
  return (
    <>
      <Choice label="Decision" value={counted?.text ?? value} onChange={onChange} options={options} />
      {counted && (
        <ChoiceOrEntry
          key={counted.text}
          label="Amount"
          value={value.slice(counted.text.length + 1)}
          onChange={(amount) => onChange(amount === '' ? counted.text : `${counted.text} ${amount}`)}
          typed={quantityOf(counted.unit)}
          options={[
            ['', 'the default'],
            ...optionsOf(
              words.filter(({ unit }) => quantityOf(unit) === quantityOf(counted.unit)),
              'slider',
            ),
          ]}
        />
      )}
    </>
  )
}

/** Edits assignments, and a decision if `none` labels the option of making none. */
export function ActionFields({
  words,
  value,
  onChange,
  none,
}: FieldsProps<ActionDraft> & { readonly none: string | undefined }) {
  return (
    <>
      <ChoiceOrEntry
        label="Update"
        value={value.updates}
        onChange={(updates) => onChange({ ...value, updates })}
        typed={{ option: 'a variable of your own', label: 'Assignment', example: 'count += 1' }}
        options={[['', 'no variable'], ...optionsOf(words, 'update')]}
      />
      {none !== undefined && (
        <DecisionFields
          words={words}
          none={none}
          value={value.decision}
          onChange={(decision) => onChange({ ...value, decision })}
        />
      )}
    </>
  )
}

/** The event of a rule whose trigger has not been chosen yet. */
export const UNCHOSEN = '?'

const TIMEOUT: Option = ['after', 'after: A time has passed since this state was entered.']
const OF_ARROWS: readonly Option[] = [TIMEOUT, ['', 'no event: As soon as the condition holds.']]
const OF_STATES: readonly Option[] = [
  TIMEOUT,
  ['entry', 'entry: This state is entered.'],
  ['exit', 'exit: This state is left.'],
]

interface RuleFieldsProps extends FieldsProps<RuleText> {
  /** The event for which a decision is made. */
  readonly question: string
  readonly isArrow: boolean
}

/** Edits the trigger, guard and actions of a transition or of a rule inside a state. */
export function RuleFields({ words, value, onChange, question, isArrow }: RuleFieldsProps) {
  const [actions, setActions] = useState(() => splitActions(value.actions, words))
  const isTimeout = /^after\b/.test(value.event)
  const canDecide = (event: string): boolean => [question, '', 'entry', 'exit'].includes(event)
  const change = (event: string, draft: ActionDraft): void => {
    setActions(draft)
    onChange({ ...value, event, actions: joinActions(canDecide(event) ? draft : { ...draft, decision: '' }) })
  }
  const unchosen = value.event === UNCHOSEN ? [[UNCHOSEN, 'Choose a trigger'] as const] : []
  const asksDecision = canDecide(value.event) && (value.event !== '' || actions.decision !== '')
  return (
    <>
      <Choice
        label="When"
        value={isTimeout ? 'after' : value.event}
        onChange={(event) => change(event === 'after' ? `after ${QUANTITIES.ms.example}` : event, actions)}
        options={[...unchosen, ...optionsOf(words, 'event'), ...(isArrow ? OF_ARROWS : OF_STATES)]}
      />
      {isTimeout && (
        <Quantity
          label="Time"
          words={words}
          unit="ms"
          value={value.event.slice('after '.length)}
          onChange={(time) => change(`after ${time}`, actions)}
        />
      )}
      <GuardFields words={words} value={value.guard} onChange={(guard) => onChange({ ...value, guard })} />
      <ActionFields
        words={words}
        value={actions}
        onChange={(draft) => change(value.event, draft)}
        none={asksDecision ? 'none of its own' : undefined}
      />
    </>
  )
}
