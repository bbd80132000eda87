import './saved.css'
import { useState } from 'react'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { lazyComponent } from '../../../../ui/lazy.tsx'
import { downloadSystem } from '../files.ts'
import { hasSameContent, useOpenSystem, useSavedSystems } from '../store.ts'
import { openSavedSystem } from './open-saved.ts'

const MySystemsDialog = lazyComponent('My systems', () => import('./MySystemsDialog.tsx'))

/** Says where the open system is saved, and leads to My systems. */
export function SaveStatus({ lab }: { readonly lab: AnyLab }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <div className="save-status">
      <Status lab={lab} onList={() => setOpen(true)} />
      {isOpen && <MySystemsDialog lab={lab} onClose={() => setOpen(false)} />}
    </div>
  )
}

function Status({ lab, onList }: { readonly lab: AnyLab; readonly onList: () => void }) {
  const open = useOpenSystem()
  const { all, unstored } = useSavedSystems()
  const saved = all.find(({ id }) => id === open.id)
  const [latest] = all
  const link = (label: string, onClick: () => void) => (
    <button type="button" className="save-link" onClick={onClick}>
      {label}
    </button>
  )
  if (unstored.includes(open.id))
    return (
      <p className="save-warning failed-text">
        Not saved: browser storage is full or disabled.{' '}
        {link('Download this system', () => downloadSystem(open.draft ?? open.text))}
      </p>
    )
  if (saved && !hasSameContent(saved, open))
    return (
      <p className="save-warning">
        “{saved.name}” has a newer version, so edits here are saved as a copy.{' '}
        {link('Open the newer version', () => openSavedSystem(lab, saved))}
      </p>
    )
  if (saved)
    return (
      <p>
        <span>
          Saved as “{saved.name}” in {link('My systems', onList)}
        </span>
      </p>
    )
  return (
    <p>
      {latest
        ? link(`Continue “${latest.name}”`, () => openSavedSystem(lab, latest))
        : 'Your edits are saved in this browser.'}
    </p>
  )
}
