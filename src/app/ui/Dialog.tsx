import { X } from 'lucide-react'
import { useEffect, useId, useRef } from 'react'
import { listDroppedFiles } from './folders.ts'

interface DialogProps {
  readonly onClose: () => void
  readonly title: string
  /** Use `wide` for tables and code, `full` for two columns, and `top` for the command palette. */
  readonly shape?: 'normal' | 'wide' | 'full' | 'top'
  /** Shows the title to screen readers only. */
  readonly hideTitle?: boolean
  /** Handles a file dropped on the dialog. `all` has every file of the drop. */
  readonly onFile?: (file: File, all: readonly File[]) => void
  readonly children: React.ReactNode
}

/** A native modal dialog. It traps focus, closes on Escape and restores focus. */
export function Dialog({ onClose, title, shape = 'normal', hideTitle = false, onFile, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null)
  const id = useId()
  useEffect(() => {
    const before = document.activeElement
    const element = dialog.current
    element?.showModal()
    return () => {
      // After Escape, the browser has already restored the focus, and the user may have moved it since.
      if (element?.open && before instanceof HTMLElement) before.focus()
    }
  }, [])
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes a modal dialog by itself
    <dialog
      ref={dialog}
      className={`dialog ${shape}`}
      aria-labelledby={id}
      onClose={onClose}
      onClick={(event) => event.target === dialog.current && onClose()}
      onDrop={(event) => {
        const [file] = event.dataTransfer.files
        if (!file || !onFile) return
        event.preventDefault()
        void listDroppedFiles(event.dataTransfer).then((all) => onFile(file, all))
      }}
    >
      <div className="dialog-body">
        <header className={hideTitle ? 'unseen' : 'dialog-head'}>
          <h2 id={id}>{title}</h2>
          {!hideTitle && (
            <button type="button" className="icon-button" aria-label="Close" onClick={onClose}>
              <X size={16} strokeWidth={1.75} aria-hidden />
            </button>
          )}
        </header>
        {children}
      </div>
    </dialog>
  )
}
