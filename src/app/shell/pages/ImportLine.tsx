import { useEffect } from 'react'
import { useDialogs } from '../../state/page/dialogs.ts'
import { pickFiles } from '../../ui/pick-files.ts'
import { openDroppedFile } from '../file-drop.ts'

/** A longer text stays out of the search field. */
const MAX_SEARCH_LENGTH = 5000
/** One line is only a search, unless it is a link, a property, a directive, JSON, a tc command or HAProxy's check. */
const IMPORTABLE = /\n|^<?(?:https?:\/\/|file:\/\/|#\/)\S*$|^[\w.-]+ ?=|[;}]$|^(?:sudo )?tc |\bcheck inter \d/

/** A key with a value, a directive, an arrow, or a row that ends in a number. */
const STRUCTURED_LINE = /^[ \t-]*"?[\w.-]+"? ?[:=]|[;{}\d][ \t]*$|-->/

/** Whether several lines are rather sentences or a stack trace, for which the search is the whole answer. */
const isProse = (text: string): boolean =>
  text.includes('\n') && text.split(/\r?\n/).filter((line) => STRUCTURED_LINE.test(line)).length < 2

function openFiles([file, ...others]: readonly File[]): void {
  if (file) void openDroppedFile(file, [file, ...others])
}

/** Searches for what is pasted anywhere on the page, and opens it if a lab can read it. */
function openPasted(event: ClipboardEvent): void {
  if (!event.clipboardData || useDialogs.getState().shown !== 'none') return
  const { files } = event.clipboardData
  const text = event.clipboardData.getData('text/plain')
  const isSearch = text.length <= MAX_SEARCH_LENGTH && files.length === 0
  if (isSearch) document.querySelector<HTMLElement>('search input')?.focus()
  else event.preventDefault()
  // A spreadsheet copies a picture of its cells together with their text.
  if (files.length > 0 && !text.includes('\t')) openFiles([...files])
  else if (!isSearch || IMPORTABLE.test(text.trim()))
    void openDroppedFile(new File([text], 'Pasted text'), undefined, isSearch && isProse(text.trim()))
}

/** Says that the home page takes what is pasted or dropped on it. */
export function ImportLine() {
  useEffect(() => {
    addEventListener('paste', openPasted)
    return () => removeEventListener('paste', openPasted)
  }, [])
  return (
    <p className="import-line">
      Or paste a configuration, recorded load, Mermaid diagram or link here. You can also drop or{' '}
      <button type="button" onClick={() => pickFiles(openFiles)}>
        open a file
      </button>
      .
    </p>
  )
}
