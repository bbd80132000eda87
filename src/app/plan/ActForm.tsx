import { useId, useState } from 'react'
import type { AnyLab } from '../../lab/lab.ts'
import type { PlannedAct } from '../../lab/lesson.ts'
import { onGrid, type Param, type ParamValue } from '../../lab/param.ts'
import { LONGEST_RUN } from '../../scenario/legal.ts'
import { paramsAt } from '../../scenario/run.ts'
import type { Frame } from '../../worker/protocol.ts'
import { Amount, scaled, seconds } from '../controls/Amount.tsx'
import { reading } from '../controls/field-text.ts'
import { type ActField, endOf, fieldsOf, withFields } from './act-fields.ts'

interface ActFormProps {
  readonly lab: AnyLab
  readonly frame: Frame
  /** What the form shows at first. */
  readonly act: PlannedAct
  /** The act is in the run already. */
  readonly planned: boolean
  /** Gets the act, and the one that ends it if it was given a duration. */
  readonly onDone: (act: PlannedAct, end: PlannedAct | undefined) => void
  /** Further buttons. */
  readonly children?: React.ReactNode
}

/** The numbers, time and duration of one act. The browser says what is out of range, and nothing is sent till then. */
export function ActForm({ lab, frame, act, planned, onDone, children }: ActFormProps) {
  const fields = fieldsOf(lab, act)
  // The field shows whole milliseconds; the time stays exact until it is changed.
  const [at, setAt] = useState(act.at)
  const end = planned ? undefined : endOf(lab, act, paramsAt(lab, frame.scenario, at))
  const now = frame.position.time
  const submit = (event: React.SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const typed = fields.map((field) => ({ ...field, value: valueIn(field.param, form.get(keyOf(field))) }))
    const lasts = scaled(Number(form.get('lasts')), 1000)
    const ending = end && lasts > 0 ? { at: Math.min(at + lasts, LONGEST_RUN), ...end } : undefined
    onDone(withFields({ ...act, at }, typed), ending)
  }
  const then = end?.do === undefined ? 'the settings go back' : `“${lab.acts[end.do]?.label}” follows`
  return (
    <form className="act-form" onSubmit={submit}>
      {fields.map((field) => (
        <Row key={keyOf(field)} label={field.param.label} help={field.param.help}>
          {(own) => <ValueInput field={field} own={{ ...own, name: keyOf(field) }} />}
        </Row>
      ))}
      <Row
        label="When"
        help={at < now ? 'That is in the past. The run is played again.' : 'From the start of the run.'}
      >
        {(own) => (
          <Amount
            {...own}
            {...seconds}
            required
            defaultValue={Math.floor(act.at) / 1000}
            onChange={(event) => setAt(scaled(Number(event.target.value), 1000))}
          />
        )}
      </Row>
      {end && (
        <Row label="Duration" help={`After this time ${then}.`}>
          {(own) => <Amount {...own} {...seconds} min={0.001} name="lasts" placeholder="no end" />}
        </Row>
      )}
      <div className="dialog-buttons">
        <button type="submit" className="button primary">
          {planned ? 'Save' : at === now ? 'Do it now' : 'Plan it'}
        </button>
        {children}
      </div>
    </form>
  )
}

const keyOf = ({ part, name }: ActField): string => `${part}.${name}`

function valueIn(param: Param, entry: FormDataEntryValue | null): ParamValue {
  if (param.kind === 'number') return onGrid(param, Number(entry) * reading(param).factor)
  return param.kind === 'choice' ? String(entry) : entry !== null
}

/** What ties a field to its label and its help. */
interface Own {
  readonly id: string
  readonly 'aria-describedby': string
  readonly name?: string
}

interface RowProps {
  readonly label: string
  readonly help: string
  readonly children: (own: Own) => React.ReactNode
}

function Row({ label, help, children }: RowProps) {
  const id = useId()
  return (
    <div className="act-row">
      <label htmlFor={id}>{label}</label>
      {children({ id, 'aria-describedby': `${id}-help` })}
      <p id={`${id}-help`}>{help}</p>
    </div>
  )
}

function ValueInput({ field: { param, value }, own }: { readonly field: ActField; readonly own: Own }) {
  if (param.kind === 'number') {
    const { unit, factor } = reading(param)
    const [min, max, step, first] = [param.min, param.max, param.step, Number(value)].map((n) => scaled(n, 1 / factor))
    return <Amount {...own} unit={unit} min={min} max={max} step={step} defaultValue={first} required />
  }
  if (param.kind !== 'choice')
    return <input {...own} type="checkbox" className="switch" defaultChecked={value === true} />
  return (
    <select {...own} className="menu" defaultValue={String(value)}>
      {Object.entries(param.options).map(([key, { label }]) => (
        <option key={key} value={key}>
          {label}
        </option>
      ))}
    </select>
  )
}
