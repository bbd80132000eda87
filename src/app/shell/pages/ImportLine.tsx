import { useEffect } from 'react'
import { earlySearch } from '../../features/site/search/early-search.ts'
import { useDialogs } from '../../state/page/dialogs.ts'
import { pickFiles } from '../../ui/pick-files.ts'
import { openDroppedFile } from '../file-drop.ts'
import { planPaste } from './pasted-content.ts'

function openFiles([file, ...others]: readonly File[]): void {
  if (file) void openDroppedFile(file, [file, ...others])
}

/** Searches for what is pasted anywhere on the page, and opens it if a lab can read it. */
function openPasted(event: ClipboardEvent): void {
  if (!event.clipboardData || useDialogs.getState().shown !== 'none') return
  const { files } = event.clipboardData
  const text = event.clipboardData.getData('text/plain')
  const { isSearch, opens } = planPaste(text, [...files])
  const field = document.querySelector<HTMLElement>('search input')
  if (!isSearch) event.preventDefault()
  else if (field) field.focus()
  else earlySearch.text = text.replace(/\s+/g, ' ').trim()
  if (opens === 'files') openFiles([...files])
  else if (opens) void openDroppedFile(new File([text], 'Pasted text'), undefined, opens === 'quietly')
}

/** Says that the home page takes what is pasted or dropped on it. */
export function ImportLine() {
  useEffect(() => {
    addEventListener('paste', openPasted)
    return () => {
      removeEventListener('paste', openPasted)
      earlySearch.text = ''
    }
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
