import type { Params } from '../../../../contract/param.ts'
import type { Importer } from '../../../../contract/tools.ts'
import { locateInFiles } from '../../../../formats/syntax/project.ts'
import {
  findImporters,
  type ImporterMatch,
  importText,
  loadImporters,
  mayBelongElsewhere,
} from '../../../../scenario/config/import.ts'
import { presetLink } from '../../../../scenario/sharing/codec.ts'
import { MAX_FILE_LENGTH } from '../../../../scenario/sharing/file.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { usePage } from '../../../state/routing/navigation.ts'
import { fetchLabs } from '../../../state/session/loaded-labs.ts'
import { getOpeningPreset } from '../../../state/session/scenario-edits.ts'
import { useSession } from '../../../state/session/session.ts'
import { type Project, readProject } from './read-project.ts'

/** Finds importers that accept the text. Tries the current lab first, then loads all labs. */
export async function findMatchingImporters(text: string): Promise<readonly ImporterMatch[]> {
  const { lab } = useSession.getState()
  const here = await findImporters(text, lab ? [lab] : [])
  return here.length > 0 ? here : findImporters(text, await fetchLabs())
}

/** Navigates to an importer's lab and opens its dialog with the text. */
export function openImport({ lab, source }: ImporterMatch, text: string, skipped: readonly string[] = []): void {
  if (usePage.getState().page.kind !== 'lab' || useSession.getState().lab?.id !== lab.id)
    location.hash = presetLink(lab.id, getOpeningPreset(lab))
  openDialog({ shown: 'import', source, text, skipped })
}

const loadAllImporters = async (): Promise<readonly Importer<Params>[]> =>
  (await Promise.all((await fetchLabs()).map(loadImporters))).flat()

/** Selects the files for the current lab's importers, or else for those of any lab. */
async function readDropped(files: readonly File[], importers: readonly Importer<Params>[]): Promise<Project> {
  const project = await readProject(files, importers)
  if (project.skipped.length === 0) return project
  const read = await importText(importers, project.text)
  return 'failed' in read && mayBelongElsewhere(read) ? readProject(files, await loadAllImporters()) : project
}

/**
 * Opens a project with the first importer that accepts it, unless one of the current lab rejects its content. Returns an
 * error on failure: `scenarioError` if the file is not recognised as anything else.
 */
export async function importFile(files: readonly File[], scenarioError: string): Promise<string | undefined> {
  const { lab } = useSession.getState()
  const importers = lab ? await loadImporters(lab) : []
  const { skipped, text } = await readDropped(files, importers)
  if (text.length > MAX_FILE_LENGTH || text.trim() === '') return scenarioError
  const here = await importText(importers, text)
  if ('failed' in here && here.cause === 'content') return `${locateInFiles(here.failed, text)} Nothing was changed.`
  const [importer] = await findMatchingImporters(text)
  if (importer) {
    openImport(importer, text, skipped)
    return undefined
  }
  const read = await importText(await loadAllImporters(), text)
  return 'failed' in read && read.cause !== 'format'
    ? `${locateInFiles(read.failed, text)} Nothing was changed.`
    : scenarioError
}
