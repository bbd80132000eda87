import type { AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import type { Importer } from '../../../../contract/tools.ts'
import { countCharacters, hasMatch } from '../../../../formats/syntax/project.ts'
import { rankImporters } from '../../../../scenario/config/best-fit.ts'
import {
  findImporters,
  type ImportError,
  type ImporterMatch,
  importText,
  loadPasteImporters,
  mayBelongElsewhere,
} from '../../../../scenario/config/import.ts'
import { findMatchingLab } from '../../../../scenario/config/matching-lab.ts'
import { MAX_FILE_LENGTH } from '../../../../scenario/sharing/file.ts'
import { type ImportTarget, openDialog } from '../../../state/page/dialogs.ts'
import { fetchLabs, useLoadedLabs } from '../../../state/session/loaded-labs.ts'
import { getOpenLab, openLab } from './open-lab.ts'
import { openMatchingLab } from './open-matching-lab.ts'
import { type ChosenProject, readProject } from './read-project.ts'
import { fetchLabsForText } from './reading-labs.ts'

/** Opens an importer's dialog with the project. A configuration is read before its lab opens. */
export function openImport({ lab, source }: Pick<ImporterMatch, 'lab' | 'source'>, project: ChosenProject): void {
  const importer = useLoadedLabs.getState().tools[lab.id]?.importers?.find(({ key }) => key === source)
  // A recorded load is added to the lab's run, so it needs that run.
  if (importer?.group !== 'mechanism') void openLab(lab)
  openDialog({ shown: 'import', lab, source, ...project })
}

const loadAllImporters = async (): Promise<readonly Importer<Params>[]> =>
  (await Promise.all((await fetchLabs()).map(loadPasteImporters))).flat()

/** Selects the files for the current lab's importers, or else for those of any lab. */
async function readDropped(files: readonly File[], importers: readonly Importer<Params>[]): Promise<ChosenProject> {
  const project = await readProject(files, importers)
  if (project.skipped.length === 0) return project
  const read = await importText(importers, project.files)
  return 'failed' in read && mayBelongElsewhere(read) ? readProject(files, await loadAllImporters()) : project
}

async function listImports(project: ChosenProject, labs: readonly AnyLab[]): Promise<readonly ImportTarget[]> {
  const { files } = project
  return (await rankImporters(files, await findImporters(files, labs, loadPasteImporters))).map((match) => ({
    title: match.lab.title,
    note: `Reads ${match.what}. ${match.lab.question}`,
    open: () => openImport(match, project),
  }))
}

/**
 * Lists the imports that accept a project, the best fit first: those of the open lab, or else those of all labs.
 * Without any, it returns the error, or undefined if nothing recognised the files.
 */
export async function findImports(dropped: readonly File[]): Promise<readonly ImportTarget[] | string | undefined> {
  const lab = getOpenLab()
  const importers = lab ? await loadPasteImporters(lab) : []
  const project = await readDropped(dropped, importers)
  const { files } = project
  if (countCharacters(files) > MAX_FILE_LENGTH || !hasMatch(files, /\S/)) return undefined
  const here = await importText(importers, files)
  if ('failed' in here && here.cause === 'content') return toMessage(here)
  const own = await listImports(project, lab ? [lab] : [])
  if (own.length > 0) return own
  const found = await listImports(project, await fetchLabsForText(files))
  if (found.length > 0) return found
  const matching = findMatchingLab(files, await fetchLabs())
  if (matching) return [{ title: matching.lab.title, note: matching.summary, open: () => openMatchingLab(matching) }]
  const read = await importText(await loadAllImporters(), files)
  return 'failed' in read && read.cause !== 'format' ? toMessage(read) : undefined
}

const toMessage = ({ failed }: ImportError): string => `${failed} Nothing was changed.`
