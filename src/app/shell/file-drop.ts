import { useDialogs } from '../state/page/dialogs.ts'
import { createRetryActions } from '../state/page/history.ts'
import { showNotice } from '../state/session/session.ts'
import { listDroppedFiles } from '../ui/folders.ts'
import { isAssetLoadError } from '../ui/module-loading.ts'

/**
 * Opens a scenario, sequence, system or configuration file dropped on the page. Open dialogs handle their own drops.
 */
export function handleDroppedFiles(): void {
  addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault()
  })
  addEventListener('drop', (event) => {
    const [file] = event.dataTransfer?.files ?? []
    if (!file || event.defaultPrevented) return
    // Stops the browser from navigating to the file.
    event.preventDefault()
    if (useDialogs.getState().shown !== 'none') return
    void listDroppedFiles(event.dataTransfer!).then((all) => openDroppedFile(file, all))
  })
}

/**
 * Opens a file of any supported kind, and reports a failure unless it is also a search. Only imports read `all` files.
 */
export async function openDroppedFile(file: File, all: readonly File[] = [file], isSearch = false): Promise<void> {
  try {
    const { openAnyFile } = await import('./open-any-file.ts')
    await openAnyFile(file, all, isSearch)
  } catch (failure) {
    if (isAssetLoadError(failure))
      showNotice('The import could not be loaded.', ['Nothing was changed.'], createRetryActions(undefined))
    else showNotice('This file could not be read. Nothing was changed.')
  }
}
