import type { AnyLab } from '../../../../contract/lab.ts'
import { applyDependentBounds, defaults, type Params, type ParamValues } from '../../../../contract/param.ts'
import { PLAY } from '../../../../contract/play.ts'
import type { Importer, ImportRules } from '../../../../contract/tools.ts'
import {
  buildImportedWorld,
  type ImportedFiles,
  type ImportedWorld,
  isSurrounding,
  pickConfigured,
} from '../../../../scenario/config/imported-world.ts'
import { neededRunLength } from '../../../../scenario/run-length.ts'
import { differingFrom, pick } from '../../../../scenario/setting-changes.ts'
import { withDisplayOptions } from '../../../../scenario/sharing/bookmark.ts'
import { encodeRun } from '../../../state/page/history.ts'
import { findImportedConfig, type ImportedConfig, selectImport } from '../../../state/page/imported-config.ts'
import { showResultsTab } from '../../../state/page/panels.ts'
import { listAssumed } from '../../../state/page/received.ts'
import { saveImport } from '../../../state/page/save-import.ts'
import { selectUserSettings } from '../../../state/page/shown-breaking-point.ts'
import { countImport } from '../../../state/page/unknowns.ts'
import { toOtherLabLink } from '../../../state/run/other-lab-link.ts'
import { PLAYBACK_SPEEDS, setSpeed } from '../../../state/run/playback.ts'
import { openScenario, restartWithSettings } from '../../../state/run/run.ts'
import { currentScenario } from '../../../state/run/simulation-connection.ts'
import { useLesson } from '../../../state/session/lesson.ts'
import { getPresetParams } from '../../../state/session/scenario-edits.ts'
import { setReceivedLink, useSession } from '../../../state/session/session.ts'
import { getOpenLab } from './open-lab.ts'
import { type OtherLabs, toFileSettings } from './other-labs.ts'

/** Playback of an imported run is sped up until its longest duration fits into about this much real time. */
const PLAYBACK_TIME = 120_000

/** The run that an import would start. */
export interface ImportPlan extends ImportedWorld {
  /** The imported files by importer key, so that a new file replaces only the earlier one of the same kind. */
  readonly files: Readonly<Record<string, ImportedFiles>>
  readonly user: ParamValues
}

/** The latest import's plan, and the link of the run that it started, which tells whether that run is still open. */
let latest: { readonly plan: ImportPlan; readonly received: string | undefined } | undefined

/** Returns the load and backend settings that the user has changed in a run that did not start from an import. */
function findOwnSurroundings(lab: AnyLab, rules: ImportRules, current: ParamValues): ParamValues {
  const session = useSession.getState()
  // Pasted text can be imported before the lab's run has started, in which case the user has changed nothing.
  if (getOpenLab()?.id !== lab.id || session.frame?.scenario.lab !== lab.id) return {}
  const prepared = useLesson.getState().active?.scenario.params ?? getPresetParams(lab, session.preset)
  const unchanged = { ...defaults(lab.params), ...rules.surroundings } as ParamValues
  const assumed = listAssumed(session)
  return pick(
    differingFrom(differingFrom(current, prepared), unchanged),
    (key) => isSurrounding(lab, rules, key) && !assumed.includes(key),
  )
}

const combineFiles = (files: ImportPlan['files']): ImportedFiles => ({
  settings: Object.assign({}, ...Object.values(files).map(({ settings }) => settings)),
  sources: Object.assign({}, ...Object.values(files).map(({ sources }) => sources)),
})

/**
 * Plans the run for an imported file. If the lab is open, it keeps from its run only earlier imports and values that
 * the user entered.
 */
export function planImport(
  lab: AnyLab,
  rules: ImportRules,
  importer: Importer<Params>,
  file: ImportedFiles,
): ImportPlan {
  const { received } = useSession.getState()
  const isOpen = getOpenLab()?.id === lab.id
  const current = { ...defaults(lab.params), ...(isOpen && selectUserSettings(useSession.getState())) } as ParamValues
  const earlier = isOpen && received !== undefined && latest?.received === received ? latest.plan : undefined
  const assumed = listAssumed(useSession.getState())
  const entered = earlier
    ? { ...earlier.user, ...pick(differingFrom(current, earlier.scenario.params), (key) => !assumed.includes(key)) }
    : findOwnSurroundings(lab, rules, current)
  const isFault = (key: string): boolean =>
    lab.params[key]?.group === 'faults' && key in (rules.breakingPoints?.calm ?? {})
  const user = pick(entered, (key) => key in lab.params && !(key in file.settings) && !isFault(key))
  const { [importer.key]: _replaced, ...others } = earlier?.files ?? {}
  const files = { ...others, [importer.key]: file }
  const world = buildImportedWorld(lab, rules, combineFiles(files), user)
  // A configuration gets a fresh run. Any other import, such as a recorded load, keeps the current settings.
  if (importer.group === 'mechanism') return { ...world, files, user }
  return {
    scenario: { ...world.scenario, params: { ...current, ...file.settings } },
    assumed: {},
    sources: file.sources,
    files,
    user,
  }
}

/** An imported text in the form that Export needs, with the name of the entry that the user selected in it. */
type PlannedText = Omit<ImportedConfig['texts'][number], 'source'> & Pick<ImportedConfig, 'name'>

/** Returns an imported text for Export, together with the texts of the open run's import that the plan still uses. */
function toImportedConfig(
  lab: AnyLab,
  rules: ImportRules,
  source: string,
  plan: ImportPlan,
  { name, ...text }: PlannedText,
): ImportedConfig {
  const earlier = findImportedConfig(selectImport(useSession.getState())?.importId, lab.id)
  const others = earlier?.texts.filter((other) => other.source !== source && other.source in plan.files) ?? []
  const files = combineFiles(plan.files)
  // Keep the earlier import's values for settings that the user has changed since, so that Export still shows a diff.
  const kept = others.length > 0 ? pick(earlier!.settings, (key) => key in plan.user) : {}
  const settings = {
    ...pickConfigured(lab, rules, files, applyDependentBounds(lab.params, plan.scenario.params)),
    ...kept,
  }
  return { settings, name, texts: [...others, { source, ...text }] }
}

const toOtherConfig = ({ configured, reads }: OtherLabs['runs'][number], { files }: PlannedText): ImportedConfig => ({
  settings: configured,
  name: reads.at(-1)?.wanted ?? reads.at(-1)?.names?.[0],
  texts: reads.map(({ importer, wanted }) => ({ source: importer.key, files, wanted })),
})

/** Starts an import's planned run. For a configuration, it also opens the breaking points, including other labs'. */
export function startImportedRun(
  lab: AnyLab,
  rules: ImportRules,
  importer: Importer<Params>,
  plan: ImportPlan,
  text: PlannedText,
  others: OtherLabs['runs'],
): void {
  countImport()
  const isMechanism = importer.group === 'mechanism'
  const params = applyDependentBounds(lab.params, plan.scenario.params)
  // A recorded load leaves the run's mechanism as it is, and so its file too.
  const importId = isMechanism
    ? saveImport({
        ...Object.fromEntries(others.map((other) => [other.lab.id, toOtherConfig(other, text)])),
        [lab.id]: toImportedConfig(lab, rules, importer.key, plan, text),
      })
    : selectImport(useSession.getState())?.importId
  if (isMechanism) openScenario({ ...plan.scenario, params }, true, { preset: PLAY, change: importer.label })
  else restartWithSettings(plan.files[importer.key]!.settings, importer.label)
  const isSearched = isMechanism && rules.breakingPoints !== undefined
  // The guide's steps would replace the imported settings, so they take its place, as those of a link do.
  const scenario = currentScenario()
  if (scenario && lab.play) {
    const run = encodeRun({ scenario, breakpoints: [] })
    const own = toFileSettings(lab, plan)
    const also = others.map((other) => toOtherLabLink(own, other)).join(' ')
    const marks = isSearched && { imported: true, assumed: own.assumed.join(), also, unread: own.unread.join() }
    setReceivedLink(run.startsWith('{') ? run : withDisplayOptions(run, { ...marks, importId }))
  }
  latest = { plan: { ...plan, scenario: { ...plan.scenario, params } }, received: useSession.getState().received }
  if (isSearched) showResultsTab('breaking-points')
  const needed = neededRunLength(lab, params) / PLAYBACK_TIME
  if (needed > useSession.getState().speed)
    setSpeed(PLAYBACK_SPEEDS.find((speed) => speed >= needed) ?? Math.max(...PLAYBACK_SPEEDS))
}
