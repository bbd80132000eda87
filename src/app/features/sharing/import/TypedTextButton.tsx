import { listTypedTexts } from './typed-texts.ts'

interface TypedTextButtonProps {
  readonly dialog: string
  /** The text that the dialog shows. */
  readonly text: string
  readonly onText: (text: string) => void
}

/** Brings back a typed text that an example or a file has replaced. If there are several, each press shows the next. */
export function TypedTextButton({ dialog, text, onText }: TypedTextButtonProps) {
  const texts = listTypedTexts(dialog)
  const next = texts[(texts.indexOf(text) + 1) % texts.length]
  if (next === undefined || next === text) return null
  const restore = ({ currentTarget }: React.MouseEvent): void => {
    // The button may be about to disappear.
    currentTarget.closest('dialog')?.querySelector('textarea')?.focus()
    onText(next)
  }
  return (
    <button type="button" className="button" onClick={restore}>
      {texts.includes(text) ? 'Show my other text' : 'Restore my text'}
    </button>
  )
}
