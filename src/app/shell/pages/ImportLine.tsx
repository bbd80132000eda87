import { useEffect } from 'react'
import { usePastedSearch, usePendingPastes } from '../../features/site/search/store.ts'
import { useDialogs } from '../../state/page/dialogs.ts'
import { pickFiles } from '../../ui/pick-files.ts'
import { openDroppedFile } from '../file-drop.ts'
import { planPaste } from './pasted-content.ts'

const openFiles = ([file, ...others]: readonly File[]): Promise<void> | undefined =>
  file && openDroppedFile(file, [file, ...others])

/**
 * Handles a paste on the home page: searches for the text, or opens it if a lab can read it. Resolves when it is read.
 */
function openPasted(event: ClipboardEvent): Promise<void> | undefined {
  if (!event.clipboardData || useDialogs.getState().shown !== 'none') return undefined
  const { files } = event.clipboardData
  const text = event.clipboardData.getData('text/plain')
  const { isSearch, opens } = planPaste(text, [...files])
  const search = (): void => usePastedSearch.setState(text.replace(/\s+/g, ' ').trim())
  const field = document.querySelector<HTMLElement>('search input')
  // Scrolling to the search would download the labs' pictures, so a likely configuration goes there only if unread.
  const isSearchDeferred = isSearch && opens === 'text'
  if (!isSearch || isSearchDeferred) event.preventDefault()
  else if (field) field.focus()
  else search()
  if (opens === 'files') return openFiles([...files])
  if (!opens) return undefined
  const before = location.href
  return openDroppedFile(new File([text], 'Pasted text'), undefined, opens === 'quietly').then(() => {
    if (isSearchDeferred && location.href === before && useDialogs.getState().shown === 'none') search()
  })
}

/** Says that the home page takes what is pasted or dropped on it. */
export function ImportLine() {
  const reading = usePendingPastes()
  useEffect(() => {
    const onPaste = (event: ClipboardEvent): void => {
      const opened = openPasted(event)
      if (!opened) return
      usePendingPastes.setState((count) => count + 1)
      void opened.finally(() => usePendingPastes.setState((count) => count - 1))
    }
    addEventListener('paste', onPaste)
    return () => {
      removeEventListener('paste', onPaste)
      usePastedSearch.setState('')
    }
  }, [])
  return (
    <p className="import-line">
      <b role="status">{reading > 0 && 'Reading what you pasted…'}</b>
      Or paste a configuration, recorded load, Mermaid diagram or link here. You can also drop or{' '}
      <button type="button" onClick={() => pickFiles((files) => void openFiles(files))}>
        open a file
      </button>
      .
    </p>
  )
}
