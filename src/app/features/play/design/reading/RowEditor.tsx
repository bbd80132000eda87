import { X } from 'lucide-react'
import { useState } from 'react'
import type { ReadingRow } from '../../../../../contract/design/design-reading.ts'
import { IconButton } from '../../../../ui/IconButton.tsx'
import {
  BLANK_SENTENCE,
  type EditedDesign,
  lacksNumber,
  readSentence,
  type Sentence,
  writeRule,
} from '../drawing/sentence.ts'
import { ClauseList, RuleWords } from '../drawing/Words.tsx'

interface Props {
  readonly design: EditedDesign
  readonly row: ReadingRow
  /** Writes the rules into the source, or returns why they cannot run. */
  readonly onAnswer: (rules: readonly string[]) => string | undefined
  readonly onClose: () => void
}

/** Returns no rule for a sentence that is still blank. */
function toRules({ kind }: ReadingRow, sentence: Sentence): readonly string[] {
  if (kind === 'step') return sentence.actions
  if (kind === 'condition') return sentence.conditions.length > 0 ? [sentence.conditions.join(' and ')] : []
  return sentence.trigger === undefined ? [] : [writeRule(sentence)]
}

function Lists({ kind, ...words }: Pick<ReadingRow, 'kind'> & Omit<React.ComponentProps<typeof RuleWords>, 'isArrow'>) {
  if (kind === 'step') return <ClauseList {...words} part="actions" lead="In this step," isRequired />
  if (kind === 'condition') return <ClauseList {...words} part="conditions" lead="Ask whether" isRequired />
  return <RuleWords {...words} isArrow={kind === 'transition'} />
}

const focusFirstList = (form: HTMLFormElement | null): void => form?.querySelector('select')?.focus()

/** The editor's lists for one row. An arrow or a state can have several rules. */
export function RowEditor({ design, row, onAnswer, onClose }: Props) {
  const blank: Sentence = {
    ...BLANK_SENTENCE,
    stated: row.quantities,
    trigger: { transition: undefined, state: design.slot.question, condition: '', step: '' }[row.kind],
  }
  const read = row.sentences.map((rule): Sentence => ({ ...readSentence(rule, design.slot), stated: row.quantities }))
  const [sentences, setSentences] = useState(read.length > 0 ? read : [blank])
  const [problem, setProblem] = useState<string>()
  const submit = (event: React.SyntheticEvent): void => {
    event.preventDefault()
    const rules = sentences.flatMap((sentence) => toRules(row, sentence))
    if (sentences.some((sentence) => lacksNumber(sentence, design.slot))) setProblem('Enter a number.')
    else if (rules.length === 0 || (row.kind === 'state' && sentences.some(({ actions }) => actions.length === 0)))
      setProblem('Choose what it means.')
    else setProblem(onAnswer(rules))
  }
  const onKeyDown = (event: React.KeyboardEvent): void => {
    // The page's shortcuts do not apply here.
    event.stopPropagation()
    if (event.key === 'Escape') onClose()
  }
  return (
    <form
      ref={focusFirstList}
      className="design-lists"
      aria-label={`Meaning of ${row.words || row.ends}`}
      onSubmit={submit}
      onKeyDown={onKeyDown}
    >
      {sentences.map((sentence, index) => (
        <div key={String(index)} className="design-rule-row">
          <div className="design-sentence">
            <Lists
              kind={row.kind}
              design={design}
              sentence={sentence}
              onChange={(next) => setSentences(sentences.with(index, next))}
            />
          </div>
          {sentences.length > 1 && (
            <IconButton label="Delete rule" icon={X} onClick={() => setSentences(sentences.toSpliced(index, 1))} />
          )}
        </div>
      ))}
      <p role="status">{problem}</p>
      <div className="design-buttons">
        <button type="button" className="button small" onClick={() => setProblem(onAnswer([]))}>
          Not part of the mechanism
        </button>
        {row.kind === 'transition' && (
          <button type="button" className="button small plain" onClick={() => setSentences([...sentences, blank])}>
            Add rule
          </button>
        )}
        <button type="button" className="button small plain design-cancel" onClick={onClose}>
          Cancel
        </button>
        <button type="submit" className="button small primary">
          Done
        </button>
      </div>
    </form>
  )
}
