import { loadSandboxFor } from '../contract/design/code-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import { asSystem, isSystem } from '../contract/system/lab.ts'
import { ResourceLimitError } from '../experiment/limit-diagnosis.ts'
import { loadAllLabs } from '../labs/catalog.ts'
import { getOverrides } from '../scenario/scenario.ts'
import { withDisplayOptions } from '../scenario/sharing/bookmark.ts'
import { serializeScenarioFile } from '../scenario/sharing/file.ts'
import { describeFailedRuns } from '../scenario/sweep/sweep-analysis.ts'
import type { FixReport } from '../system/analysis/fixes/report.ts'
import { DEFAULT_WEAK_POINT_TRIAL } from '../system/analysis/weak-points/search.ts'
import type { AnswerSource, CheckedAnswer, CheckOptions, GradebookRow } from './answer-types.ts'
import type { CheckedClass } from './answers/check.ts'
import { loadCourse } from './answers/course.ts'
import type { BreakingPointOptions, BreakingPointReport, ConfigOptions, ConfigReport } from './breaking-point-types.ts'
import { combineImports, listImportedSettings, readConfig, readSystem, toImported, writeConfig } from './config.ts'
import { SetpointError } from './error.ts'
import { Execution } from './execution.ts'
import { findFixes, toFixesJson } from './fixes.ts'
import { rejectGuessedSettings, rememberGuesses } from './guessed-settings.ts'
import type { ImportedSystem, ImportSystemOptions, SystemFile } from './import-types.ts'
import { rememberReads, withReads } from './imported-reads.ts'
import { loadInput } from './input.ts'
import { linkTo } from './link.ts'
import { fromLabAlone, type LoadedScenario } from './load.ts'
import type { Notation } from './notation.ts'
import { runParameterSweep, toRecords } from './parameter-sweep.ts'
import { type Imported, listActiveWarnings, listGuessNotes, type RunRequest, resolveRequest } from './request.ts'
import { createReview, writeProvisional } from './review.ts'
import type { ReviewOptions, ReviewResult } from './review-types.ts'
import {
  answerFile,
  answerSources,
  isPlainObject,
  optionSchemas,
  singleAnswer,
  systemFilesSchema,
  text as textSchema,
  validate,
} from './schemas.ts'
import {
  describeExceededLimit,
  describeViolation,
  executeRun,
  listRunLengthWarnings,
  summarizeRun,
  toPrintedRun,
  withEarlyEnd,
  withPrintedLength,
  withTrialUntil,
} from './single-run.ts'
import { checkGoals, compareRuns, countPlannedRuns, runGoalTrial } from './trials.ts'
import type {
  ExportedConfig,
  ExportOptions,
  FixOptions,
  FixResult,
  ImportedConfig,
  ImportOptions,
  Input,
  LabInfo,
  LinkOptions,
  RunOptions,
  RunResult,
  SweepOptions,
  SweepResult,
  WeakPointOptions,
  WeakPointResult,
} from './types.ts'
import { listUnreadWarnings, requireChosenEntry } from './unread.ts'
import { searchWeakPoints, toWeakPointsJson } from './weak-points.ts'

export type * from './answer-types.ts'
export type * from './breaking-point-types.ts'
// biome-ignore lint/performance/noBarrelFile: this is the package's entry point
export { SetpointError, type SetpointErrorCode } from './error.ts'
export type * from './import-types.ts'
export type * from './review-types.ts'
export type * from './story-types.ts'
export type * from './types.ts'
export type * from './weakness-types.ts'

/**
 * Runs a scenario with its goals and comparison, and returns what `setpoint-sim --json` prints. A missed goal or a
 * violated invariant is part of the result and does not throw.
 */
export async function run(input: Input, options: RunOptions = {}): Promise<RunResult> {
  const checked = validate(optionSchemas.run, options, 'options') as RunOptions
  const execution = new Execution(checked)
  const { until, ...rest } = checked
  const request = await prepare(
    input,
    until === 'settled' ? { ...rest, untilSettled: true } : { ...rest, until },
    execution,
  )
  rejectGuessedSettings(request, options)
  if (checked.seeds !== undefined && !request.shared.goals && !getOverrides(request.shared))
    throw new SetpointError('options.seeds has no effect without goals or versus.')
  for (const message of listUnreadWarnings(request)) checked.onWarning?.(message)
  execution.plan(countPlannedRuns(request))
  const printed = toPrintedRun(request)
  const finished = await withEarlyEnd(printed, await executeRun(printed, execution), execution)
  const exceeded = describeExceededLimit(printed, finished)
  if (exceeded) throw new SetpointError(exceeded, 'LIMIT_EXCEEDED')
  const repeated = withPrintedLength(request, finished)
  const measured = await runGoalTrial(repeated, execution)
  const goals = await checkGoals(repeated, measured, execution)
  const comparison = await compareRuns(repeated, execution).catch((error: unknown) => {
    throw error instanceof ResourceLimitError ? new SetpointError(error.message, 'LIMIT_EXCEEDED') : error
  })
  const skipped = listRunLengthWarnings(printed, finished, goals?.sweep.until)
  for (const message of [...skipped, ...(goals?.notices ?? []), ...finished.violations.map(describeViolation)])
    checked.onWarning?.(message)
  return asJson<RunResult>({ ...summarizeRun(printed, finished), ...goals?.json, ...comparison?.json })
}

/** Runs a scenario with each value of one or two parameters, on several seeds, and finds the best setting. */
export async function sweep(input: Input, options: SweepOptions): Promise<SweepResult> {
  const checked = validate(optionSchemas.sweep, options, 'options') as SweepOptions
  const execution = new Execution(checked)
  const request = await prepare(input, checked, execution)
  rejectGuessedSettings(request, options)
  const axes = Object.entries(checked.vary).map(([name, values]) => ({ name, values }))
  const { table, analysis, caveats } = await runParameterSweep(request, { ...checked, axes }, execution)
  const best = analysis.best?.settings ?? null
  return asJson<SweepResult>({
    rows: toRecords(table),
    best,
    summary: [...analysis.messages, ...caveats, ...listGuessNotes(request)],
  })
}

/**
 * Finds how far the load or a fault can go before a lab's settings fail, as `setpoint-sim --breaking-points --json`
 * does.
 */
export async function findBreakingPoints(
  input: Input,
  options: BreakingPointOptions = {},
): Promise<BreakingPointReport> {
  const checked = validate(optionSchemas.findBreakingPoints, options, 'options') as BreakingPointOptions
  const execution = new Execution(checked)
  const { searchRequest } = await import('./breaking-points.ts')
  const given = await loadInput(input)
  const loaded = isPlainObject(input) && Object.keys(input).join() === 'lab' ? fromLabAlone(given.lab) : given
  const request = withReads(await resolveOptions(loaded, checked, execution, true), options.imported)
  return (await searchRequest(request, execution)).report
}

/**
 * Finds the breaking points of a configuration in every lab that reads it, as `setpoint-sim --import FILE
 * --breaking-points --json` does.
 */
export async function checkConfig(text: string, options: ConfigOptions = {}): Promise<ConfigReport> {
  const checked = validate(optionSchemas.checkConfig, options, 'options') as ConfigOptions
  const execution = new Execution(checked)
  const { searchConfig } = await import('./config-search.ts')
  return searchConfig(validate(textSchema, text, 'text'), checked, execution, (lab, overrides) =>
    resolveOptions(fromLabAlone(lab), overrides, execution, true),
  )
}

/** Injects each single fault into a system and ranks the results, as `setpoint-sim --weak-points --json` does. */
export async function findWeakPoints(input: Input, options: WeakPointOptions = {}): Promise<WeakPointResult> {
  const checked = validate(optionSchemas.findWeakPoints, options, 'options') as WeakPointOptions
  const execution = new Execution(checked)
  const { lab, shared } = requireSystem(await prepare(input, checked, execution), 'findWeakPoints')
  const trial = {
    seeds: checked.seeds ?? DEFAULT_WEAK_POINT_TRIAL.seeds,
    duration: checked.faultDuration,
    screen: checked.screen,
    until: checked.until,
  }
  const names = { search: 'findWeakPoints', until: 'options.until', duration: 'options.faultDuration' }
  const findings = await searchWeakPoints(lab, shared.scenario, trial, names, execution)
  for (const message of [...findings.notices, ...describeFailedRuns(findings.results)]) checked.onWarning?.(message)
  return asJson<WeakPointResult>(toWeakPointsJson(findings))
}

/** Tries standard fixes against a system's faults and ranks those that help, as `setpoint-sim --suggest-fixes` does. */
export async function suggestFixes(input: Input, options: FixOptions = {}): Promise<FixResult> {
  const checked = validate(optionSchemas.suggestFixes, options, 'options') as FixOptions
  const { onFixes, screen, seeds, until } = checked
  const execution = new Execution(checked)
  const { lab, shared } = requireSystem(await prepare(input, checked, execution), 'suggestFixes')
  if (until !== undefined && until < 1000)
    throw new SetpointError('suggestFixes needs an options.until of at least 1s.')
  let reported: FixReport['fixes'] | undefined
  function onUpdate(report: FixReport): void {
    if (report.fixes.length > 0 && report.fixes !== reported)
      onFixes?.(asJson<FixResult>(toFixesJson(lab, report)).fixes)
    reported = report.fixes
  }
  return asJson<FixResult>(
    toFixesJson(lab, await findFixes(lab, shared.scenario, { screen, seeds, until, onUpdate }, execution)),
  )
}

/** Writes a resilience review of a system as Markdown, with its figures, as `setpoint-sim --review --json` does. */
export async function reviewSystem(input: Input, options: ReviewOptions = {}): Promise<ReviewResult> {
  const checked = validate(optionSchemas.reviewSystem, options, 'options') as ReviewOptions
  const execution = new Execution(checked)
  const request = requireSystem(await prepare(input, checked, execution), 'reviewSystem')
  const review = await createReview(request, execution, {
    onProvisional: (provisional) => checked.onProvisional?.(writeProvisional(provisional)),
  })
  return asJson<ReviewResult>(review!)
}

function requireSystem(request: RunRequest, name: string): RunRequest {
  if (isSystem(request.lab)) return request
  throw new SetpointError(`${name} needs a system, not the lab ${request.lab.id}. Pass a system’s text as { system }.`)
}

/** Converts the text of a configuration file or load trace to settings for the input's lab. */
export async function importConfig(input: Input, text: string, options: ImportOptions = {}): Promise<ImportedConfig> {
  const { name: wanted } = validate(optionSchemas.importConfig, options, 'options')
  const config = { input: validate(textSchema, text, 'text'), label: 'The configuration', wanted }
  const request = await prepare(input, { until: 0 })
  const { candidates, imports, notices, name } = await readConfig(request, config, loadAllLabs)
  const imported = await combineImports(request.lab, imports, true)
  const tested = await prepare(input, { until: 0, imported }, undefined, true)
  const settings = listImportedSettings(request, tested, imported.settings)
  const sources = tested.imported?.sources ?? imported.sources
  const result = rememberGuesses({
    settings,
    sources: Object.fromEntries(Object.keys(settings).map((key) => [key, sources[key] ?? 'assumed'])),
    ...(name !== undefined && { name }),
    ...(candidates.length > 0 && { candidates }),
    warnings: [
      ...notices,
      ...listUnreadWarnings(tested),
      ...tested.notices.filter((notice) => !request.notices.includes(notice)),
    ],
  })
  return rememberReads(result, imports)
}

/** Builds a system from traces, Kubernetes manifests, Compose files and Mermaid diagrams. */
export async function importSystem(
  files: readonly SystemFile[],
  options: ImportSystemOptions = {},
): Promise<ImportedSystem> {
  const { system: current, ...rest } = validate(optionSchemas.importSystem, options, 'options') as ImportSystemOptions
  const checked = validate(systemFilesSchema, files, 'files') as readonly SystemFile[]
  const base = await loadInput(current === undefined ? { lab: 'system' } : { system: current })
  const { checks, text, notices } = await readSystem(base.lab, checked, { ...rest, current })
  const { lab, shared } = await loadInput({ system: text })
  return {
    system: text,
    scenario: JSON.parse(serializeScenarioFile(shared)) as Input,
    checks,
    guessed: asSystem(lab)!.guesses(shared.scenario.params),
    warnings: notices,
  }
}

/** Writes the settings at `until`, at the saved position or at time 0 as configuration for a real system. */
export async function exportConfig(input: Input, format: string, options: ExportOptions = {}): Promise<ExportedConfig> {
  const checked = validate(optionSchemas.exportConfig, options, 'options') as ExportOptions
  const request = await prepare(input, checked, new Execution({}), true)
  const { text, limitations } = await writeConfig(request, validate(textSchema, format, 'format'), checked.name)
  return { text, limitations: [...limitations] }
}

/** Returns a URL that opens the scenario in the playground. The other functions accept it as their input. */
export async function toLink(input: Input, options: LinkOptions = {}): Promise<string> {
  const checked = validate(optionSchemas.toLink, options, 'options') as LinkOptions
  const request = withTrialUntil(await prepare(input, checked))
  rejectGuessedSettings(request, options)
  requireChosenEntry(request)
  const { site, lab, shared, unread } = request
  const link = linkTo(site, lab, shared)
  if (link === undefined) throw new SetpointError('This scenario is too long for a link.', 'LIMIT_EXCEEDED')
  return withDisplayOptions(link, { unread: unread.join() })
}

async function checkClass(sources: readonly AnswerSource[], options: CheckOptions): Promise<CheckedClass> {
  const checked = validate(optionSchemas.checkAnswers, options, 'options') as CheckOptions
  const execution = new Execution(checked)
  const read = validate(answerSources, sources, 'sources').map((source, index) =>
    typeof source === 'string'
      ? source
      : validate('task' in source ? singleAnswer : answerFile, source, `sources.${index}`),
  )
  // Reading drills needs the system format, which most programs never load.
  const [{ checkSources }, { executeChecks }] = await Promise.all([
    import('./answers/check.ts'),
    import('./check-threads.ts'),
  ])
  return checkSources(await loadCourse(), read as readonly AnswerSource[], checked, (checks) =>
    executeChecks(checks, execution),
  )
}

/**
 * Reruns the answers in backups, task links and texts of links, as `setpoint-sim --check --json` does. A source that
 * cannot be read is part of the result and does not throw.
 */
export async function checkAnswers(
  sources: readonly AnswerSource[],
  options: CheckOptions = {},
): Promise<CheckedAnswer[]> {
  return (await checkClass(sources, options)).rows
}

/**
 * Checks answers as `checkAnswers` does, and returns one row per learner, as `setpoint-sim --check --gradebook --json`
 * does.
 */
export async function createGradebook(
  sources: readonly AnswerSource[],
  options: CheckOptions = {},
): Promise<GradebookRow[]> {
  const { toGradebook } = await import('./answers/gradebook.ts')
  return toGradebook(await checkClass(sources, options), options)
}

/** Lists the labs with the keys that each accepts. The keys of `system` are those of its example system. */
export async function listLabs(): Promise<LabInfo[]> {
  const describe = async ({ id, title, question, presets, params, acts, probes, loadTools }: AnyLab) => ({
    id,
    title,
    question,
    presets: presets.map(({ key }) => key),
    params: Object.keys(params).filter((key) => params[key]?.kind !== 'spec'),
    acts: Object.keys(acts),
    probes: Object.keys(probes),
    exportFormats: (await loadTools()).exporters.map(({ key }) => key),
  })
  return Promise.all((await loadAllLabs()).map(describe))
}

const notation: Notation = {
  options: {
    lab: 'the lab',
    until: 'options.until',
    goal: 'options.goals',
    sweep: 'options.vary',
    best: 'options.best',
    site: 'options.site',
    entry: 'the option name of importConfig',
    system: 'a { system } input, or a scenario’s own params and versus,',
  },
  writeSetting: (name, value) => `options.set.${name} = ${value}`,
  writeTime: String,
  readValue: (input) => input,
}

type RequestOptions = Omit<LinkOptions, 'imported'> & {
  readonly untilSettled?: boolean
  readonly imported?: Imported | LinkOptions['imported']
}

const prepare = async (
  input: Input,
  options: RequestOptions,
  execution = new Execution({}),
  endsAtStart = false,
): Promise<RunRequest> => resolveOptions(await loadInput(input), options, execution, endsAtStart)

async function resolveOptions(
  loaded: LoadedScenario,
  options: RequestOptions,
  execution: Execution,
  endsAtStart: boolean,
): Promise<RunRequest> {
  const { set = {}, versus = {}, onWarning, ...rest } = options
  const imported = rest.imported && (await toImported(loaded.lab, rest.imported))
  const overrides = { ...rest, imported, set: Object.entries(set), versus: Object.entries(versus), endsAtStart }
  await loadSandboxFor([loaded.lab], [loaded.shared, options])
  const request = await execution.drive(resolveRequest(loaded, overrides, notation, execution.budget))
  for (const message of [...listActiveWarnings(request), ...request.notices]) onWarning?.(message)
  return request
}

/** A result whose optional fields may still be undefined. */
type BeforeJson<T> = T extends object
  ? { readonly [Key in keyof T]: BeforeJson<T[Key]> | (undefined extends T[Key] ? undefined : never) }
  : T

/** Copies a result as JSON would: NaN becomes null and undefined fields disappear. */
const asJson = <Result>(result: BeforeJson<Result>): Result => JSON.parse(JSON.stringify(result)) as Result
