import './editing.css'
import { useEffect, useId, useRef, useState } from 'react'
import { reportRejection } from '../../edit-report.ts'

interface NameFieldProps {
  readonly initial: string
  /** Applies a changed name. Returns an error message to keep the field open. */
  readonly onRename: (name: string) => string | undefined
  /** Gets the final name. `byKey` is true after Enter or Escape, when the focus has nowhere to go. */
  readonly onClose: (byKey: boolean, name: string) => void
}

/** Edits a name in place. Enter or leaving the field applies it. Escape, or leaving with a rejected name, cancels. */
export function NameField({ initial, onRename, onClose }: NameFieldProps) {
  const input = useRef<HTMLInputElement>(null)
  const isClosed = useRef(false)
  const [error, setError] = useState<string>()
  const errorId = useId()
  useEffect(() => {
    input.current?.focus()
    input.current?.select()
  }, [])
  const close = (byKey: boolean, name: string): void => {
    isClosed.current = true
    onClose(byKey, name)
  }
  const submit = (value: string, byKey: boolean): void => {
    if (isClosed.current) return
    const name = value.trim()
    const failure = name === initial ? undefined : onRename(name)
    setError(failure)
    if (failure === undefined) close(byKey, name)
    else if (!byKey) {
      reportRejection(failure)
      close(false, initial)
    }
  }
  const handleKey = (event: React.KeyboardEvent<HTMLInputElement>): void => {
    if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return
    event.preventDefault()
    event.stopPropagation()
    if (event.key === 'Enter') submit(event.currentTarget.value, true)
    else close(true, initial)
  }
  return (
    <div className="name-field">
      <input
        ref={input}
        aria-label="Name"
        aria-invalid={error !== undefined}
        aria-describedby={errorId}
        defaultValue={initial}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        onKeyDown={handleKey}
        onBlur={({ target }) => submit(target.value, false)}
      />
      {error !== undefined && (
        <p id={errorId} className="failed-text" role="alert">
          {error}
        </p>
      )}
    </div>
  )
}
