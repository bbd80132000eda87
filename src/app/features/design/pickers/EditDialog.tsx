import type { DesignParts } from '../../../../contract/design-parts.ts'
import type { DesignSlot } from '../../../../contract/design-slot.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { Dialog } from '../../../ui/Dialog.tsx'

/** The design that a picker edits. */
export interface EditContext<Parts = DesignParts> {
  readonly designSlot: DesignSlot<AnyLab>
  readonly text: string
  readonly parts: Parts
  readonly onChange: (text: string) => void
  readonly onClose: () => void
}

interface Props extends Omit<EditContext, 'parts'> {
  readonly title: string
  readonly submit: string
  /** The source after the edit, or undefined while the form is incomplete. */
  readonly edited: string | undefined
  readonly problem?: string | undefined
  /** True if a warning does not prevent the edit, because a later edit may resolve it. */
  readonly allowsWarnings?: boolean
  /** The source without the element, if it can be removed. */
  readonly removed?: string | undefined
  readonly children: React.ReactNode
}

/** Returns the first error or warning that an edit would add. */
function findNewProblem(
  { review }: DesignSlot<AnyLab>,
  text: string,
  edited: string,
  allowsWarnings = false,
): string | undefined {
  const known = review(text).diagnostics.map(({ message }) => message)
  return review(edited).diagnostics.find(
    ({ message, severity }) =>
      (allowsWarnings ? severity === 'stops' : severity !== 'note') && !known.includes(message),
  )?.message
}

/** A form that shows the source lines that it writes, and refuses an edit that would not run. */
export function EditDialog({ designSlot, text, onChange, onClose, title, submit, edited, removed, ...form }: Props) {
  const problem =
    form.problem ?? (edited === undefined ? undefined : findNewProblem(designSlot, text, edited, form.allowsWarnings))
  const known = new Set(text.split('\n'))
  const written = (edited ?? text).split('\n').filter((line) => !known.has(line))
  const apply = (next: string): void => {
    onChange(next)
    onClose()
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <form
        className="design-form"
        onSubmit={(event) => {
          event.preventDefault()
          if (edited !== undefined) apply(edited)
        }}
      >
        {form.children}
        {written.length > 0 && <code>{written.map((line) => line.trim()).join('\n')}</code>}
        <p role="status">{problem}</p>
        <div className="dialog-buttons">
          {removed !== undefined && designSlot.review(removed).runs && (
            <button type="button" className="button" onClick={() => apply(removed)}>
              Remove
            </button>
          )}
          <button type="submit" className="button primary" disabled={edited === undefined || problem !== undefined}>
            {submit}
          </button>
        </div>
      </form>
    </Dialog>
  )
}
