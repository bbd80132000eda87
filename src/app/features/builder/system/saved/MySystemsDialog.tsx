import './saved.css'
import { Copy, Download, Pencil, Trash2 } from 'lucide-react'
import { type ComponentProps, useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { Dialog } from '../../../../ui/Dialog.tsx'
import { IconButton } from '../../../../ui/IconButton.tsx'
import { Field, FormDialog } from '../builder/FormDialog.tsx'
import { downloadSystem } from '../files.ts'
import {
  addSystem,
  deleteSystem,
  mergeSystem,
  renameSystem,
  type SavedSystem,
  useOpenSystem,
  useSavedSystems,
} from '../store.ts'
import { saveOpenSystem } from './autosave.ts'
import { openSavedSystem } from './open-saved.ts'

interface MySystemsProps {
  readonly lab: AnyLab
  readonly onClose: () => void
}

/** The systems that are saved in this browser. A deletion can be undone until the dialog closes. */
export default function MySystemsDialog({ lab, onClose }: MySystemsProps) {
  const { all, unstored } = useSavedSystems()
  const openId = useOpenSystem(({ id }) => id)
  const [deleted, setDeleted] = useState<readonly SavedSystem[]>([])
  const [renamed, setRenamed] = useState<SavedSystem>()
  const note = useRef<HTMLParagraphElement>(null)
  /** Runs the action of a button that is about to disappear, and keeps the focus in the dialog. */
  const leave = (action: () => void): void => {
    note.current?.focus()
    action()
  }
  const open = (system: SavedSystem): void => {
    onClose()
    openSavedSystem(lab, system)
  }
  const remove = (id: string): void => {
    const system = deleteSystem(id)
    if (system) setDeleted([...deleted, system])
  }
  const restore = (system: SavedSystem): void => {
    mergeSystem(system)
    setDeleted(deleted.filter((other) => other !== system))
  }
  // The portal keeps the dialog out of the landmark and the styles of the button that opens it.
  return createPortal(
    <>
      <Dialog title="My systems" onClose={onClose}>
        <p ref={note} className="note" tabIndex={-1}>
          Every edit is saved in this browser, and editing an example or a link saves a new system. To move your systems
          to another browser, save a backup on the About page.
        </p>
        {unstored.length > 0 && (
          <p className="failed-text">
            Browser storage is full or disabled. Download the systems marked “Not saved” before you close this tab.
          </p>
        )}
        {all.length === 0 && <p>You have no saved systems.</p>}
        <ul className="my-systems">
          {all.map((system) => (
            <li key={system.id} aria-current={system.id === openId}>
              <button type="button" className="system-name" onClick={() => open(system)}>
                <b>{system.name}</b>{' '}
                <small>{describeSystem(system, system.id === openId, unstored.includes(system.id))}</small>
              </button>
              <a className="button small" href={`#/drill?system=${encodeURIComponent(system.id)}`} onClick={onClose}>
                Drill on this system
              </a>
              <RowButton label={`Rename ${system.name}`} icon={Pencil} onClick={() => setRenamed(system)} />
              <RowButton
                label={`Duplicate ${system.name}`}
                icon={Copy}
                onClick={() => addSystem(`${system.name} (copy)`, system)}
              />
              <RowButton
                label={`Download ${system.name}`}
                icon={Download}
                onClick={() => downloadSystem(system.draft ?? system.text)}
              />
              <RowButton label={`Delete ${system.name}`} icon={Trash2} onClick={() => remove(system.id)} />
            </li>
          ))}
          {deleted.map((system) => (
            <Deleted
              key={`${system.id} ${system.changed}`}
              name={system.name}
              onUndo={() => leave(() => restore(system))}
            />
          ))}
        </ul>
        {!all.some(({ id }) => id === openId) && (
          <div className="dialog-buttons">
            <button type="button" className="button" onClick={() => leave(saveOpenSystem)}>
              Save the open system
            </button>
          </div>
        )}
      </Dialog>
      {renamed && (
        <FormDialog
          title={`Rename ${renamed.name}`}
          submit="Rename"
          onSubmit={(field) => renameSystem(renamed.id, field('name'))}
          onClose={() => setRenamed(undefined)}
        >
          <Field name="name" label="Name" initial={renamed.name} />
        </FormDialog>
      )}
    </>,
    document.body,
  )
}

/** The page's tooltip would appear behind the dialog, so this button uses the browser's. */
function RowButton(props: ComponentProps<typeof IconButton>) {
  return <IconButton {...props} data-hint={undefined} title={props.label} />
}

function describeSystem({ changed, draft }: SavedSystem, isOpen: boolean, isUnstored: boolean): string {
  const time = new Date(changed).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
  const notes = [
    isUnstored && 'Not saved',
    isOpen && 'Open now',
    changed > 0 && `Edited ${time}`,
    draft !== undefined && 'Unfinished YAML',
  ]
  return notes.filter(Boolean).join(' · ')
}

/** Takes the focus from the Delete button that has disappeared. */
function Deleted({ name, onUndo }: { readonly name: string; readonly onUndo: () => void }) {
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => button.current?.focus(), [])
  return (
    <li>
      <span className="system-name">Deleted “{name}”.</span>
      <button ref={button} type="button" className="button small" aria-label={`Undo deleting ${name}`} onClick={onUndo}>
        Undo
      </button>
    </li>
  )
}
