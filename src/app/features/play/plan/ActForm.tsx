import { useId, useState } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { endsByItself } from '../../../../scenario/episode-edits.ts'
import type { Episode } from '../../../../scenario/episodes.ts'
import { paramsAt } from '../../../../scenario/run.ts'
import { MAX_RUN_DURATION } from '../../../../scenario/valid-values.ts'
import type { Frame } from '../../../../worker/protocol.ts'
import { convertUnit, QuantityField, secondsFieldProps } from '../../../ui/controls/QuantityField.tsx'
import { type ActField, applyActionFields, getRevertAction, listActFields, withImpliedSettings } from './act-fields.ts'
import { FieldInput, type InputAttributes, parseFieldValue } from './FieldInput.tsx'

interface ActFormProps {
  readonly lab: AnyLab
  readonly frame: Frame
  /** The form's initial values. */
  readonly act: PlannedAct
  /** The episode that is being edited, if the action is already in the run. */
  readonly planned: Episode | undefined
  /** Receives the action and, if a duration was entered, the action that ends it. */
  readonly onDone: (act: PlannedAct, end: PlannedAct | undefined) => void
  /** Additional buttons. */
  readonly children?: React.ReactNode
}

/** A form for an action's arguments, time and duration. An invalid field blocks the form. */
export function ActForm({ lab, frame, act, planned, onDone, children }: ActFormProps) {
  const fields = listActFields(lab, act)
  // Store the exact time separately, because the input field rounds it to whole milliseconds.
  const [at, setAt] = useState(act.at)
  const before = paramsAt(lab, frame.scenario, at)
  const end = getRevertAction(lab, act, before)
  const hasDuration = planned ? !endsByItself(planned) : end !== undefined
  const duration = planned?.end === undefined ? '' : Math.round(planned.end - planned.start) / 1000 || ''
  const now = frame.position.time
  const submit = (event: React.SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const typed = fields.map((field) => ({ ...field, value: parseFieldValue(field.param, form.getAll(keyOf(field))) }))
    const lasts = convertUnit(Number(form.get('lasts')), 1000)
    const sized = applyActionFields({ ...act, at }, typed)
    const submitted = planned ? sized : withImpliedSettings(lab, sized, before)
    onDone(
      submitted,
      lasts > 0
        ? { at: Math.min(at + lasts, MAX_RUN_DURATION), ...getRevertAction(lab, submitted, before) }
        : undefined,
    )
  }
  const then = end?.do === undefined || end.do === act.do ? 'it is undone' : `“${lab.acts[end.do]?.label}” follows`
  return (
    <form className="act-form" onSubmit={submit}>
      {fields.map((field) => (
        <Row key={keyOf(field)} label={field.param.label} help={field.param.help}>
          {(attributes) => (
            <FieldInput field={field} params={before} attributes={{ ...attributes, name: keyOf(field) }} />
          )}
        </Row>
      ))}
      <Row
        label="When"
        help={
          at < now ? 'This time is in the past, so the run will be replayed.' : 'Measured from the start of the run.'
        }
      >
        {(attributes) => (
          <QuantityField
            {...attributes}
            {...secondsFieldProps}
            required
            defaultValue={Math.floor(act.at) / 1000}
            onValue={(seconds) => setAt(convertUnit(seconds, 1000))}
          />
        )}
      </Row>
      {hasDuration && (
        <Row label="Duration" help={`After this time ${then}.`}>
          {(attributes) => (
            <QuantityField
              {...attributes}
              {...secondsFieldProps}
              min={0.001}
              name="lasts"
              defaultValue={duration}
              placeholder="no end"
            />
          )}
        </Row>
      )}
      <div className="dialog-buttons">
        <button type="submit" className="button primary">
          {planned ? 'Save' : at === now ? 'Apply now' : 'Schedule'}
        </button>
        {children}
      </div>
    </form>
  )
}

const keyOf = ({ part, name }: ActField): string => `${part}.${name}`

interface RowProps {
  readonly label: string
  readonly help: string
  readonly children: (attributes: InputAttributes) => React.ReactNode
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
