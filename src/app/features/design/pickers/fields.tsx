import { useId, useState } from 'react'

export type Option = readonly [value: string, label: string]

interface EntryProps {
  readonly label: string
  readonly value: string
  readonly onChange: (value: string) => void
}

interface ChoiceProps extends EntryProps {
  readonly options: readonly Option[]
}

/** The options of a select. A value that was written in the source and is not among them is added. */
export function Options({ value, options }: Pick<ChoiceProps, 'value' | 'options'>) {
  const all = options.some(([known]) => known === value) ? options : [[value, value] as const, ...options]
  return all.map(([known, label]) => (
    <option key={known} value={known}>
      {label}
    </option>
  ))
}

export function Choice({ label, value, onChange, options }: ChoiceProps) {
  const id = useId()
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        <Options value={value} options={options} />
      </select>
    </>
  )
}

export function Entry({ label, value, onChange }: EntryProps) {
  const id = useId()
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        autoComplete="off"
        spellCheck={false}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
    </>
  )
}

/** The option that switches to typing. No rule can contain a line break. */
const TYPED = '\n'

interface ChoiceOrEntryProps extends ChoiceProps {
  /** The option that switches to typing, the label of its input, and the text that the input starts with. */
  readonly typed: { readonly option: string; readonly label: string; readonly example: string }
}

/** A select of named values, with one option that opens a text input. */
export function ChoiceOrEntry({ typed, ...field }: ChoiceOrEntryProps) {
  const { value, onChange, options } = field
  const [isTyping, setTyping] = useState(!options.some(([known]) => known === value))
  const choose = (chosen: string): void => {
    setTyping(chosen === TYPED)
    onChange(chosen === TYPED ? typed.example : chosen)
  }
  return (
    <>
      <Choice
        {...field}
        value={isTyping ? TYPED : value}
        onChange={choose}
        options={[...options, [TYPED, typed.option]]}
      />
      {isTyping && <Entry label={typed.label} value={value} onChange={onChange} />}
    </>
  )
}
