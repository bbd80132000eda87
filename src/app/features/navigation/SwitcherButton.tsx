import { Search } from 'lucide-react'
import { openDialog } from '../../state/page/dialogs.ts'

/** Shows the current lab and opens the command palette. */
export function SwitcherButton({ number, title }: { readonly number: number | undefined; readonly title: string }) {
  return (
    <button
      type="button"
      className="button switcher"
      onClick={() => openDialog({ shown: 'switcher' })}
      aria-keyshortcuts="Control+K"
    >
      <Search size={16} strokeWidth={1.75} aria-hidden />
      <span className="switcher-name">{number === undefined ? title : `${number} · ${title}`}</span>
      <kbd aria-hidden>{navigator.platform.startsWith('Mac') ? '⌘K' : 'Ctrl K'}</kbd>
    </button>
  )
}
