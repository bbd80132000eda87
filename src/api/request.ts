import { formatDuration, type Millis } from '../base/units.ts'
import { formatList } from '../base/word-list.ts'
import { parseGoal } from '../contract/condition.ts'
import { labOf, needsOf, SPEC, specDifferences, specLabOf, specOfLab } from '../contract/derive.ts'
import { isAbout, type ReadingRow, writeAnswer } from '../contract/design/design-reading.ts'
import { DESIGN, type Diagnostic, designOf, runsInPart, settableParamsOf } from '../contract/design/design-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import {
  MAX_CODE_LENGTH,
  MAX_DESIGN_LENGTH,
  type Params,
  type ParamValue,
  type ParamValues,
  type Setting,
} from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { validRange } from '../contract/range.ts'
import { asSystem, isSystem } from '../contract/system/lab.ts'
import type { ImportRules } from '../contract/tools.ts'
import { askAboutDesign, type DesignQuestion } from '../experiment/design-questions.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { Reading } from '../scenario/breaking-points/citation.ts'
import {
  buildImportedWorld,
  type HostScenario,
  type ImportedFiles,
  type ImportedWorld,
} from '../scenario/config/imported-world.ts'
import { withImpliedActSettings, withImpliedSettings } from '../scenario/implied-settings.ts'
import { quoteUntrusted } from '../scenario/notice.ts'
import { listReplacedSettings } from '../scenario/replaced-settings.ts'
import {
  findMatchingPreset,
  getOverrides,
  type OtherRun,
  type Scenario,
  type SharedScenario,
  sortActs,
  type TrialConfig,
  withoutChanges,
} from '../scenario/scenario.ts'
import { defaultTrial, listUserSettingChanges, parseGoals, trialScenario } from '../scenario/sweep/trial.ts'
import { LAST_EVENT, toExactParamValue } from '../scenario/valid-values.ts'
import { validateScenario } from '../scenario/validate.ts'
import { describeGuesses, formatActiveWarnings } from '../scenario/warnings.ts'
import type { Budget } from '../sim/budget.ts'
import { SetpointError } from './error.ts'
import { describeIneffective } from './ineffective-settings.ts'
import type { LoadedScenario } from './load.ts'
import { type Notation, suggestionSuffix } from './notation.ts'
import { fitGoalDurations, fitRunLength, listOwnActs } from './run-length.ts'
import { resolveSite } from './site.ts'
import { readRate } from './typed-rates.ts'

/** The end time of a scenario that has no saved position. */
const DEFAULT_END_TIME: Millis = 60_000

/** Parameter names with values in the client's notation. */
type SettingEntries = readonly (readonly [name: string, value: unknown])[]

/** Valid settings from configuration files. */
export interface Imported extends ImportedFiles {
  /** The lab's import rules. Set only if the files configure a mechanism, as opposed to just a load or a system. */
  readonly rules?: ImportRules | undefined
  /** The entries, answers or files among which the import had to choose by itself. */
  readonly candidates?: readonly string[] | undefined
  /** What each importer read, with the positions in the files. */
  readonly reads?: readonly Reading[] | undefined
}

export const NOTHING_IMPORTED: Imported = { settings: {}, sources: {} }

/** A client's changes to a loaded scenario. The numbers are valid; names and settings are not checked yet. */
interface Overrides {
  /** Settings from imported files. A value in `set` overrides the imported one. */
  readonly imported?: Imported | undefined
  readonly design?: string | undefined
  readonly set: SettingEntries
  readonly versus: SettingEntries
  /** The compiled system for the second run of a comparison. */
  readonly versusSystem?: AnyLab | undefined
  readonly acts?: readonly PlannedAct[] | undefined
  readonly goals?: readonly string[] | undefined
  readonly seed?: number | undefined
  readonly seeds?: number | undefined
  readonly until?: Millis | undefined
  readonly untilSettled?: boolean | undefined
  readonly site?: string | undefined
  /** Makes the default position time 0, for requests that do not run the scenario. */
  readonly endsAtStart: boolean
}

/** A valid scenario that is ready to run, with non-fatal notices. */
export interface RunRequest {
  readonly lab: AnyLab
  readonly shared: SharedScenario & {
    readonly position: NonNullable<SharedScenario['position']>
    readonly trial: TrialConfig
  }
  /** The preset that the scenario was based on before the client's changes. */
  readonly preset: string | undefined
  /** The assumed values and the source of each setting. Set only if a mechanism's configuration was imported. */
  readonly imported?: (Pick<ImportedWorld, 'assumed' | 'sources'> & Pick<Imported, 'reads'>) | undefined
  /** The settings in use that an import could not read, and for which the client has not supplied a value. */
  readonly unread: readonly string[]
  /** The entries, answers or files among which an import had to choose by itself. */
  readonly candidates: readonly string[]
  /** Whether the client or the scenario chose the end time. */
  readonly hasChosenEnd: boolean
  /** Whether `position` is only the default end, which a system's story may exceed. */
  readonly isOpenEnded: boolean
  /** Whether a system's run continues beyond `position` until it has settled. */
  readonly untilSettled: boolean
  readonly notices: readonly string[]
  /** The playground's address. */
  readonly site: string
  readonly notation: Notation
}

/**
 * Applies the overrides to a scenario. Throws `SetpointError` for invalid input. Choosing an end time can take a short
 * trial run, which yields when the budget expires.
 */
export function* resolveRequest(
  { lab: listed, shared, notices, origin, unread }: LoadedScenario,
  overrides: Overrides,
  notation: Notation,
  budget?: Budget,
): Resumable<RunRequest> {
  const { imported = NOTHING_IMPORTED, design: written, acts = [], goals = [], endsAtStart } = overrides
  const scenario = withConfirmed(listed, shared.scenario, overrides.set)
  const named = specLabOf(listed, scenario.params)
  const design = written === undefined ? {} : { ...needsOf(named, written), [DESIGN]: written }
  const entered = readSettings(overrides.set, named, { ...scenario.params, ...imported.settings }, notation)
  const settings = { ...imported.settings, ...entered }
  const base = toHostScenario(scenario, origin)
  const world = imported.rules && buildImportedWorld(named, imported.rules, imported, entered, base)
  const tested = world?.scenario ?? scenario
  const params = { ...tested.params, ...design, ...settings }
  const lab = resolveLab(named, params, settings)
  if (overrides.untilSettled && !asSystem(lab))
    throw new SetpointError(
      `Only a system can run until it has settled. For ${lab.id}, give ${notation.options.until} a time.`,
    )
  const position = overrides.until === undefined ? shared.position : { time: overrides.until, event: LAST_EVENT }
  const retained = withoutTuning(lab, { ...shared, scenario: { ...scenario, acts: tested.acts } }, settings)
  const checked = validateScenario(
    {
      ...scenario,
      goals: [...(shared.goals ?? []), ...goals.map((text) => readGoal(text, lab, notation))],
      versus: resolveVersus(overrides, lab, params, getOverrides(shared), notation),
      seed: overrides.seed ?? tested.seed,
      params,
      acts: sortActs([...retained.acts, ...acts.map((act) => readAct(act, lab, params))]),
    },
    lab,
  )
  if (checked.problems[0]) throw new SetpointError(`Invalid options for ${lab.id}: ${checked.problems[0]}.`)
  const hasEnds =
    overrides.until !== undefined || ((position !== undefined || endsAtStart) && shared.trial !== undefined)
  const fitted = hasEnds
    ? { needed: 0, until: DEFAULT_END_TIME, notices: [] }
    : yield* fitRunLength(lab, checked.shared.scenario, DEFAULT_END_TIME, notation.options.until, budget)
  const isFitted = !position && !shared.trial && !endsAtStart
  const preset = findMatchingPreset(lab, scenario)
  const defaultValues = defaultTrial(lab, checked.shared.scenario, preset, false, fitted.needed)
  const isOpenEnded = !position && !endsAtStart && preset === undefined
  // Without an end time, a system from the builder runs on past its last action anyway, so do not extend its run.
  const lastOwnAct = isOpenEnded && isSystem(lab) ? 0 : (listOwnActs(lab, checked.shared.scenario).at(-1)?.at ?? 0)
  const usualEnd = lastOwnAct >= fitted.until ? defaultValues.until : fitted.until
  const end = position ?? { time: endsAtStart ? 0 : usualEnd, event: LAST_EVENT }
  const { seeds, until, fromStart } = shared.trial ?? {
    ...defaultValues,
    until: fitGoalDurations(parseGoals(lab, checked.shared.goals), defaultValues.until, end.time),
  }
  const typed = [...overrides.set, ...overrides.versus]
  const trial = {
    seeds: overrides.seeds ?? seeds,
    until: overrides.until ?? until,
    fromStart,
  }
  return {
    lab,
    shared: {
      ...checked.shared,
      position: end,
      trial,
      otherRun: mergeOtherRuns(lab, shared.otherRun, checked.shared.otherRun),
    },
    preset,
    imported: world && { assumed: world.assumed, sources: world.sources, reads: imported.reads },
    unread: listUnread(lab, checked.shared.scenario.params, unread, settings, world),
    candidates: imported.candidates ?? [],
    hasChosenEnd: position !== undefined,
    untilSettled: overrides.untilSettled ?? false,
    isOpenEnded,
    notices: [
      ...notices,
      ...(endsAtStart ? [] : describeBase(base, world, preset)),
      ...checked.adjustments,
      ...retained.notices,
      ...typed.flatMap(([name, input]) => readRate(lab.params[name], input)?.notices ?? []),
      ...describeIneffective(lab, checked.shared, [...new Set(typed.map(([name]) => name))]),
      ...(isFitted ? fitted.notices : []),
      ...(lab.project?.isRunning ? [] : describeDesign(named, designOf(params))),
    ],
    site: resolveSite(overrides.site, notation),
    notation,
  }
}

/**
 * Lists the settings in use that an import could not read: those of this import, and those that the scenario has
 * `marked` as unread and that the user has not `given` since.
 */
function listUnread(
  lab: AnyLab,
  params: ParamValues,
  marked: readonly string[] | undefined,
  given: ParamValues,
  world: ImportedWorld | undefined,
): readonly string[] {
  const imported = Object.entries(world?.sources ?? {}).flatMap(([key, source]) => (source === 'unread' ? key : []))
  const keys = new Set([...(marked ?? []).filter((key) => !(key in given)), ...imported])
  return [...keys].filter((key) => lab.params[key]?.shownWhen?.(params) !== false)
}

/**
 * Returns notices that say which preset supplies the load and faults for an imported mechanism, and which of the
 * preset's actions were left out because they would overwrite the imported settings.
 */
function describeBase(
  base: HostScenario | undefined,
  world: ImportedWorld | undefined,
  preset?: string,
): readonly string[] {
  if (!base || !world) return []
  const times = base.scenario.acts
    .filter((act) => !world.scenario.acts.includes(act))
    .map(({ at }) => formatDuration(at))
  return [
    base.kind === 'preset' && `The load and the faults are those of the preset${preset ? ` “${preset}”` : ''}.`,
    times.length > 0 &&
      `The preset’s changes to the mechanism at ${formatList(times, 4)} were left out, so that the imported one is tested.`,
  ].filter((notice) => notice !== false)
}

const toHostScenario = (scenario: Scenario, origin: LoadedScenario['origin']): HostScenario | undefined =>
  origin === 'placeholder' ? undefined : { kind: origin ?? 'scenario', scenario }

/**
 * Chooses the run to compare with. A requested comparison replaces the scenario's saved one, but keeps the saved choice
 * of the setting whose trade-off is shown.
 */
function mergeOtherRuns(
  lab: AnyLab,
  saved: OtherRun | undefined,
  requested: OtherRun | undefined,
): OtherRun | undefined {
  if (saved?.kind === 'settings') return requested && { ...saved, ...requested }
  return requested ?? (lab.play && saved)
}

/** Records in a system's text that the client knows these settings, even those that it sets to their guessed value. */
function withConfirmed(listed: AnyLab, scenario: Scenario, set: SettingEntries): Scenario {
  const lab = set.length > 0 ? asSystem(specLabOf(listed, scenario.params)) : undefined
  const text = lab?.confirm?.(set.map(([name]) => name))
  if (text === undefined || text === specOfLab(lab!)) return scenario
  return { ...scenario, params: { ...scenario.params, [SPEC]: text } }
}

/** Returns the lab's warnings about settings that do not work together. */
export const listActiveWarnings = ({ lab, shared }: RunRequest): readonly string[] =>
  formatActiveWarnings(lab, trialScenario(lab, shared.scenario, shared.trial).params)

/** Says that the results of a request rest on guessed values, in either of its runs. Empty if they do not. */
export function listGuessNotes({ lab, shared }: RunRequest): readonly string[] {
  const { params } = trialScenario(lab, shared.scenario, shared.trial)
  const versus = getOverrides(shared)
  const other = isSystem(lab) && versus && { ...params, ...versus }
  const note = describeGuesses(lab, params) ?? (other && describeGuesses(labOf(lab, other), other))
  return note ? [note] : []
}

/** Returns the second run's settings: the saved ones or those of another system, and then the overrides. */
function resolveVersus(
  { versus, versusSystem }: Overrides,
  lab: AnyLab,
  params: ParamValues,
  saved: ParamValues | undefined,
  notation: Notation,
) {
  const base = versusSystem ? specDifferences(lab, versusSystem) : saved
  if (versus.length === 0) return base
  const second = { ...params, ...base }
  return { ...base, ...readSettings(versus, specLabOf(lab, second), second, notation) }
}

function describeFix({ label, lines, swapsWith }: NonNullable<Diagnostic['fix']>, line: number): string {
  if (swapsWith !== undefined) return ` To fix it, swap lines ${swapsWith} and ${line}.`
  // A quick fix that completes a design repeats the line first, and then lists the lines to add.
  const [, ...added] = lines.split('\n')
  if (added.length === 0) return ` ${label}.`
  return ` To complete it, add ${added.map((each) => `“${each.trim()}”`).join(', ')}.`
}

function describeDiagnostic(diagnostic: Diagnostic, all: readonly Diagnostic[], rows: readonly ReadingRow[]): string {
  const { fix, isWarning, line, message, question, severity } = diagnostic
  const subject = question && rows.find((row) => isAbout(diagnostic, row))?.subject
  const settling = subject ? ` To settle it, add “${writeAnswer(subject, ['RULE'])}”.` : ''
  const ignored = runsInPart(diagnostic, all) ? ' runs only in part.' : ' is ignored.'
  if (!isWarning) return `Line ${line} of the design${severity === 'note' ? ':' : ignored} ${message}${settling}`
  const offer = fix ? describeFix(fix, line) : settling
  return `Line ${line} of the design: Warning: ${message}${offer}`
}

function describeQuestion(
  { changes, figure, preset, subject, until, values }: DesignQuestion,
  rows: readonly ReadingRow[],
): string {
  const { alternative, line, rules } = rows.find((row) => row.subject === subject)!
  const { other, own, question } = alternative!
  const offersNothing = rules.length === 0 || other.rules.length === 0
  const dropping = offersNothing ? '' : ` If it is not part of the mechanism, add “${writeAnswer(subject, [])}”.`
  const changed = changes.length > 0 ? ` with ${changes.join(' and ')}` : ''
  return (
    `Line ${line} of the design: Warning: ${question} ${figure} in ${formatDuration(until)} of the preset ` +
    `“${preset}”${changed}: ${values[0]} as it runs now (${own}), or ${values[1]} (${other.text}). ` +
    `To settle it, add “${writeAnswer(subject, rules)}” or “${writeAnswer(subject, other.rules)}”.${dropping}`
  )
}

/** Returns the questions, warnings and notes that explain how a design runs. */
function describeDesign(lab: AnyLab, text: string): readonly string[] {
  if (text === '' || !lab.designSlot) return []
  const { diagnostics, reading } = lab.designSlot.review(text)
  const rows = reading?.rows ?? []
  return [
    ...[...askAboutDesign(lab, text)].flatMap((question) => (question ? describeQuestion(question, rows) : [])),
    ...diagnostics.map((diagnostic) => describeDiagnostic(diagnostic, diagnostics, rows)),
  ]
}

/**
 * Removes timed changes to `settings` from a scenario's actions. Otherwise a preset's action, or a slider change
 * recorded in the web app, would override the given values, and the goals would test the wrong ones. Changes to the
 * load and faults stay, unless the measured runs apply them from the start. So do the changes that a system's YAML
 * schedules.
 */
function withoutTuning(lab: AnyLab, { scenario, trial }: SharedScenario, settings: Readonly<Record<string, unknown>>) {
  const tuning = new Set(listUserSettingChanges(lab, scenario))
  const overruled = new Set<string>()
  const acts = scenario.acts.flatMap((act) => {
    const isFixed = (name: string): boolean =>
      name in settings &&
      ((lab.params as Params)[name]?.group === 'mechanism'
        ? tuning.has(act) || !isSystem(lab)
        : tuning.has(act) && trial?.fromStart === true)
    for (const name of Object.keys({ ...lab.acts[act.do ?? '']?.sets, ...act.set }))
      if (isFixed(name)) overruled.add(name)
    return withoutChanges(lab, act, isFixed)
  })
  return {
    acts,
    notices: [...overruled].map(
      (name) => `${name} applies to the whole run, so the scenario’s later changes to it were ignored.`,
    ),
  }
}

/** Returns `name` if the lab has that probe, and throws `SetpointError` otherwise. */
export function requireProbe(name: string, lab: AnyLab): string {
  if (Object.hasOwn(lab.probes, name)) return name
  throw new SetpointError(
    `${lab.id} has no probe ${quoteUntrusted(name)}${suggestionSuffix(name, Object.keys(lab.probes))}`,
  )
}

function readGoal(text: string, lab: AnyLab, { options, readValue }: Notation): string {
  const probe = requireProbe(text.split(/[^\p{L}\p{M}\p{N}_.-]/u)[0] ?? '', lab)
  // Only a number with a unit is converted, so that any other bound keeps its spelling.
  const plain = text
    .split(':')
    .map((part, i, parts) =>
      i > 0 && /^[\d.].*[a-z%]$/i.test(part)
        ? readValue(part, parts[i - 1] === 'for' ? 'ms' : lab.probes[probe]?.unit)
        : part,
    )
    .join(':')
  if (parseGoal(lab, plain)) return plain
  throw new SetpointError(
    `${options.goal} takes a bound such as ${probe}:atMost:300 or ${probe}:atLeast:0.9, not ${quoteUntrusted(text)}.`,
  )
}

function readSettings(entries: SettingEntries, lab: AnyLab, before: ParamValues, notation: Notation): ParamValues {
  const params = settableParamsOf(lab)
  const names = Object.keys(params)
  const explicit = entries.map(([name, input]) => {
    if (!names.includes(name))
      throw new SetpointError(`${lab.id} has no parameter ${quoteUntrusted(name)}${suggestionSuffix(name, names)}`)
    const param = params[name]!
    if (param.kind === 'spec') throw new SetpointError(`Use ${notation.options.system} to set ${name}.`)
    return [name, readParamValue(name, param, input, notation)] as const
  })
  return withImpliedSettings(lab, Object.fromEntries(explicit), before)
}

/** Returns a parameter's value. Throws `SetpointError` if it is not valid. Only a rate with a unit is rounded. */
export function readParamValue(name: string, param: Setting, input: unknown, notation: Notation): ParamValue {
  const unit = param.kind === 'number' ? (param.rateUnit ?? param.unit) : undefined
  const value = readRate(param, input)?.value ?? toExactParamValue(param, notation.readValue(input, unit))
  if (value !== undefined) return value
  const units = unit === undefined ? '' : (notation.describeUnitError?.(input, unit) ?? '')
  throw new SetpointError(`${name} takes ${describeValidValues(param)}, not ${quoteUntrusted(input)}.${units}`)
}

/** Describes the valid values of a parameter. */
export function describeValidValues(param: Setting): string {
  if (param.kind === 'design')
    return `a Mermaid diagram of at most ${MAX_DESIGN_LENGTH} characters, or TypeScript of at most ${MAX_CODE_LENGTH}`
  if (param.kind === 'spec') return 'a system as YAML'
  if (param.kind === 'switch') return 'true or false'
  if (param.kind === 'choice') return `one of ${Object.keys(param.options).join(', ')}`
  if (param.kind === 'trace') return 'a load as seconds:rate pairs such as 0:12,60:30'
  const { min, max, step, reason } = validRange(param)
  return `a number from ${min} to ${max} in steps of ${step}${reason ? ` (${reason})` : ''}`
}

function readAct(act: PlannedAct, lab: AnyLab, params: ParamValues): PlannedAct {
  const names = Object.keys(lab.acts)
  if (act.do !== undefined && !names.includes(act.do))
    throw new SetpointError(`${lab.id} has no act ${quoteUntrusted(act.do)}${suggestionSuffix(act.do, names)}`)
  return withImpliedActSettings(lab, act, params)
}

/**
 * Returns the lab that runs `params`. Rejects a setting that the run would replace because a user's class needs
 * another.
 */
function resolveLab(named: AnyLab, params: ParamValues, settings: ParamValues): AnyLab {
  const lab = labOf(named, params)
  const [replaced] = listReplacedSettings(named, settings, designOf(params))
  if (replaced) {
    const { name, from, to } = replaced
    throw new SetpointError(
      `Invalid options for ${lab.id}: code runs only with ${name}=${to}, not ${from}. Remove that setting.`,
    )
  }
  return lab
}
