import {
  type Argument,
  type Param,
  type ParamValue,
  type ParamValues,
  withDependentBounds,
} from '../../../../contract/param.ts'
import { clampToValid, validRange } from '../../../../contract/range.ts'
import { displayUnit } from '../../../ui/controls/field-text.ts'
import { convertUnit, QuantityField } from '../../../ui/controls/QuantityField.tsx'
import type { ActField } from './act-fields.ts'

/** Attributes that associate an input with its label and help text. */
export interface InputAttributes {
  readonly id: string
  readonly 'aria-describedby': string
  readonly name?: string
}

interface FieldInputProps {
  readonly field: ActField
  /** The settings at the time of the action. */
  readonly params: ParamValues
  readonly attributes: InputAttributes
}

/** The input for one field of an action. Read its value with `parseFieldValue`. */
export function FieldInput({ field: { param, value }, params, attributes }: FieldInputProps) {
  if (param.kind === 'number')
    return (
      <NumberInput
        param={withDependentBounds(param, params)}
        unit={displayUnit(param)}
        value={Number(value)}
        attributes={attributes}
      />
    )
  if (param.kind !== 'choice') return <Switch {...attributes} defaultChecked={value === true} />
  const options = Object.entries(param.options).map(([key, { label }]) => [key, label] as const)
  return <Menu {...attributes} defaultValue={String(value)} options={options} />
}

/** Parses a field's form entries. Checkbox values are summed, and an empty field yields the default. */
export function parseFieldValue(param: Param, entries: readonly FormDataEntryValue[]): ParamValue {
  if (param.kind !== 'number') return param.kind === 'choice' ? String(entries[0]) : entries.length > 0
  if (entries[0] === '') return param.default
  // The field has already rejected values outside the valid range.
  return clampToValid(param, entries.reduce((sum, entry) => sum + Number(entry), 0) * displayUnit(param).factor)
}

function NumberInput({
  param,
  unit: { unit, factor },
  value,
  attributes,
}: {
  readonly param: Argument
  readonly unit: ReturnType<typeof displayUnit>
  readonly value: number
  readonly attributes: InputAttributes
}) {
  const { as, nameOf = String } = param
  if (as === 'switch') return <Switch {...attributes} defaultChecked={value === 1} />
  if (as === 'menu') {
    // Include the current value even if it is out of range: a link may refer to a node that this run lacks.
    const codes = new Set(
      Array.from({ length: validRange(param).max - param.min + 1 }, (_, index) => param.min + index),
    ).add(value)
    return <Menu {...attributes} defaultValue={value} options={[...codes].map((code) => [code, nameOf(code)])} />
  }
  if (as === 'bits') {
    return (
      <fieldset className="act-bits" aria-label={param.label} aria-describedby={attributes['aria-describedby']}>
        {Array.from(validRange(param).max.toString(2), (_, index) => 1 << index).map((bit) => (
          <label key={bit}>
            <input type="checkbox" name={attributes.name} value={bit} defaultChecked={(value & bit) !== 0} />
            {nameOf(bit)}
          </label>
        ))}
      </fieldset>
    )
  }
  const valid = validRange(param)
  const [min, max, step, first] = [valid.min, valid.max, valid.step, value].map((n) => convertUnit(n, 1 / factor))
  // An input has only one grid, which cannot hold a slider step such as 1/60.
  const hasOneGrid = Number.isInteger(convertUnit(param.step, 1 / valid.step))
  const field = { ...attributes, unit, min, max, step: hasOneGrid ? step : undefined }
  if (!param.nameOf) return <QuantityField {...field} defaultValue={first} required />
  return (
    <QuantityField {...field} defaultValue={value === param.default ? '' : first} placeholder={nameOf(param.default)} />
  )
}

const Switch = (input: React.ComponentProps<'input'>) => (
  <input {...input} type="checkbox" className="switch" value={1} />
)

interface MenuProps extends React.ComponentProps<'select'> {
  readonly options: readonly (readonly [value: string | number, label: string])[]
}

const Menu = ({ options, ...select }: MenuProps) => (
  <select {...select} className="menu">
    {options.map(([value, label]) => (
      <option key={value} value={value}>
        {label}
      </option>
    ))}
  </select>
)
