import { isSystem } from '../../contract/system/lab.ts'
import { useDialogs } from '../state/page/dialogs.ts'
import { createRetryActions } from '../state/page/history.ts'
import { openFile, usePage } from '../state/routing/navigation.ts'
import { showNotice, useSession } from '../state/session/session.ts'
import { readFileText } from '../ui/file-text.ts'
import { listDroppedFiles } from '../ui/folders.ts'
import { isAssetLoadError, loadModule } from '../ui/module-loading.ts'

/** Opens a scenario, sequence, system or configuration file dropped on the page. Open dialogs handle their own drops. */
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

/** Docker Compose and Kong files also have `services`, but neither `traffic` nor `queues`. */
const looksLikeSystem = (text: string): boolean =>
  /^(services| *"services"):/m.test(text) && /^(traffic|queues| *"(traffic|queues)"):/m.test(text)

/** Opens a file of any supported kind, and reports a failure as a notice. Only imports read `all` files. */
export async function openDroppedFile(file: File, all: readonly File[] = [file]): Promise<void> {
  const error = await openFile(file)
  if (error === undefined) return
  try {
    const { presentSequenceFile } = await loadModule(() => import('../features/sharing/present/actions.ts'))
    if (await presentSequenceFile(file)) return
    // A folder is not among its files, and has no text.
    const text = all.includes(file) ? await readFileText(file) : ''
    if (looksLikeSystem(text))
      return void (await (await loadModule(() => import('../features/builder/system/files.ts'))).openSystem(text))
    const isBuilding = usePage.getState().page.kind === 'lab' && isSystem(useSession.getState().lab)
    // A damaged scenario file keeps its own error.
    if (isBuilding && !text.includes('"lab":'))
      return (await loadModule(() => import('../features/builder/system/files.ts'))).importFiles(all)
    const { importFile } = await loadModule(() => import('../features/sharing/import/find-importers.ts'))
    const importError = await importFile(all, error)
    if (importError) showNotice(importError)
  } catch (failure) {
    if (isAssetLoadError(failure))
      showNotice('The import could not be loaded.', ['Nothing was changed.'], createRetryActions(undefined))
    else showNotice(error)
  }
}
