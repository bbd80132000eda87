// Searches a configuration's breaking points in every lab that can read it, and merges the results into one list.
import type { AnyLab } from '../contract/lab.ts'
import { toFiles } from '../formats/syntax/project.ts'
import { loadImportRules } from '../labs/breaking-point-catalog.ts'
import { nameEntry } from '../scenario/breaking-points/citation.ts'
import { isConfigured, selectConfigured } from '../scenario/breaking-points/list.ts'
import { explainUnreadText, findChosenEntry, importIntoLabs } from '../scenario/config/every-lab.ts'
import { quoteUntrusted } from '../scenario/notice.ts'
import { pick } from '../scenario/setting-changes.ts'
import type { ConfigOptions, ConfigReport } from './breaking-point-types.ts'
import { type LabSearch, loadLabsWithBreakingPoints, mergeSearches, searchRequest } from './breaking-points.ts'
import { SetpointError } from './error.ts'
import type { Execution } from './execution.ts'
import type { Imported, RunRequest } from './request.ts'

type Resolve = (lab: AnyLab, options: ConfigOptions & { readonly imported: Imported }) => Promise<RunRequest>

/** Each value in `set` applies to every lab that has its key. Throws `SetpointError` if no lab reads the text. */
export async function searchConfig(
  text: string,
  { name, onWarning, set = {}, site }: ConfigOptions,
  execution: Execution,
  resolve: Resolve,
): Promise<ConfigReport> {
  const labs = await loadLabsWithBreakingPoints()
  const chosen = name === undefined ? undefined : await findChosenEntry(labs, text, name)
  if (name !== undefined && !chosen)
    throw new SetpointError(`The configuration has no entry named ${quoteUntrusted(name)}.`, 'INVALID_CONFIG')
  const { imports, rejections } = await importIntoLabs(labs, text, chosen)
  if (imports.length === 0)
    throw new SetpointError(
      rejections.join('\n') ||
        (await explainUnreadText(labs, text)) ||
        'No lab with breaking points reads this text. Pass it to importConfig to see why.',
      'INVALID_CONFIG',
    )
  const unknown = Object.keys(set).find((key) => !imports.some(({ lab }) => Object.hasOwn(lab.params, key)))
  if (unknown !== undefined)
    throw new SetpointError(`No lab that reads this text has a parameter ${quoteUntrusted(unknown)}.`)
  for (const message of rejections) onWarning?.(message)
  const readers = await Promise.all(imports.map(async (each) => ({ ...each, rules: await loadImportRules(each.lab) })))
  const searches: LabSearch[] = []
  for (const { lab, notices, ...imported } of selectConfigured(readers, (each) =>
    isConfigured(each.rules.breakingPoints, each),
  )) {
    const warn = (message: string): void => onWarning?.(`${lab.id}: ${message}`)
    for (const notice of notices) warn(notice)
    const request = await resolve(lab, {
      imported,
      site,
      onWarning: warn,
      set: pick(set, (key) => Object.hasOwn(lab.params, key)),
    })
    searches.push({ request, entry: nameEntry(imported.reads), ...(await searchRequest(request, execution)) })
  }
  const { notices, report } = await mergeSearches(searches, labs, [toFiles(text)], name !== undefined)
  for (const notice of notices) onWarning?.(notice)
  return report
}
