import { type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { Dialog } from '../../../../ui/Dialog.tsx'

interface FormDialogProps {
  readonly title: string
  readonly submit: string
  /** Applies the form. Returns an error message to keep the dialog open. */
  readonly onSubmit: (field: (name: string) => string) => string | undefined
  readonly onClose: () => void
  readonly children: ReactNode
}

/** A short form in a dialog. A rejected submission shows its error and keeps the input. */
export function FormDialog({ title, submit, onSubmit, onClose, children }: FormDialogProps) {
  const form = useRef<HTMLFormElement>(null)
  const [error, setError] = useState<string>()
  // This runs after the dialog has opened and focused its Close button.
  useEffect(() => form.current?.querySelector<HTMLElement>('input, select')?.focus(), [])
  const apply = (event: React.SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const failure = onSubmit((name) => (data.get(name) as string | null)?.trim() ?? '')
    setError(failure)
    if (failure === undefined) onClose()
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <form ref={form} className="system-form" onSubmit={apply}>
        {children}
        <p className="failed-text" role="alert">
          {error}
        </p>
        <div className="dialog-buttons">
          <button type="submit" className="button primary">
            {submit}
          </button>
          <button type="button" className="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
    </Dialog>
  )
}

interface FieldProps {
  readonly name: string
  readonly label: string
  readonly initial?: string | undefined
  /** Makes the field a menu. */
  readonly options?: readonly { readonly key: string; readonly title: string }[]
  /** The chosen option of a menu whose parent keeps it. */
  readonly value?: string
  readonly onChange?: (key: string) => void
}

export function Field({ name, label, initial, options, value, onChange }: FieldProps) {
  const id = useId()
  return (
    <>
      <label htmlFor={id}>{label}</label>
      {options ? (
        <select id={id} className="menu" name={name} value={value} onChange={({ target }) => onChange?.(target.value)}>
          {options.map(({ key, title }) => (
            <option key={key} value={key}>
              {title}
            </option>
          ))}
        </select>
      ) : (
        <input
          id={id}
          name={name}
          defaultValue={initial}
          required
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
        />
      )}
    </>
  )
}
