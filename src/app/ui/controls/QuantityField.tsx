import { useLayoutEffect, useRef, useState } from 'react'
import { type ParsedInput, parseInShownUnit } from '../../../base/quantity-text.ts'
import { MAX_RUN_DURATION } from '../../../scenario/valid-values.ts'

/** Unit and range of a field for a time in a run. */
export const secondsFieldProps = { unit: 's', min: 0, max: MAX_RUN_DURATION / 1000 }

/** Converts units without floating-point noise: 1.1 s becomes exactly 1100 ms. */
export const convertUnit = (value: number, factor: number): number => Number((value * factor).toPrecision(12))

/** The valid values, in the unit shown. Steps are counted from `min`. */
interface Range {
  readonly unit: string
  readonly min?: number | undefined
  readonly max?: number | undefined
  readonly step?: number | undefined
}

interface QuantityFieldProps extends Range, Omit<React.ComponentProps<'input'>, keyof Range | 'onChange'> {
  /** Visible label. Omit it when passing `aria-label`. */
  readonly label?: string
  /** Receives each valid value, in the unit shown. */
  readonly onValue?: (value: number) => void
}

function parseInRange(text: string, { unit, min = -Infinity, max = Infinity, step }: Range): ParsedInput {
  const parsed = parseInShownUnit(text, unit)
  const { value } = parsed
  if (value === undefined) return parsed
  const format = (amount: number): string => `${amount} ${unit}`.trim()
  if (value < min) return { message: `The minimum is ${format(min)}.` }
  if (value > max) return { message: `The maximum is ${format(max)}.` }
  const isOnStep = !step || Number.isInteger(convertUnit(value - (Number.isFinite(min) ? min : 0), 1 / step))
  return isOnStep ? parsed : { message: `Enter a value in steps of ${format(step)}.` }
}

/** A form's field for a number with an optional unit. It submits the number in the unit shown, or blocks the form. */
export function QuantityField(props: QuantityFieldProps) {
  const { label, unit, min, max, step, name, defaultValue = '', onValue, ...input } = props
  const [text, setText] = useState(String(defaultValue))
  const element = useRef<HTMLInputElement>(null)
  const { value, message: error } = parseInRange(text, props)
  // The browser's own check accepts a required field that holds only spaces.
  const message = error ?? (input.required && value === undefined ? 'Enter a number.' : '')
  useLayoutEffect(() => element.current?.setCustomValidity(message), [message])
  const change = ({ target }: React.ChangeEvent<HTMLInputElement>): void => {
    setText(target.value)
    const typed = parseInRange(target.value, props).value
    if (typed !== undefined) onValue?.(typed)
  }
  const hasOwnUnit = value !== undefined && /[^\d\s]\s*$/.test(text)
  const field = (
    <span className="number-field">
      <input {...input} ref={element} inputMode="decimal" autoComplete="off" value={text} onChange={change} />
      <input type="hidden" name={name} value={value ?? ''} />
      {unit !== '' && !hasOwnUnit && <span className="unit">{unit}</span>}
    </span>
  )
  if (label === undefined) return field
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the field holds it
    <label>
      {label}
      {field}
    </label>
  )
}
