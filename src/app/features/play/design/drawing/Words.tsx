import { ChevronDown, Plus } from 'lucide-react'
import { Fragment } from 'react'
import {
  type Clause,
  listComparisons,
  type Phrases,
  readClause,
  splitQuantity,
  writeClause,
} from '../../../../../contract/design/design-wording.ts'
import {
  AS_SOON_AS,
  type Choice,
  chooseClause,
  chooseTrigger,
  type EditedDesign,
  listActions,
  listConditions,
  listTriggers,
  phrasesOf,
  type Sentence,
} from './sentence.ts'

interface MenuProps {
  readonly name: string
  readonly value: string
  readonly choices: readonly Choice[]
  readonly onChange: (value: string) => void
  /** The words in the sentence, if they differ from the chosen entry's. */
  readonly words?: string | undefined
  /** What the menu shows while nothing is chosen. It is optional unless `isRequired` is set. */
  readonly blank?: string
  readonly isRequired?: boolean
}

/** Words of a sentence that open a menu. A select cannot wrap or fit its text, so an invisible one lies over them. */
export function WordMenu({ name, value, choices, onChange, words, blank, isRequired }: MenuProps) {
  const chosen = choices.find((choice) => choice.value === value)
  const isBlank = value === '' && blank !== undefined
  const groups = [...new Set(choices.map(({ group }) => group))]
  const list = (group: string | undefined) =>
    choices
      .filter((choice) => choice.group === group)
      .map((choice) => (
        <option key={choice.value} value={choice.value} disabled={choice.isDisabled}>
          {choice.label}
        </option>
      ))
  return (
    <span className="design-word" data-blank={isBlank ? (isRequired ? 'required' : 'optional') : undefined}>
      {isBlank && !isRequired && <Plus size={12} aria-hidden />}
      <span aria-hidden>{isBlank ? blank : (words ?? chosen?.label ?? value)}</span>
      {(!isBlank || isRequired) && <ChevronDown size={12} aria-hidden />}
      <select aria-label={name} value={value} onChange={(event) => onChange(event.target.value)}>
        {!chosen && <option value={value}>{isBlank ? blank : (words ?? value)}</option>}
        {groups.map((group) =>
          group === undefined ? (
            list(group)
          ) : (
            <optgroup key={group} label={group}>
              {list(group)}
            </optgroup>
          ),
        )}
      </select>
    </span>
  )
}

const toChoices = (phrases: Phrases): readonly Choice[] =>
  Object.entries(phrases).map(([value, label]) => ({ value, label }))

const TIME_UNITS: Phrases = { ms: 'ms', s: 's', min: 'min' }

/** A clause's comparison and number. An amount that the source gives by name can be replaced with a number. */
function Amount({ clause, onChange }: { readonly clause: Clause; readonly onChange: (source: string) => void }) {
  const { comparison, amount = '' } = clause
  const set = (change: Partial<Clause>): void => onChange(writeClause({ ...clause, ...change }))
  const quantity = splitQuantity(amount)
  const { number = '', unit = '' } = quantity ?? {}
  const isTime = unit !== '' && unit !== '%'
  const initial = /\{(.*)\}/.exec(clause.key)?.[1] ?? ''
  return (
    <>
      {comparison !== '' && (
        <WordMenu
          name="Comparison"
          value={comparison}
          choices={toChoices(listComparisons(clause))}
          onChange={(next) => set({ comparison: next })}
        />
      )}{' '}
      <span className="design-amount">
        {quantity ? (
          <input
            aria-label="Number"
            inputMode="decimal"
            autoComplete="off"
            style={{ width: `calc(${Math.max(2, number.length)}ch + 14px)` }}
            value={number}
            onFocus={(event) => event.target.select()}
            onChange={({ target }) =>
              set({ amount: `${target.value.replace(',', '.').replace(/[^\d.]/g, '')}${isTime ? ' ' : ''}${unit}` })
            }
          />
        ) : (
          <WordMenu
            name="Amount"
            value={amount}
            choices={[{ value: initial, label: 'a number' }]}
            onChange={(next) => set({ amount: next })}
          />
        )}
        {isTime ? (
          <WordMenu
            name="Unit"
            value={unit}
            choices={toChoices(TIME_UNITS)}
            onChange={(next) => set({ amount: `${number} ${next}` })}
          />
        ) : (
          unit
        )}
      </span>
    </>
  )
}

interface ClauseProps extends Omit<MenuProps, 'value' | 'words'> {
  readonly source: string
  readonly phrases: Phrases
  /** What the values of the choices have before a phrase's key. */
  readonly prefix?: string
  /** Called with the source text after a change of its amount. */
  readonly onAmount: (source: string) => void
}

/** One clause of a sentence, with its amount in the place that its words give it. */
export function ClauseWords({ source, phrases, prefix = '', onAmount, ...menu }: ClauseProps) {
  const clause = readClause(source, phrases)
  const amount = clause?.amount !== undefined && <Amount clause={clause} onChange={onAmount} />
  const leads = clause?.before === ''
  const words = clause ? clause.before || clause.after : source
  return (
    <>
      {leads && amount} <WordMenu {...menu} value={source && prefix + (clause?.key ?? source)} words={words} />
      {!leads && amount && <> {amount}</>}
      {!leads && clause?.after && ` ${clause.after}`}
    </>
  )
}

interface SentenceProps {
  readonly design: EditedDesign
  readonly sentence: Sentence
  readonly onChange: (sentence: Sentence) => void
}

interface ListProps extends SentenceProps {
  readonly part: 'conditions' | 'actions'
  /** The words before the first clause that is shown. */
  readonly lead: string
  /** The number of clauses to leave out at the start. */
  readonly skip?: number
  readonly isRequired?: boolean
  /** If set, no second clause is offered. */
  readonly isBrief?: boolean
}

/** A sentence's conditions or actions, followed by a menu that adds one. */
export function ClauseList({
  design,
  sentence,
  onChange,
  part,
  lead,
  skip = 0,
  isRequired = false,
  isBrief,
}: ListProps) {
  const clauses = sentence[part]
  const noun = part === 'conditions' ? 'condition' : 'action'
  const set = (next: readonly string[]): void => onChange({ ...sentence, [part]: next })
  return [...clauses, ''].slice(skip).map((source, place) => {
    const index = place + skip
    const choices = part === 'conditions' ? listConditions(design) : listActions(design, sentence, index)
    const isNeeded = isRequired && index === 0
    if (source === '' && (choices.length === 0 || (isBrief && index > 0))) return null
    return (
      <Fragment key={String(index)}>
        {source === '' && !isNeeded ? '' : place === 0 ? lead : ' and'}{' '}
        <ClauseWords
          name={`${noun.charAt(0).toUpperCase()}${noun.slice(1)} ${place + 1}`}
          blank={isNeeded ? 'choose…' : noun}
          isRequired={isNeeded}
          source={source}
          phrases={phrasesOf(design.slot)[part]}
          choices={source === '' ? choices : [{ value: '', label: `Remove this ${noun}` }, ...choices]}
          onChange={(value) => set(chooseClause(clauses, index, value, sentence.stated))}
          onAmount={(next) => set(clauses.with(index, next))}
        />
      </Fragment>
    )
  })
}

/** A rule as a sentence: "When a call fails, if at least 3 failed in a row". One inside a state needs an action. */
export function RuleWords({ isArrow, ...props }: SentenceProps & { readonly isArrow: boolean }) {
  const { design, sentence, onChange } = props
  const { trigger, conditions } = sentence
  const isEventless = trigger === ''
  const phrases = phrasesOf(design.slot)
  return (
    <>
      When{' '}
      <ClauseWords
        name="When"
        blank="choose…"
        isRequired
        source={(isEventless ? conditions[0] : trigger) ?? ''}
        phrases={isEventless ? phrases.conditions : phrases.triggers}
        prefix={isEventless ? AS_SOON_AS : ''}
        choices={listTriggers(design, isArrow)}
        onChange={(value) => onChange(chooseTrigger(sentence, value, design.slot))}
        onAmount={(next) =>
          onChange(isEventless ? { ...sentence, conditions: conditions.with(0, next) } : { ...sentence, trigger: next })
        }
      />
      {trigger !== undefined && (
        <>
          <ClauseList
            {...props}
            isBrief={!isArrow}
            part="conditions"
            lead={isEventless ? ' and' : ', if'}
            skip={Number(isEventless)}
          />
          <ClauseList {...props} isBrief={!isArrow} part="actions" lead=", then" isRequired={!isArrow} />
        </>
      )}
    </>
  )
}
