import { ChevronLeft, Pencil, Trash2 } from 'lucide-react'
import { useRef, useState } from 'react'
import { parseKey } from '../../../../../system/format/address.ts'
import { queueNames } from '../../../../../system/format/operations.ts'
import type { SystemSpec } from '../../../../../system/format/types.ts'
import { selectScope } from '../../../../state/page/scope.ts'
import { showTextNotice } from '../../../../state/session/session.ts'
import { IconButton } from '../../../../ui/IconButton.tsx'
import { tryGraphEdit } from '../graph/editing/apply.ts'
import { NameField } from '../graph/editing/NameField.tsx'
import { planRemoval } from '../graph/editing/remove.ts'
import { planRenaming } from '../graph/editing/rename.ts'
import { listCalls, listOperations, listQueues, listServices, type Part } from './parts.ts'

interface SelectionProps {
  readonly spec: SystemSpec
  readonly scope: string | undefined
  /** The selected service, operation, call or queue. */
  readonly part: Part | undefined
}

/** The menu that selects a part, with the buttons that rename and remove it. */
export function Selection({ spec, scope, part }: SelectionProps) {
  const menu = useRef<HTMLSelectElement>(null)
  const [renamed, setRenamed] = useState<string>()
  const kind = part && parseKey(part.key, queueNames(spec)).address.kind
  // The button that was pressed is about to disappear, so the focus moves beside it.
  const leave = (): void => menu.current?.focus()
  const back = (): void => {
    leave()
    selectScope(undefined)
  }
  const remove = (key: string): void => {
    const error = tryGraphEdit((current) => planRemoval(current, key))
    if (error === undefined) leave()
    else showTextNotice(error)
  }
  return (
    <div className="builder-selection">
      {scope !== undefined && <IconButton label="Back to the whole system" icon={ChevronLeft} onClick={back} />}
      <ScopeMenu ref={menu} spec={spec} scope={scope} />
      {part && kind !== 'call' && (
        <IconButton label={`Rename ${kind}`} icon={Pencil} onClick={() => setRenamed(part.key)} />
      )}
      {part && <IconButton label={`Remove ${kind}`} icon={Trash2} onClick={() => remove(part.key)} />}
      {part && renamed === part.key && (
        <NameField
          initial={part.key.split('.').at(-1)!}
          onRename={(name) => tryGraphEdit((current) => planRenaming(current, part.key, name))}
          onClose={(byKey) => {
            setRenamed(undefined)
            if (byKey) leave()
          }}
        />
      )}
    </div>
  )
}

interface ScopeMenuProps extends Omit<SelectionProps, 'part'> {
  readonly ref?: React.Ref<HTMLSelectElement>
}

export function ScopeMenu({ ref, spec, scope }: ScopeMenuProps) {
  const operations = listOperations(spec)
  const options = (parts: readonly Part[]) =>
    parts.map(({ key, title }) => (
      <option key={key} value={key}>
        {title}
      </option>
    ))
  return (
    <select
      ref={ref}
      className="menu"
      aria-label="Selection"
      value={scope ?? ''}
      onChange={({ target }) => selectScope(target.value || undefined)}
    >
      <option value="">Whole system</option>
      <option value="traffic">Clients</option>
      <optgroup label="Services">{options(listServices(spec))}</optgroup>
      {operations.length > 0 && <optgroup label="Operations">{options(operations)}</optgroup>}
      <optgroup label="Calls">{options(listCalls(spec))}</optgroup>
      {spec.queues && <optgroup label="Queues">{options(listQueues(spec))}</optgroup>}
    </select>
  )
}
