import type { Millis } from '../../../base/units.ts'
import { parseCondition, parseGoal } from '../../../contract/condition.ts'
import { completeParams, labOf, runsDesign, specOf } from '../../../contract/derive.ts'
import { DESIGN, designOf } from '../../../contract/design/design-slot.ts'
import { CODE } from '../../../contract/display/layout.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import {
  applyDependentBounds,
  isCode,
  type ParamValue,
  type ParamValues,
  withImpliedChanges,
} from '../../../contract/param.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { asSystem, isSystem } from '../../../contract/system/lab.ts'
import { isSameScenario } from '../../../course/model/step-move.ts'
import {
  type ExperimentConfig,
  findMatchingPreset,
  presetScenario,
  type Scenario,
  type SharedScenario,
  withDesign,
  withSettings,
} from '../../../scenario/scenario.ts'
import { withSpec } from '../../../scenario/spec-positions.ts'
import { isTunable, retune, type TunedRun, type Tuning } from '../../../scenario/tuning.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { leaveLesson, useLesson } from '../session/lesson.ts'
import { useLoadedLabs } from '../session/loaded-labs.ts'
import { type OpenCommand, pendingOpen } from '../session/pending-open.ts'
import {
  createRestartScenario,
  createTargetedAction,
  findPreset,
  getPresetStart,
  pickDifferentSeed,
  withSeed,
} from '../session/scenario-edits.ts'
import { getTuning, initialRunState, setTuning, type UndoStep, useSession } from '../session/session.ts'
import { selectView, usePreferences } from '../storage/preferences.ts'
import { getPendingOpenCommand, sendCommand, sendOpenCommand } from './simulation-connection.ts'

/** Changes to the same setting within this wall-clock time form one undo step. */
const UNDO_MERGE_WINDOW: Millis = 1200
const MAX_UNDO_STEPS = 100
/** During playback, an act waits at most this long in wall-clock time for a round virtual time, which is short in a link. */
const ACT_DELAY: Millis = 20

/** A replay that takes less wall-clock time than this shows only its end, so that the picture holds still in a drag. */
const TUNING_BUDGET: Millis = 400

/** The latest undo step and its wall-clock time, for merging rapid changes. */
let gesture: { readonly step: UndoStep; readonly wall: Millis } | undefined

interface OpenOptions {
  readonly lab: AnyLab
  readonly scenario: Scenario
  readonly position?: Frame['position'] | undefined
  readonly preset?: string | undefined
  readonly breakpoints?: readonly string[]
  readonly play: boolean
  /** True if a preset is opened from its start, with guided playback. */
  readonly guided?: boolean
  /** Preserves the undo history, even across labs. */
  readonly undoable?: boolean
  /** The system that this run is an edit of. Without it, a run with another text is another system. */
  readonly system?: string | undefined
  /** Set if the run is the After run of a tuning. Any other run ends the tuning. */
  readonly tunedWith?: Tuning | undefined
}

/** Replaces the current run. Within the same lab, the selected transition, goals and comparison are preserved. */
export function openSession({
  lab: named,
  scenario: requested,
  preset,
  breakpoints: wanted = [],
  play,
  guided = false,
  position = guided ? getPresetStart(named, preset) : undefined,
  undoable,
  system,
  tunedWith,
}: OpenOptions): Promise<Frame> {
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
  useSession.setState({
    ...initialRunState,
    ...preserved,
    study: same ? withSupportedGoals(lab, before.study) : {},
    design,
    lab,
    preset,
    breakpoints,
    playing: play,
    opened: { guided, undone: undoable === true, system },
  })
  setTuning(tunedWith)
  if (guided || !same || preset !== before.preset) useSession.setState({ speed: findPreset(lab, preset)?.speed ?? 1 })
  if (!same && !undoable) useSession.setState({ past: [], future: [] })
  const opened = sendOpenCommand({ kind: 'open', scenario, breakpoints, ...(position && { position }) })
  const { pinned } = useSession.getState()
  if (pinned !== undefined) void sendCommand({ kind: 'why', part: pinned })
  return opened
}

/** Removes the goals on probes that a derived lab no longer has. */
const withSupportedGoals = (lab: AnyLab, study: ExperimentConfig): ExperimentConfig =>
  isSystem(lab) && study.goals?.some((goal) => !parseGoal(lab, goal))
    ? { ...study, goals: study.goals.filter((goal) => parseGoal(lab, goal)) }
    : study

/** Opens a scenario from a link or file. Files are opened as an undoable step. `origin` is its preset if none matches. */
export function openSharedScenario(
  lab: AnyLab,
  shared: SharedScenario,
  play: boolean,
  undoable = false,
  origin?: string,
): Promise<Frame> {
  if (undoable) pushUndoStep('opening the file')
  const preset = findMatchingPreset(lab, shared.scenario) ?? origin
  leaveLesson()
  return openSession({ lab, ...shared, preset, play, guided: shared.position === undefined, undoable })
}

/** Opens and plays a preset. Falls back to the first preset for an unknown key. `change` labels the undo step. */
export function openPreset(lab: AnyLab, key?: string, change?: string): Promise<Frame> {
  const preset = lab.presets.find((candidate) => candidate.key === key) ?? lab.presets[0]
  pushUndoStep(change ?? `scenario ${preset?.title ?? ''}`, { lab })
  leaveLesson()
  // Carry the design over so that it can be tested in every preset.
  const design = runsDesign(lab) ? useSession.getState().design : ''
  const scenario = withDesign(lab, presetScenario(lab, preset?.key), design)
  return openSession({ lab, scenario, preset: preset?.key, play: true, guided: true })
}

/** Opens the current preset without its scheduled actions. */
export function openPresetWithoutActions(): Promise<unknown> {
  const { lab, preset } = useSession.getState()
  if (!lab) return Promise.resolve()
  pushUndoStep('taking control')
  useSession.setState({ speed: 1 })
  return openSession({
    lab,
    scenario: { ...presetScenario(lab, preset), acts: [] },
    position: getPresetStart(lab, preset),
    preset,
    play: true,
  })
}

/** Returns the run that is opening, or else the one that is shown. An opening run may have no frame yet. */
export function getLatestRun(): Pick<UndoStep, 'scenario' | 'position' | 'system' | 'tunedWith'> | undefined {
  const session = useSession.getState()
  const run = getPendingOpenCommand() ?? session.frame
  const position = run?.position ?? { time: 0, event: 0 }
  return run && { scenario: run.scenario, position, system: session.system, tunedWith: getTuning(session) }
}

/** Pushes the current or pending run onto the undo stack. Rapid repeats are merged unless `separate` is set. */
export function pushUndoStep(change: string, { lab = useSession.getState().lab, separate = false } = {}): void {
  const { preset, past, lab: present } = useSession.getState()
  const run = getLatestRun()
  if (!run || lab?.id !== present?.id || run.scenario.lab !== lab?.id) return
  const before = past.at(-1)
  const again =
    before &&
    before.change === change &&
    gesture?.step === before &&
    performance.now() - gesture.wall < UNDO_MERGE_WINDOW
  const step = again ? before : { ...run, preset, change }
  gesture = separate ? undefined : { step, wall: performance.now() }
  if (!again) useSession.setState({ past: [...past.slice(1 - MAX_UNDO_STEPS), step], future: [] })
}

/**
 * Applies an action or setting change at the current position. An action before a preset's pause point cancels its
 * remaining scheduled actions, and Undo restores them. Changing a setting keeps them, so that the new value meets the
 * same faults. Lesson steps and systems always keep them.
 */
function intervene(action: Omit<PlannedAct, 'at'>): Promise<Frame> {
  const { lab, pauseAt, frame, breakpoints, study } = useSession.getState()
  // An After run that is still being replayed has not reached the instant at which the user acts.
  if (study.tuning && getPendingOpenCommand()) return sendCommand({ kind: 'resume' }).then(() => intervene(action))
  if (pauseAt && frame && !isSystem(lab) && !useLesson.getState().active) {
    const { scenario, position } = frame
    const acts = scenario.acts.filter(({ at }) => at <= position.time)
    useSession.setState({ pauseAt: undefined })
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
  const { lab, frame, preset, breakpoints, playing, system, drill } = useSession.getState()
  const param = lab?.params[name]
  // The controls appear before the run's first frame, so an early change waits for it.
  if (!frame && getPendingOpenCommand())
    void sendCommand({ kind: 'inspect' }).then(() => useSession.getState().lab === lab && setParam(name, value))
  if (tune({ [name]: value }) || !lab || !param || !frame || frame.params[name] === value) return
  pushUndoStep(param.label)
  const change = withImpliedChanges(lab.params, name, value, frame.params)
  if (param.replays || drill) replay(withSettings((getPendingOpenCommand() ?? frame).scenario, change))
  else if (param.restarts) {
    void openSession({
      lab,
      scenario: withSettings(frame.scenario, change),
      preset,
      breakpoints,
      play: playing,
      system,
    })
  } else void intervene({ set: change })
}

/**
 * Replaces the run with a variation of it, by default at the same position. It preserves the automatic pause and the
 * chart zoom.
 */
function replay(scenario: Scenario, options: Pick<OpenCommand, 'position' | 'budget'> = {}): void {
  const { breakpoints, pinned, frame } = useSession.getState()
  const position = (getPendingOpenCommand() ?? frame)?.position
  useSession.setState({ pinnedEvent: undefined, why: undefined })
  void sendOpenCommand({ kind: 'open', scenario, breakpoints, ...(position && { position }), ...options })
  if (pinned !== undefined) void sendCommand({ kind: 'why', part: pinned })
}

/** Shows a variation of the run, paused at the same instant. With a `tuning`, it is that one's After run. */
export function showAtSameInstant({ after, tuning }: Pick<TunedRun, 'after'> & Partial<TunedRun>): void {
  const { time } = getLatestRun()?.position ?? { time: 0 }
  useSession.setState({ playing: false, stop: undefined, pauseAt: undefined })
  replay(after, { position: { time, event: LAST_EVENT }, budget: TUNING_BUDGET })
  setTuning(tuning)
}

/** Whether a change to a setting rewrites the whole After run, instead of acting from now on. */
export function isTuned(name: string): boolean {
  const { lab, study } = useSession.getState()
  return study.tuning !== undefined && lab !== undefined && isTunable(lab, name)
}

/** Rewrites the After run with these settings. Returns false, and does nothing, unless they are being tuned. */
function tune(values: ParamValues): boolean {
  const { lab } = useSession.getState()
  const { scenario, tunedWith: tuning } = getLatestRun() ?? {}
  const [name = ''] = Object.keys(values)
  if (!lab || !scenario || !tuning || !isTuned(name)) return false
  if (Object.entries(values).every(([key, value]) => scenario.params[key] === value)) return true
  pushUndoStep(lab.params[name].label)
  showAtSameInstant(retune(lab, scenario, tuning, values))
  return true
}

/** Sets several parameters at once. */
export function setParams(values: ParamValues): Promise<Frame> {
  if (tune(values)) return sendCommand({ kind: 'resume' })
  pushUndoStep('settings')
  return intervene({ set: values })
}

/** Returns the scenario that a restart opens: the current settings, with the planned acts only. */
const getRestartScenario = (lab: AnyLab, { scenario, end }: Frame, preset: string | undefined): Scenario =>
  createRestartScenario(
    scenario,
    useLesson.getState().active?.scenario.acts ?? findPreset(lab, preset)?.acts ?? asSystem(lab)?.plannedActs ?? [],
    end.time,
  )

/** Restarts the run with the current settings and without the user's actions. */
export function restartRun(): void {
  const { lab, frame, preset, breakpoints } = useSession.getState()
  if (!lab || !frame) return
  pushUndoStep('reset')
  void openSession({
    lab,
    scenario: getRestartScenario(lab, frame, preset),
    preset,
    breakpoints,
    play: true,
  })
}

/** Restarts the scenario with another seed. */
export function restartWithSeed(seed?: number): void {
  const { lab, frame, preset, breakpoints } = useSession.getState()
  if (!lab || !frame) return
  pushUndoStep('seed')
  const next = seed ?? pickDifferentSeed(frame.scenario.seed, Math.random())
  const tunedWith = getTuning(useSession.getState())
  void openSession({ lab, scenario: withSeed(frame.scenario, next), preset, breakpoints, play: true, tunedWith })
}

/** Restarts the run with these settings applied from time 0. `change` labels the undo step. */
export function restartWithSettings(values: ParamValues, change: string): void {
  const { lab, frame, preset, breakpoints, system } = useSession.getState()
  if (!lab || !frame) return
  pushUndoStep(change)
  const over = getRestartScenario(lab, frame, preset)
  const params = applyDependentBounds(lab.params, { ...over.params, ...values })
  void openSession({ lab, scenario: { ...over, params }, preset, breakpoints, play: true, system })
}

/** Opens a generated scenario, such as one seed of a challenge, as an undoable step. */
export function openScenario(
  scenario: Scenario,
  play: boolean,
  { preset, ...options }: Pick<OpenOptions, 'position' | 'preset' | 'system'> = {},
): void {
  const { lab } = useSession.getState()
  if (!lab || lab.id !== scenario.lab) return
  pushUndoStep('another scenario')
  leaveLesson()
  void openSession({ lab, scenario, ...options, preset: preset ?? findMatchingPreset(lab, scenario), play })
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
  const state = useSession.getState()
  const { lab, preset, breakpoints } = state
  const run = getLatestRun()
  const step = state[from].at(-1)
  const targetLab = step && [lab, ...useLoadedLabs.getState().labs].find((item) => item?.id === step.scenario.lab)
  if (!targetLab || !run || !step) return
  gesture = undefined
  const here: UndoStep = { ...run, preset, change: step.change }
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
    lab: targetLab,
    breakpoints: lab === targetLab ? breakpoints : [],
    play: false,
    undoable: true,
  })
}
