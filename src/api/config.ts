import { formatList } from '../base/word-list.ts'
import type { AnyLab } from '../contract/lab.ts'
import { applyDependentBounds, type ParamValues } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { asSystem, requireSystem } from '../contract/system/lab.ts'
import type { SpecFile, SpecImportOptions } from '../contract/system/spec-import.ts'
import type { ImportInput, ImportQuestion } from '../contract/tools.ts'
import type { ProjectFile } from '../formats/syntax/project.ts'
import { loadImportRules } from '../labs/breaking-point-catalog.ts'
import type { ImportedText } from '../scenario/config/edit/imported-text.ts'
import { type RenderedExport, renderExport } from '../scenario/config/export.ts'
import {
  findImporters,
  importText,
  isOversized,
  listRuleNotices,
  listSources,
  loadImporters,
  mayBelongElsewhere,
  type TextImport,
} from '../scenario/config/import.ts'
import { findMatchingLab, type MatchingLab } from '../scenario/config/matching-lab.ts'
import { areAllComplete, describeSkipped, selectFiles } from '../scenario/config/project-files.ts'
import { withImpliedSettings } from '../scenario/implied-settings.ts'
import { quoteUntrusted } from '../scenario/notice.ts'
import { toIntervention } from '../scenario/run.ts'
import { getOverrides, isTunable } from '../scenario/scenario.ts'
import { pick } from '../scenario/setting-changes.ts'
import { encodeOutgoingLink } from '../scenario/sharing/outgoing.ts'
import { SetpointError } from './error.ts'
import { suggestionSuffix } from './notation.ts'
import type { Imported, RunRequest } from './request.ts'
import type { Settings } from './types.ts'

/** A configuration's text or files. */
interface ConfigText {
  readonly input: ImportInput
  /** What messages call it, such as its path. */
  readonly label: string
  /** The name of the entry to import, if the file configures several, such as one of its circuit breakers. */
  readonly wanted: string | undefined
}

/** Says how to answer, as in: Which run is the load? Choose with --import 'file#run=1' for “One run: run 1”. */
function describeQuestion({ answers, text }: ImportQuestion): string {
  const examples = answers.filter((_, index) => index < 2 || index === answers.length - 1)
  const options = examples.map(({ label, name }) => `'file#${name.slice(0, 200)}' for “${label}”`)
  return `${text} Choose with --import ${options.join(', or ')}.`
}

export const describeMatchingLab = ({ advice, lab, scenario, summary }: MatchingLab): string =>
  `${summary} ${advice} Start from this link: #${encodeOutgoingLink({ scenario, breakpoints: [] }, lab)}`

/** Runs the lab's importers from `load`. If none reads the text, throws `SetpointError` and names a lab that can. */
export async function readConfig(
  { lab, notation }: RunRequest,
  { input, label, wanted }: ConfigText,
  loadAllLabs: () => Promise<readonly AnyLab[]>,
  load = loadImporters,
) {
  if (asSystem(lab)?.importSpec) throw invalidConfig(`${label}: a system’s files are imported with importSystem.`)
  const importers = await load(lab)
  const read = await importText(importers, input, wanted)
  if ('failed' in read) {
    const others = mayBelongElsewhere(read) ? (await loadAllLabs()).filter((item) => item !== lab) : []
    const [other] = await findImporters(input, others, load)
    if (other)
      throw invalidConfig(`${label} contains ${other.what}: import it with ${notation.options.lab} ${other.lab.id}.`)
    const matching = read.cause === 'syntax' ? findMatchingLab(input, [lab, ...others]) : undefined
    if (matching) throw invalidConfig(`${label}: ${describeMatchingLab(matching)}`)
    if (importers.length === 0) throw invalidConfig(`${label}: ${lab.id} does not support imports.`)
    const [, line] = /\bline (\d+)/i.exec(read.failed) ?? []
    throw invalidConfig(`${label}: ${read.failed}`, line === undefined ? undefined : Number(line))
  }
  if (wanted !== undefined && !read.some(({ names }) => names))
    throw invalidConfig(`Cannot select “${wanted}” because ${label} has no named entries.`)
  return {
    set: Object.assign({}, ...read.map(({ set }) => set)) as ParamValues,
    imports: read,
    notices: read
      .flatMap(({ notices, question }) => (question ? [...notices, describeQuestion(question)] : notices))
      .concat(await listRuleNotices(input, read)),
    candidates: read.flatMap(
      ({ candidates = [], question }) => question?.answers.map(({ name }) => name) ?? candidates,
    ),
    name: wanted ?? read.findLast(({ names }) => names?.[0] !== undefined)?.names?.[0],
  }
}

/** More names would bury the notice that follows them. */
const MAX_LABEL_FILES = 6

type ConfigFile = ProjectFile & Pick<ConfigText, 'wanted'>
type ConfigResult = Awaited<ReturnType<typeof readConfig>> & { readonly texts?: readonly ImportedText[] }

const toNotice = (notice: string, candidates: string[] = []): ConfigResult => ({
  set: {},
  imports: [],
  name: undefined,
  candidates,
  notices: [notice],
})

/** Says so if a group of files changes settings that earlier files gave. */
function describeOverrides(
  group: readonly ConfigFile[],
  own: readonly ConfigResult[],
  earlier: readonly ConfigResult[],
): readonly ConfigResult[] {
  const before: ParamValues = Object.assign({}, ...earlier.map(({ set }) => set))
  const changed = own.flatMap(({ set }) => Object.keys(set).filter((key) => key in before && before[key] !== set[key]))
  const notice = `${group.map(({ name }) => name).join(', ')}: This overrides ${formatList(changed, 5)} from an earlier file.`
  if (changed.length === 0) return []
  // The order of files that came with their folder is no choice of the user's.
  if (!group.every(({ isInFolder }) => isInFolder)) return [toNotice(notice)]
  const files = [...earlier, ...own].flatMap(({ texts = [] }) => texts.map((text) => text.files.at(-1)!.name))
  return [toNotice(notice, [...new Set(files)])]
}

/**
 * Reads the files that apply in order, and those of one format together. Each notice starts with the names of its
 * files.
 */
export async function readConfigFiles(
  request: RunRequest,
  files: readonly ConfigFile[],
  loadAllLabs: () => Promise<readonly AnyLab[]>,
  load = loadImporters,
) {
  async function readGroup(group: readonly ConfigFile[]) {
    const selecting = group.filter(({ wanted }) => wanted !== undefined)
    const results: ConfigResult[] = []
    for (const { name, wanted } of selecting.length > 0 ? selecting : group.slice(-1)) {
      const distinct = [...new Map(group.map((file) => [file.name, file])).values()]
      const names = distinct.map((file) => file.name)
      const label = names.length > MAX_LABEL_FILES ? formatList(names, 2) : names.join(', ')
      // Among entries of one name, that of the selecting file takes precedence.
      const input = distinct.toSorted((a, b) => Number(a.name === name) - Number(b.name === name))
      const read = await readConfig(request, { input, label, wanted }, loadAllLabs, load)
      const source = wanted === undefined ? label : `${label}#${wanted}`
      const configs = read.imports.filter(({ importer }) => importer.group === 'mechanism')
      const texts = configs.map(({ importer }) => ({ importer, files: input, wanted }))
      // A file can be given twice, the second time to select an entry.
      const isSelected = wanted === undefined && files.some((file) => file.name === name && file.wanted !== undefined)
      const candidates = isSelected ? [] : read.candidates
      results.push({ ...read, candidates, texts, notices: read.notices.map((notice) => `${source}: ${notice}`) })
    }
    return results
  }
  const results: ConfigResult[] = []
  const namesOf = (some: readonly ConfigFile[]): string[] => some.map(({ name }) => name)
  const importers = files.length > 0 ? await loadImporters(request.lab) : []
  const { candidates: undecided, groups, inactive, skipped } = await selectFiles(files, importers)
  const profiles = `Nothing activates the profile of ${formatList(namesOf(inactive), 5)}. To use one, import its file too.`
  if (groups.length === 0 && inactive.length > 0)
    throw invalidConfig(`No active file has settings for ${request.lab.id}. ${profiles}`)
  if (skipped.length > 0) results.push(toNotice(describeSkipped(namesOf(skipped)), namesOf(undecided)))
  if (inactive.length > 0) results.push(toNotice(profiles))
  for (const group of groups) {
    try {
      const read = await readGroup(group)
      results.push(...describeOverrides(group, read, results), ...read)
    } catch (error) {
      if (group.length === 1 || !(error instanceof SetpointError)) throw error
      if (isOversized(group) && !(await areAllComplete(group, importers))) throw error
      // Files that are each complete remain valid, even if they contradict each other.
      const alone = await Promise.all(group.map((file) => readGroup([file]))).catch(() => undefined)
      if (!alone) throw error
      results.push(toNotice(`${error.message} Each file was read alone instead.`), ...alone.flat())
    }
  }
  return results
}

/** Builds a system's YAML from files. Throws `SetpointError` if they give no valid system. */
export async function readSystem(lab: AnyLab, files: readonly SpecFile[], options: SpecImportOptions) {
  const { samplingRate = 1 } = options
  if (!(samplingRate > 0 && samplingRate <= 1))
    throw new SetpointError('The sampling rate must be a ratio above 0 and at most 1, such as 0.1 for 10%.')
  const read = await requireSystem(lab).importSpec!(files, options)
  if (!('failed' in read)) return read
  const [, line] = /\bline (\d+)/i.exec(read.failed) ?? []
  throw invalidConfig(read.failed, line === undefined ? undefined : Number(line))
}

const invalidConfig = (message: string, line?: number) => new SetpointError(message, 'INVALID_CONFIG', line)

const isConfig = (imported: Imported | Settings): imported is Imported => typeof imported.settings === 'object'

/** Normalises the API option `imported`, which may be the result of `importConfig` or plain settings. */
export async function toImported(lab: AnyLab, imported: Imported | Settings): Promise<Imported> {
  if (isConfig(imported) && 'rules' in imported) return imported
  const { candidates, settings, sources }: Imported = isConfig(imported)
    ? imported
    : { settings: imported, sources: {} }
  const isMechanism = Object.keys(settings).some((key) => isTunable(lab, key))
  return { candidates, settings, sources, rules: isMechanism ? await loadImportRules(lab) : undefined }
}

/**
 * Merges several imports; a later one overrides an earlier one. With `tracesSources`, it also works out which values a
 * file states and which are its program's defaults.
 */
export async function combineImports(
  lab: AnyLab,
  imports: readonly TextImport[],
  tracesSources: boolean,
): Promise<Imported> {
  const sources = tracesSources
    ? await Promise.all(imports.map((each) => each.findSources()))
    : imports.map(listSources)
  return {
    settings: Object.assign({}, ...imports.map(({ set }) => set)),
    sources: Object.assign({}, ...sources),
    reads: imports,
    rules: imports.some(({ importer }) => importer.group === 'mechanism') ? await loadImportRules(lab) : undefined,
  }
}

/**
 * Returns the settings that an API client must pass as `set` to reproduce an import: those from the files, and any
 * other that differs at some time between the run `before` the import and the run `after` it.
 */
export function listImportedSettings(before: RunRequest, after: RunRequest, imported: ParamValues): ParamValues {
  const { lab } = before
  const { acts, params } = before.shared.scenario
  const result = after.shared.scenario
  const changedBy = (list: readonly PlannedAct[]) =>
    list.flatMap((act) => Object.keys(toIntervention(lab, act).set ?? {}))
  const stillChanged = changedBy(result.acts)
  const fixed = changedBy(acts).filter((key) => !stillChanged.includes(key))
  const settings = pick(
    result.params,
    (key) =>
      key in imported ||
      after.imported?.sources[key] === 'unread' ||
      fixed.includes(key) ||
      result.params[key] !== params[key],
  )
  // In `set`, some parameters imply values for others. An import leaves those as they are, so it has to state them.
  const affected = Object.keys(withImpliedSettings(lab, settings, params))
  return Object.fromEntries(affected.map((key) => [key, result.params[key]!]))
}

/** Returns the settings after the acts up to the request's position. */
export function settingsAtPosition({ lab, shared }: RunRequest): ParamValues {
  let { params } = shared.scenario
  for (const act of shared.scenario.acts.filter(({ at }) => at <= shared.position.time)) {
    params = applyDependentBounds(lab.params, { ...params, ...toIntervention(lab, act).set } as ParamValues)
  }
  return params
}

/** Exports the settings at the request's position. Throws `SetpointError` for an unknown format. */
export async function writeConfig(request: RunRequest, format: string, name?: string): Promise<RenderedExport> {
  const { lab, shared } = request
  const { exporters } = await lab.loadTools()
  const keys = exporters.map(({ key }) => key)
  const exporter = exporters[keys.indexOf(format)]
  if (!exporter)
    throw new SetpointError(`${lab.id} has no export format ${quoteUntrusted(format)}${suggestionSuffix(format, keys)}`)
  return renderExport(lab, exporter, settingsAtPosition(request), { name, run: getOverrides(shared) && 'A' })
}
