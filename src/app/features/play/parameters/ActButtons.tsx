import { SlidersHorizontal } from 'lucide-react'
import { useId } from 'react'
import type { Act, AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { triggerAction } from '../../../state/run/run.ts'
import { getActionIcon } from '../../../ui/controls/icons.ts'
import { listActFields } from '../plan/act-fields.ts'
import { ACTION_DRAG_TYPE } from '../plan/drag-type.ts'

type AnyAct = Act<Params, unknown>

/** Buttons for the named actions, with their shortcuts. */
export function ActButtons({ lab, names }: { readonly lab: AnyLab; readonly names: readonly string[] }) {
  const acts = Object.entries(lab.acts as Readonly<Record<string, AnyAct>>)
  const own = acts.filter(([name]) => names.includes(name))
  return (
    <div className="acts">
      {own.map(([name, declared]) => (
        <ActButton key={name} name={name} act={declared} configurable={listActFields(lab, { do: name }).length > 0} />
      ))}
    </div>
  )
}

interface ActButtonProps {
  readonly name: string
  readonly act: AnyAct
  /** Whether the action has editable arguments. */
  readonly configurable: boolean
}

function ActButton({ name, act: { label, help, icon, key }, configurable }: ActButtonProps) {
  const id = useId()
  const Icon = getActionIcon(icon)
  return (
    <span className="act-group">
      <button
        type="button"
        className="button act"
        data-hint={help}
        aria-keyshortcuts={key.toUpperCase() || undefined}
        aria-describedby={id}
        onClick={() => void triggerAction(name)}
        draggable
        onDragStart={(event) => event.dataTransfer.setData(ACTION_DRAG_TYPE, name)}
      >
        <Icon size={16} strokeWidth={1.75} aria-hidden />
        <span id={`${id}-label`} className="act-label">
          {label}
        </span>
        {key && <kbd aria-hidden>{key.toUpperCase()}</kbd>}
      </button>
      {configurable && (
        <button
          type="button"
          className="button act-size"
          aria-label="Configure action"
          aria-describedby={`${id}-label`}
          data-hint="Change this action’s values or schedule it for later"
          onClick={() => openDialog({ shown: 'plan', act: name })}
        >
          <SlidersHorizontal size={14} strokeWidth={1.75} aria-hidden />
        </button>
      )}
      <span id={id} className="unseen">
        {help}
      </span>
    </span>
  )
}
