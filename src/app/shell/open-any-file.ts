import { DIAGRAM_HEADER } from '../../contract/design/fenced-diagrams.ts'
import { MAX_DESIGN_LENGTH } from '../../contract/param.ts'
import { isSystem } from '../../contract/system/lab.ts'
import { EncodingError } from '../../scenario/encoding.ts'
import { sizeLimitNotice } from '../../scenario/notice.ts'
import { MAX_FILE_LENGTH } from '../../scenario/sharing/file.ts'
import { type ImportTarget, openDialog } from '../state/page/dialogs.ts'
import { usePage } from '../state/routing/navigation.ts'
import { openFile } from '../state/routing/open-file.ts'
import { keepPaused } from '../state/run/keep-paused.ts'
import { showNotice, useSession } from '../state/session/session.ts'
import { readFileText } from '../ui/file-text.ts'
import { findLinkFragment } from './pasted-link.ts'

/** Docker Compose and Kong files also have `services`, but neither `traffic` nor `queues`. */
const looksLikeSystem = (text: string): boolean =>
  /^(services| *"services"):/m.test(text) && /^(traffic|queues| *"(traffic|queues)"):/m.test(text)

/** An address, or the fragment of one. */
const LINK = /^<?(?:https?:\/\/|file:\/\/|#\/)\S*$/

const READS = 'Setpoint reads configurations, recorded load, Mermaid diagrams, and its own files and links.'

const loadBuilder = () => import('../features/builder/system/files.ts')

/** Opens a link's fragment on this site, whichever site the link names. */
function openLink(link: string): void {
  const fragment = findLinkFragment(link, location.origin)
  if (fragment) location.hash = fragment
  else
    showNotice('This is not a link to Setpoint, and nothing is downloaded.', [
      'Paste the contents of the file instead.',
    ])
}

/** Returns the places that can read some files, or else why none can, or undefined if nothing recognised them. */
async function listImportTargets(
  text: string,
  all: readonly File[],
): Promise<readonly ImportTarget[] | string | undefined> {
  const listSystems = async (): Promise<readonly ImportTarget[]> => (await loadBuilder()).listSystemImports(text, all)
  // A diagram among manifests belongs to a ConfigMap or an annotation.
  if (DIAGRAM_HEADER.test(text) && !/^kind:/m.test(text)) {
    const [systems, { listDiagramTargets }] = await Promise.all([
      listSystems(),
      import('../features/play/design/import-targets.ts'),
    ])
    return text.length > MAX_FILE_LENGTH ? systems : listDiagramTargets(text, systems)
  }
  const importing = import('../features/sharing/import/find-importers.ts')
  // The dialog loads while the text is read. A load error is reported when it opens.
  import('../features/sharing/import/ImportDialog.tsx').catch(() => undefined)
  const imports = await (await importing).findImports(all)
  if (typeof imports !== 'object') {
    const systems = await listSystems()
    return systems.length > 0 ? systems : imports
  }
  // The preview offers the other places, but it can pass on only its own text, and a system needs all the files.
  const systems = all.length > 1 && usePage.getState().page.kind !== 'lab' ? await listSystems() : []
  return systems.length > 0 ? [...imports, ...systems] : imports.slice(0, 1)
}

/**
 * Opens a file as a scenario, a sequence, a link, a system, a diagram or a configuration. `isSearch` is silent if it is
 * none.
 */
export async function openAnyFile(file: File, all: readonly File[], isSearch: boolean): Promise<void> {
  // On a slow device, a playing run leaves the reading almost no time.
  const release = keepPaused()
  try {
    await openByContent(file, all, isSearch)
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error
    showNotice(`${error.message} Nothing was changed.`)
  } finally {
    release()
  }
}

async function openByContent(file: File, all: readonly File[], isSearch: boolean): Promise<void> {
  const error = await openFile(file)
  if (error === undefined) return
  // A dropped folder is not in `all` and has no text. With several files, the import itself reports unreadable ones.
  const text = all.includes(file)
    ? await (all.length > 1 ? readFileText(file).catch(() => '') : readFileText(file))
    : ''
  if (text.includes('"setpointSequence"')) {
    const { presentSequenceFile } = await import('../features/sharing/present/actions.ts')
    if (await presentSequenceFile(file)) return
  }
  if (LINK.test(text.trim())) return openLink(text.trim())
  if (looksLikeSystem(text)) return void (await (await loadBuilder()).openSystem(text))
  const isBuilding = usePage.getState().page.kind === 'lab' && isSystem(useSession.getState().lab)
  // A damaged scenario file keeps its own error, and so does a backup.
  const isOwnFile = /"(lab|setpointBackup)":/.test(text)
  if (isBuilding && !isOwnFile) return (await loadBuilder()).importFiles(all)
  const found = await listImportTargets(text, all)
  if (typeof found === 'object' && found.length > 0)
    return found.length === 1 || found[0]!.isClearWinner
      ? found[0]!.open()
      : openDialog({ shown: 'importTarget', choices: found })
  if (isSearch) return
  if (found) showNotice(typeof found === 'string' ? found : sizeLimitNotice(MAX_DESIGN_LENGTH))
  else if (isOwnFile || file.size === 0 || text.length > MAX_FILE_LENGTH) showNotice(error)
  else showNotice('No lab can read this text. Nothing was changed.', [READS])
}
