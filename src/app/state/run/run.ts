import type { Millis } from '../../../base/units.ts'
import { parseCondition, parseGoal } from '../../../contract/condition.ts'
import { completeParams, labOf, runsDesign, specOf } from '../../../contract/derive.ts'
import { DESIGN, designOf } from '../../../contract/design/design-slot.ts'
import { CODE } from '../../../contract/display/layout.ts'
import { exampleOf } from '../../../contract/example.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import {
  applyDependentBounds,
  getParam,
  isCode,
  type ParamValue,
  type ParamValues,
  withImpliedChanges,
} from '../../../contract/param.ts'
import { PLAY } from '../../../contract/play.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { asSystem, isSystem } from '../../../contract/system/lab.ts'
import { isSameScenario } from '../../../course/model/step-input.ts'
import { serializeActs } from '../../../scenario/act-text.ts'
import { changeOwnSettings, changeOwnSystem } from '../../../scenario/compare-settings/other-settings.ts'
import { withFreedSettings } from '../../../scenario/run.ts'
import {
  findMatchingPreset,
  isTunable,
  presetScenario,
  type Scenario,
  type SharedScenario,
  withAct,
  withDesign,
  withSettings,
} from '../../../scenario/scenario.ts'
import { pick } from '../../../scenario/setting-changes.ts'
import { parseDisplayOptions, withDisplayOptions } from '../../../scenario/sharing/bookmark.ts'
import { encodeLink } from '../../../scenario/sharing/codec.ts'
import { withSpec } from '../../../scenario/spec-positions.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import { serializeRecord } from '../../../scenario/value-text.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { followLoad } from '../page/load-sizing.ts'
import { getPlayState } from '../page/play-state.ts'
import { listAssumed, listOthersActs, selectReceivedScenario } from '../page/received.ts'
import { selectOwnRun, selectTestRun } from '../page/shown-breaking-point.ts'
import { type Comparison, NO_COMPARISON } from '../session/comparison.ts'
import { findDesignOpening } from '../session/design-opening.ts'
import { leaveLesson, useLesson } from '../session/lesson.ts'
import { useLoadedLabs } from '../session/loaded-labs.ts'
import { type OpenCommand, pendingOpen } from '../session/pending-open.ts'
import { selectPausePoint } from '../session/player-state.ts'
import {
  createRestartScenario,
  createTargetedAction,
  findExampleOrigin,
  findPreset,
  getPresetActs,
  getPresetStart,
  pickDifferentSeed,
} from '../session/scenario-edits.ts'
import {
  getSettingsComparison,
  initialRunState,
  interruptBorrowers,
  type PlayState,
  type Session,
  setReceivedLink,
  setUndoHistory,
  showNotice,
  type UndoStep,
  useSession,
} from '../session/session.ts'
import { selectView, usePreferences } from '../storage/preferences.ts'
import { dropPausePoint } from './player.ts'
import { currentScenario, getPendingOpenCommand, sendCommand, sendOpenCommand } from './simulation-connection.ts'

const MAX_UNDO_STEPS = 100
/**
 * During playback, an act waits at most this long in wall-clock time for a round virtual time, which is short in a
 * link.
 */
const ACT_DELAY: Millis = 20

/** A replay that takes less wall-clock time than this shows only its end, so that the picture holds still in a drag. */
export const VARIATION_BUDGET: Millis = 400

/** The latest change of a setting, until a frame has it. A slider can return to its old value before then. */
let unconfirmed: ParamValues | undefined

/** Whether a setting has been changed, and the run on screen does not have that change yet. */
export const isChangePending = (): boolean => unconfirmed !== undefined

/** The undo step that further changes of the same kind join, until `closeUndoStep`. */
let openStep: UndoStep | undefined

/** Makes the next change an undo step of its own. */
export function closeUndoStep(): void {
  openStep = undefined
}

/** Without `system`, a run with another text is another system. */
export type OpenOptions = { readonly [Field in keyof PlayState]?: PlayState[Field] | undefined } & {
  readonly lab: AnyLab
  readonly scenario: Scenario
  readonly breakpoints?: readonly string[]
  readonly goalSettings?: Session['goalSettings']
  readonly play: boolean
  /** True if a preset is opened from its start, with guided playback. */
  readonly guided?: boolean
  /** Preserves the undo history, even across labs. */
  readonly undoable?: boolean
  /** True if the run comes from a link or a file. */
  readonly isLinked?: boolean
}

/** Restores a `PlayState` or opens a new run. Within a lab, it keeps the selected transition, goals and comparison. */
export function openSession({
  lab: named,
  scenario: requested,
  preset,
  breakpoints: wanted = [],
  play,
  guided = false,
  position = guided ? getPresetStart(named, preset) : undefined,
  furthest,
  undoable,
  isLinked,
  captionAt,
  system,
  comparison,
  goalSettings,
  view = guided ? exampleOf(named, preset)?.view : undefined,
  speed,
  received,
}: OpenOptions): Promise<Frame> {
  interruptBorrowers('open')
  dropPausePoint()
  unconfirmed = undefined
  const before = useSession.getState()
  const lab = labOf(named, requested.params)
  const scenario = isSystem(lab) ? { ...requested, params: completeParams(lab, requested.params) } : requested
  const design = designOf(scenario.params)
  const same = before.lab?.id === lab.id
  if (useLesson.getState().active?.scenario.lab !== lab.id) leaveLesson()
  // Discard the previous frame if the design changed, because its transitions no longer match.
  const preserved = before.lab === lab && { pinned: before.pinned, frame: before.frame, detail: before.detail }
  const breakpoints = wanted.filter((name) => parseCondition(lab, name))
  // A project's decisions show in the lab's own views.
  if (lab.main === DESIGN && design !== before.design) selectView(lab.id, isCode(design) ? CODE : DESIGN)
  // Guided playback needs the lab's view, not an empty editor left open earlier.
  if (guided && design === '' && usePreferences.getState().diagram[lab.id] === DESIGN) selectView(lab.id, '')
  if (view !== undefined) selectView(lab.id, view)
  const keepsSpeed = same && !guided && preset === before.preset
  useSession.setState({
    ...initialRunState,
    ...preserved,
    goalSettings: goalSettings ?? (same ? withSupportedGoals(lab, before.goalSettings) : {}),
    comparison: comparison ?? carryComparison(lab, before),
    speed: speed ?? (keepsSpeed ? before.speed : findPreset(lab, preset)?.speed) ?? 1,
    design,
    lab,
    preset,
    presetVersion: scenario.presetVersion,
    breakpoints,
    received,
    playing: play,
    opened: { guided, undone: undoable === true, system },
  })
  if (!same && !undoable) setUndoHistory()
  const opened = sendOpenCommand({
    kind: 'open',
    scenario,
    breakpoints,
    ...(position && { position, furthest, captionAt, isLinked }),
  })
  const { pinned } = useSession.getState()
  if (pinned !== undefined) void sendCommand({ kind: 'why', part: pinned, ...listOthersActs() })
  return opened
}

/** Removes the goals on probes that a derived lab no longer has. */
const withSupportedGoals = (lab: AnyLab, goalSettings: Session['goalSettings']): Session['goalSettings'] =>
  isSystem(lab) && goalSettings.goals?.some((goal) => !parseGoal(lab, goal))
    ? { ...goalSettings, goals: goalSettings.goals.filter((goal) => parseGoal(lab, goal)) }
    : goalSettings

/**
 * Returns the comparison for another run of the same lab. One that refers to the previous run's actions or system ends.
 */
function carryComparison(lab: AnyLab, { comparison, lab: before }: Session): Comparison {
  if (lab.id !== before?.id || 'episode' in comparison || (isSystem(lab) && lab !== before)) return NO_COMPARISON
  return comparison.kind === 'settings' ? { ...comparison, base: undefined, ownRun: undefined } : comparison
}

/** Opens the run, goals and comparison of a link or file. */
export function openSharedScenario(lab: AnyLab, shared: SharedScenario, options: Partial<OpenOptions>): Promise<Frame> {
  const guided = shared.position === undefined
  const preset = options.preset ?? findMatchingPreset(lab, shared.scenario)
  const comparison = options.comparison ?? shared.otherRun ?? NO_COMPARISON
  const goalSettings = { goals: shared.goals, trial: shared.trial }
  leaveLesson()
  return openSession({
    lab,
    ...shared,
    goalSettings,
    guided,
    play: guided,
    isLinked: true,
    ...options,
    preset,
    comparison,
  })
}

/** Opens a variation of the run as the undo step `change`. Whatever `vary` does not return stays as it is. */
export function varyRun(change: string, vary: (shown: PlayState) => Partial<OpenOptions>, separate = true): void {
  const { lab, breakpoints } = useSession.getState()
  const shown = getPlayState()
  if (!lab || !shown) return
  pushUndoStep(change, { separate })
  // A change continues a run that the guide has stopped.
  const { playing } = useSession.getState()
  void openSession({ ...shown, furthest: 0, captionAt: undefined, lab, breakpoints, play: playing, ...vary(shown) })
}

/** Pauses, and schedules acts at or after the current time as one undo step. Resolves once the run has them. */
export function addActs(acts: readonly PlannedAct[], change: string): Promise<Frame> {
  varyRun(change, ({ scenario }) => ({
    scenario: { ...scenario, acts: acts.reduce(withAct, scenario.acts) },
    play: false,
  }))
  return sendCommand({ kind: 'resume' })
}

/** Opens and plays a preset. Falls back to the first preset for an unknown key. `change` labels the undo step. */
export function openPreset(lab: AnyLab, key?: string, change?: string): Promise<Frame> {
  const preset = lab.presets.find((candidate) => candidate.key === key) ?? lab.presets[0]
  pushUndoStep(change ?? `scenario ${preset?.title ?? ''}`, { lab })
  leaveLesson()
  // Carry the design over so that it can be tested in every preset.
  const design = runsDesign(lab) ? useSession.getState().design : ''
  const kept = design !== '' && preset?.key === PLAY ? findDesignOpening(lab, getPlayState()?.scenario.params) : {}
  const scenario = withDesign(lab, withSettings(presetScenario(lab, preset?.key), kept), design)
  return openSession({ lab, scenario, preset: preset?.key, play: true, guided: true })
}

/**
 * Pushes the current or pending run onto the undo stack. Repeats within one drag are merged unless `separate` is set.
 */
export function pushUndoStep(
  change: string,
  { lab = useSession.getState().lab, separate = false, isReplaced = false } = {},
): void {
  const run = getPlayState()
  if (!run || lab?.id !== useSession.getState().lab?.id || run.scenario.lab !== lab?.id) return
  interruptBorrowers('edit')
  const { past } = useSession.getState()
  const before = past.at(-1)
  const again = before !== undefined && before === openStep && before.change === change
  const step = again ? before : { ...run, change, isReplaced }
  openStep = separate ? undefined : step
  if (again) return
  // When the undo history is full, it keeps the step that returns from an example to the user's run.
  const dropped =
    past.length < MAX_UNDO_STEPS ? undefined : past[past[0] === findExampleOrigin(lab, [...past, step]) ? 1 : 0]
  setUndoHistory({ past: [...past.filter((each) => each !== dropped), step] })
}

/**
 * Applies an action or setting change at the current position. An action before a preset's pause point cancels its
 * remaining scheduled actions, and Undo restores them. Otherwise later acts stay, as `withAct` describes.
 */
function intervene(action: Omit<PlannedAct, 'at'>): Promise<Frame> {
  const { lab, frame, breakpoints } = useSession.getState()
  const pauseAt = selectPausePoint(useSession.getState())
  // A run that is still being replayed with new settings has not reached the instant at which the user acts.
  if (getSettingsComparison(useSession.getState()) && getPendingOpenCommand())
    return sendCommand({ kind: 'resume' }).then(() => intervene(action))
  if (pauseAt && frame && !isSystem(lab) && !useLesson.getState().active) {
    const { scenario, position } = frame
    const acts = scenario.acts.filter(({ at }) => at <= position.time)
    dropPausePoint()
    if (action.do !== undefined && acts.length < scenario.acts.length) {
      // The act would cancel an unfinished replay and happen too early. A pause point is near, so the replay is short.
      void sendOpenCommand({ kind: 'open', scenario: { ...scenario, acts }, position, breakpoints, budget: Infinity })
    }
  }
  if (action.set) useSession.setState({ requested: action.set })
  const { playing, speed } = useSession.getState()
  const grid = 10 ** Math.floor(Math.log10(ACT_DELAY * speed))
  return sendCommand({ kind: 'act', act: action, ...(playing && grid >= 1 && !pauseAt && { grid }) })
}

/** Triggers a lab action at the current position, with default arguments unless `args` is set. */
export function triggerAction(name: string, args?: Readonly<Record<string, number>>): Promise<Frame> {
  const { frame, lab } = useSession.getState()
  const declared = lab?.acts[name]
  if (!lab || !declared) throw new Error(`unknown action: ${name}`)
  pushUndoStep(declared.label, { separate: true })
  return intervene(createTargetedAction(lab, name, args ?? (frame && declared.targetArgs?.(frame.params))))
}

/** Changes a setting at the current position. Structural settings restart the run. */
export function setParam(name: string, value: ParamValue): void {
  const { lab, frame, drill } = useSession.getState()
  const param = lab?.params[name]
  // The controls appear before the run's first frame, so an early change waits for it.
  if (!frame && getPendingOpenCommand())
    void sendCommand({ kind: 'inspect' }).then(() => useSession.getState().lab === lab && setParam(name, value))
  if (changeDuringTest({ [name]: value }) || applyFromStart({ [name]: value }) || !lab || !param || !frame) return
  if ((unconfirmed?.[name] ?? frame.params[name]) === value) return
  const entered = withImpliedChanges(lab.params, name, value, frame.params)
  const followed = selectReceivedScenario(useSession.getState())?.assumed.includes(name)
    ? followLoad(
        lab.id,
        { ...frame.params, ...unconfirmed, ...entered },
        listAssumed(useSession.getState()).filter((key) => !(key in entered)),
      )
    : {}
  const change = { ...entered, ...followed }
  const restarts = [name, ...Object.keys(followed)].some((key) => lab.params[key]?.restarts)
  const scenario = withSettings((getPendingOpenCommand() ?? frame).scenario, change)
  pushUndoStep(param.label)
  if (param.replays || drill) replay(scenario)
  else if (restarts) varyRun(param.label, () => ({ scenario, position: undefined }), false)
  else void sendChange(withFreedSettings(lab, getRunBeforeChange(frame, name), frame.params, change))
}

async function sendChange(set: ParamValues): Promise<Frame> {
  unconfirmed = set
  const frame = await intervene({ set })
  if (unconfirmed !== set) return frame
  unconfirmed = undefined
  // This has the address written again. A change that adds no act, as at the start of a run, would otherwise miss it.
  useSession.setState({ requested: undefined })
  return frame
}

/** Returns the run so far. While it is paused, a slider's next value replaces its last one, which is then left out. */
function getRunBeforeChange({ position, scenario }: Frame, name: string): Scenario {
  const acts = scenario.acts.filter(({ at }) => at <= position.time)
  const last = acts.at(-1)
  const isReplaced =
    !useSession.getState().playing && last?.at === position.time && Object.keys(last.set ?? {}).join() === name
  return { ...scenario, acts: isReplaced ? acts.slice(0, -1) : acts }
}

/**
 * Replaces the run with a variation of it, by default at the same position. It preserves the automatic pause and the
 * chart zoom.
 */
export function replay(
  scenario: Scenario,
  options: Pick<OpenCommand, 'position' | 'furthest' | 'captionAt' | 'budget'> = {},
): void {
  const { breakpoints, pinned, frame } = useSession.getState()
  const position = (getPendingOpenCommand() ?? frame)?.position
  useSession.setState({ pinnedEvent: undefined, why: undefined })
  void sendOpenCommand({ kind: 'open', scenario, breakpoints, ...(position && { position }), ...options })
  if (pinned !== undefined) void sendCommand({ kind: 'why', part: pinned, ...listOthersActs() })
}

/** Shows a variation of the run with its comparison, paused, and by default at the same instant. */
export function showVariation(
  scenario: Scenario,
  comparison: Comparison,
  time = getPlayState()?.position.time ?? 0,
  furthest: Millis = 0,
): void {
  dropPausePoint()
  useSession.setState({ playing: false, stop: undefined })
  replay(scenario, { position: { time, event: LAST_EVENT }, furthest, budget: VARIATION_BUDGET })
  useSession.setState({ comparison })
}

/** Whether a change to a setting rewrites the whole run, instead of acting from now on. */
export function appliesFromStart(name: string): boolean {
  const session = useSession.getState()
  return getSettingsComparison(session) !== undefined && isTunable(session.lab!, name)
}

/** While two settings are compared, applies `values` from the start of the run. Otherwise it only returns false. */
function applyFromStart(values: ParamValues): boolean {
  const { lab } = useSession.getState()
  const { scenario, comparison, furthest } = getPlayState() ?? {}
  const [name = ''] = Object.keys(values)
  if (!lab || !scenario || comparison?.kind !== 'settings' || !appliesFromStart(name)) return false
  const isHeld = ([key, value]: [string, ParamValue]): boolean =>
    scenario.params[key] === value && scenario.acts.every(({ set }) => set?.[key] === undefined)
  if (Object.entries(values).every(isHeld)) return true
  const { after, otherSettings } = (isSystem(lab) ? changeOwnSystem : changeOwnSettings)(
    lab,
    scenario,
    comparison,
    values,
  )
  pushUndoStep(getParam(lab, name).label, { isReplaced: serializeActs(after.acts) !== serializeActs(scenario.acts) })
  showVariation(after, { ...comparison, ...otherSettings }, undefined, furthest)
  return true
}

/**
 * During a breaking point's test run, applies `values` to the user's own settings, and to the shown run until the
 * search finds a new test run. In any other run, does nothing and returns false.
 */
function changeDuringTest(values: ParamValues): boolean {
  const session = useSession.getState()
  const { lab, received = '' } = session
  const testRun = selectTestRun(session)
  const { scenario, comparison } = getPlayState() ?? {}
  const [name = ''] = Object.keys(values)
  if (!testRun || !lab?.params[name] || !scenario || !comparison) return false
  const entered = { ...withImpliedChanges(lab.params, name, values[name]!, scenario.params), ...values }
  const assumed = testRun.assumed.filter((key) => !(key in entered))
  const settings = { ...scenario.params, ...testRun.own, ...entered }
  const change = { ...entered, ...(testRun.assumed.includes(name) && followLoad(lab.id, settings, assumed)) }
  const { label } = getParam(lab, name)
  pushUndoStep(label)
  if (name in testRun.own) showNotice(`“${label}” has changed in your settings.`, ['This test uses its own value.'])
  const own = serializeRecord(pick(testRun.own, (key) => !(key in change)))
  setReceivedLink(
    withDisplayOptions(encodeLink(testRun), { ...parseDisplayOptions(received), own, assumed: assumed.join() }),
  )
  showVariation(
    { ...scenario, params: applyDependentBounds(lab.params, { ...scenario.params, ...change }) },
    comparison,
  )
  return true
}

/** Sets several parameters at once. */
export function setParams(values: ParamValues): Promise<Frame> {
  if (changeDuringTest(values) || applyFromStart(values)) return sendCommand({ kind: 'resume' })
  pushUndoStep('settings')
  return sendChange(values)
}

/** Restarts the run with the current settings and without the user's actions. */
export const restartRun = (): void => restartWithSettings({}, 'reset')

/** Restarts the scenario with another seed. */
export const restartWithSeed = (seed?: number): void =>
  varyRun('seed', ({ scenario }) => ({
    scenario: { ...scenario, seed: seed ?? pickDifferentSeed(scenario.seed, Math.random()) },
    position: undefined,
    play: true,
  }))

/** Restarts the run with only its planned acts, and these settings from time 0. `change` labels the undo step. */
export function restartWithSettings(values: ParamValues, change: string): void {
  const { lab, frame, preset, breakpoints, system } = useSession.getState()
  if (!lab || !frame) return
  pushUndoStep(change)
  const planned = useLesson.getState().active?.scenario.acts ?? getPresetActs(lab, preset, frame.scenario.presetVersion)
  const own = selectOwnRun(useSession.getState())?.scenario ?? frame.scenario
  const over = createRestartScenario(own, planned ?? asSystem(lab)?.plannedActs ?? [], frame.end.time)
  const params = applyDependentBounds(lab.params, { ...over.params, ...values })
  void openSession({ lab, scenario: { ...over, params }, preset, breakpoints, play: true, system })
}

/** Opens a generated scenario, such as one seed of a challenge, as an undoable step. */
export function openScenario(
  scenario: Scenario,
  play: boolean,
  {
    change = 'another scenario',
    preset,
    ...options
  }: Pick<OpenOptions, 'position' | 'preset' | 'system' | 'comparison'> & { readonly change?: string } = {},
): void {
  const { lab } = useSession.getState()
  if (!lab || lab.id !== scenario.lab) return
  const received = scenario.acts === currentScenario()?.acts ? useSession.getState().received : undefined
  pushUndoStep(change)
  leaveLesson()
  void openSession({ lab, scenario, received, ...options, preset: preset ?? findMatchingPreset(lab, scenario), play })
}

/** Ends the lesson step, whose run continues as an ordinary one. */
export function keepStepAsOwnRun(): void {
  const { lab } = useSession.getState()
  const scenario = currentScenario()
  leaveLesson()
  dropPausePoint()
  // A step can differ so much from its preset that the preset's text would mislead.
  useSession.setState({ preset: lab && scenario && findMatchingPreset(lab, scenario) })
}

/** Gives the running system a text that differs only in its positions. The run is neither replayed nor paused. */
export function replacePositions(text: string, undone = false): void {
  const { lab: before, frame, system } = useSession.getState()
  const lab = asSystem(before)?.derive(text).lab
  if (!lab) return
  const pending = pendingOpen.current
  if (pending) pending.command = { ...pending.command, scenario: withSpec(pending.command.scenario, text) }
  useSession.setState({
    lab,
    frame: frame && { ...withSpec(frame, text), scenario: withSpec(frame.scenario, text) },
    opened: { guided: false, undone, system },
  })
  void sendCommand({ kind: 'positions', text })
}

/** Restores the run as it was before the latest change. */
export const undo = (): void => moveInHistory('past', 'future')

/** Reapplies the most recently undone change. */
export const redo = (): void => moveInHistory('future', 'past')

function moveInHistory(from: 'past' | 'future', to: 'past' | 'future'): void {
  if (useSession.getState()[from].length > 0) interruptBorrowers('open')
  const state = useSession.getState()
  const { lab, breakpoints } = state
  const run = getPlayState()
  const step = state[from].at(-1)
  const targetLab = step && [lab, ...useLoadedLabs.getState().labs].find((item) => item?.id === step.scenario.lab)
  if (!targetLab || !run || !step) return
  closeUndoStep()
  const here: UndoStep = { ...run, change: step.change, isReplaced: step.isReplaced }
  useSession.setState({ [from]: state[from].slice(0, -1), [to]: [...state[to], here] })
  const text = specOf(step.scenario.params)
  if (
    step.system === run.system &&
    text !== specOf(run.scenario.params) &&
    isSameScenario(step.scenario, run.scenario)
  ) {
    replacePositions(text, true)
    return
  }
  void openSession({
    ...step,
    // The builder's views are editors of one text, and a lesson step has its own baseline.
    ...(isSystem(targetLab) && { view: undefined }),
    ...(useLesson.getState().active && { comparison: NO_COMPARISON }),
    lab: targetLab,
    breakpoints: lab === targetLab ? breakpoints : [],
    play: false,
    undoable: true,
  })
}
