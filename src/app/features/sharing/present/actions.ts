import type { Sequence } from '../../../../scenario/sharing/sequence.ts'
import { encodeSequenceLink, readSequenceFile } from '../../../../scenario/sharing/sequence-codec.ts'
import { closeDialog } from '../../../state/page/dialogs.ts'
import { showNotice } from '../../../state/session/session.ts'
import { readFileText } from '../../../ui/file-text.ts'
import { setFullScreen } from '../../../ui/full-screen.ts'
import { saveSequence } from './store.ts'

/** Presents a sequence from a zero-based bookmark index, in a new history entry. */
export function presentSequence(sequence: Sequence, index = 0): void {
  closeDialog()
  history.pushState(null, '', `#${encodeSequenceLink(sequence)}&moment=${index + 1}`)
  dispatchEvent(new PopStateEvent('popstate'))
  void setFullScreen(true)
}

/** Shows a notice for any bookmarks that were skipped. */
export function reportSkippedBookmarks(problems: readonly string[]): void {
  if (problems.length > 0) showNotice('Part of this sequence cannot be shown.', problems)
}

/** Saves and presents the sequence in a file. Returns false if the file is not a sequence. */
export async function presentSequenceFile(file: Blob): Promise<boolean> {
  const read = await readFileText(file).then(readSequenceFile, () => undefined)
  if (!read) return false
  saveSequence(read.sequence)
  presentSequence(read.sequence)
  reportSkippedBookmarks(read.errors)
  return true
}
