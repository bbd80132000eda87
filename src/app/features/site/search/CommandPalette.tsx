import { Dialog } from '../../../ui/Dialog.tsx'
import SearchBox from './SearchBox.tsx'

/** The command palette, opened with Ctrl-K or Cmd-K. */
export default function CommandPalette({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog onClose={onClose} title="Search and commands" shape="top" hideTitle>
      <SearchBox palette />
    </Dialog>
  )
}
