import { useId } from 'react'

export interface SwitchProps {
  readonly label: React.ReactNode
  readonly help?: string
  readonly on: boolean
  readonly changed?: boolean
  readonly keyCap?: string
  /** What has to happen before the switch can be used. It stays focusable meanwhile. */
  readonly needs?: string | undefined
  readonly onChange: (on: boolean) => void
}

export function SwitchControl({ label, help, on, changed = false, keyCap, needs, onChange }: SwitchProps) {
  const id = useId()
  return (
    <div className="control switch-row" data-changed={changed || undefined} data-hint={help}>
      <label className="control-label" htmlFor={id}>
        {label}
      </label>
      {needs && <small id={`${id}-needs`}>{needs}</small>}
      {keyCap !== undefined && <kbd>{keyCap}</kbd>}
      <input
        id={id}
        type="checkbox"
        role="switch"
        className="switch"
        checked={on}
        aria-checked={on}
        aria-describedby={help === undefined ? undefined : `${needs ? `${id}-needs ` : ''}${id}-help`}
        aria-disabled={needs !== undefined || undefined}
        onChange={(event) => needs === undefined && onChange(event.target.checked)}
      />
      {help !== undefined && (
        <span id={`${id}-help`} className="unseen">
          {help}
        </span>
      )}
    </div>
  )
}
