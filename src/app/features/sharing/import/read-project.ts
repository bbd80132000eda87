import type { Params } from '../../../../contract/param.ts'
import type { Importer } from '../../../../contract/tools.ts'
import { groupFiles, joinFiles } from '../../../../formats/syntax/project.ts'
import { importText } from '../../../../scenario/config/import.ts'
import { readFileText } from '../../../ui/file-text.ts'

/** The text of one configuration, and the names of the chosen files that are not part of it. */
export interface Project {
  readonly text: string
  readonly skipped: readonly string[]
}

/** Joins the files of one format. Among several formats, it takes the first that an importer recognises. */
export async function readProject(chosen: readonly File[], importers: readonly Importer<Params>[]): Promise<Project> {
  const files = await Promise.all(chosen.map(async (file) => ({ name: file.name, text: await readFileText(file) })))
  const projects = groupFiles(files).map((group) => ({
    text: joinFiles(group),
    skipped: files.flatMap((file) => (group.includes(file) ? [] : file.name)),
  }))
  for (const project of projects.length > 1 ? projects : []) {
    const read = await importText(importers, project.text)
    if (!('failed' in read) || read.cause === 'content') return project
  }
  return projects[0] ?? { text: '', skipped: [] }
}
