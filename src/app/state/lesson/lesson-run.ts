import type { Millis } from '../../../base/units.ts'
import { specLabOf } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { LearnerInput, Lesson, LessonStep } from '../../../contract/lesson-step.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import { buildScenario } from '../../../course/model/scenario-spec.ts'
import type { WholeLesson } from '../../../course/model/sizing-steps.ts'
import { findInput, isSameScenario, specAfterInput } from '../../../course/model/step-input.ts'
import { hasMoved } from '../../../course/model/step-text.ts'
import { labFolder } from '../../../labs/catalog.ts'
import type { SharedScenario } from '../../../scenario/scenario.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { closeSideTool, showCourseItem } from '../page/panels.ts'
import { clearExplanation } from '../run/inspection.ts'
import { pause, play, seekPosition } from '../run/playback.ts'
import { dropPausePoint, takePlayer } from '../run/player.ts'
import { openSession, pushUndoStep } from '../run/run.ts'
import { getPendingOpenCommand } from '../run/simulation-connection.ts'
import { NO_COMPARISON } from '../session/comparison.ts'
import { type ActiveStep, isAwaitingAnswer, NO_INPUT, type StepPhase, useLesson } from '../session/lesson.ts'
import { getLoadedLab } from '../session/loaded-labs.ts'
import { selectPausePoint } from '../session/player-state.ts'
import { type Session, subscribeToRun, useSession } from '../session/session.ts'
import { recordGoalMet, recordStepVisit } from '../storage/lesson-progress.ts'
import { selectView } from '../storage/preferences.ts'
import { selectLabProgress, useProgress } from '../storage/progress.ts'
import { measureStep } from './step-results.ts'

type Position = Frame['position']

const lessons = import.meta.glob<Lesson>('../../../{labs/*,system}/course/steps.ts', { import: 'lesson' })

/** Loads a lab's lesson. Resolves to undefined for an unknown lab. */
export function fetchLesson(id: string): Promise<Lesson | undefined> {
  const load = lessons[`../../../${labFolder(id)}/course/steps.ts`]
  return load ? load() : Promise.resolve(undefined)
}

/** Loads the steps that a lesson's sizing adds, unless they are there. */
export async function completeLesson(lab: AnyLab, lesson: Lesson): Promise<WholeLesson> {
  if (!lesson.loadSizing) return lesson
  const [{ withSizingSteps }] = await Promise.all([
    import('../../../course/model/sizing-steps.ts'),
    lesson.loadSizing(),
  ])
  return withSizingSteps(lab, lesson)
}

/** The index of the case to pose next, by lab. A case whose answer has been shown is not posed again at once. */
const nextCases = new Map<string, number>()

function labOfStep({ scenario }: ActiveStep): AnyLab {
  const lab = getLoadedLab(scenario.lab)
  if (!lab) throw new Error(`The lab ${scenario.lab} is not loaded`)
  return specLabOf(lab, scenario.params)
}

function updateStep(change: Partial<ActiveStep>): void {
  useLesson.setState(({ active }) => ({ active: active && { ...active, ...change } }))
}

/** A run from a link or a history entry, which replaces the step's own. */
interface RestoredRun {
  readonly shared: SharedScenario
  readonly playing: boolean | undefined
  readonly furthest?: Millis | undefined
}

/** Opens a lesson at a step, which defaults to the user's saved step. An index outside the lesson is clamped. */
export function startLesson(lab: AnyLab, lesson: Lesson, index?: number, restored?: RestoredRun): Promise<Frame> {
  const wanted = index ?? selectLabProgress(useProgress.getState(), lab.id).tourStep
  showCourseItem(undefined)
  closeSideTool()
  return openStep(lab, lesson, Math.max(0, Math.min(Math.floor(wanted), lesson.steps.length - 1)), restored)
}

/** Opens a step from its start. It plays at once unless it waits for the learner. */
export function openStep(lab: AnyLab, lesson: WholeLesson, index: number, restored?: RestoredRun): Promise<Frame> {
  const declared = lesson.steps[index]
  const step = declared?.case ? lesson.sizingSteps?.pose(nextCases.get(lab.id) ?? 0) : declared
  if (!step) throw new RangeError(`The lesson of ${lab.id} has no step ${index + 1}`)
  recordStepVisit(lab.id, lesson, index)
  if (!restored) history.replaceState(history.state, '', `#/${lab.id}?lesson=${index + 1}`)
  useLesson.setState({ pointed: undefined })
  clearExplanation()
  const { picture, diagram } = step.screen
  selectView(lab.id, (picture === false ? diagram : picture) || '')
  const scenario = buildScenario(lab, step.scenario)
  const start = { lesson, index, step, scenario, initial: scenario.params, input: NO_INPUT }
  return openRun({ ...start, phase: 'before', reached: false }, restored?.shared.position, restored)
}

/** Returns the active step with another of its cases, or with an answer to its case. */
function withCase(active: ActiveStep, step: LessonStep): ActiveStep {
  const scenario = buildScenario(labOfStep(active), step.scenario)
  if (step.case) nextCases.set(scenario.lab, step.case.index + Number(step.case.value !== undefined))
  return { ...active, step, scenario, initial: scenario.params, result: undefined, reached: false }
}

/** Poses a case, or plays the run at the learner's answer. A correct answer meets the step's goal. */
export function openCase(step: LessonStep): void {
  const { active } = useLesson.getState()
  if (!active) return
  if (step.case?.isCorrect) recordGoalMet(active.scenario.lab, active.lesson, step.key)
  void openRun(withCase(active, step))
}

/** Opens a step's run at its start, or paused at `position`. */
function openRun(active: ActiveStep, position?: Position, restored?: RestoredRun): Promise<Frame> {
  const { step } = active
  const lab = labOfStep(active)
  // Undo can restore a run that the user has changed. Unchanged steps are reached with Back instead.
  if (!useLesson.getState().active || useLesson.getState().active?.phase === 'changed')
    pushUndoStep('lesson step', { lab })
  useLesson.setState({ active: { ...active, phase: 'before', error: undefined, inputPending: false } })
  const opened = openSession({
    lab,
    scenario: active.scenario,
    ...restored?.shared,
    furthest: restored?.furthest,
    preset: step.scenario.preset ?? (isSystem(lab) ? undefined : lab.presets[0]?.key),
    position: position ?? { time: step.from ?? 0, event: LAST_EVENT },
    play: false,
    goalSettings: { goals: restored?.shared.goals, trial: restored?.shared.trial },
    comparison: restored?.shared.otherRun ?? NO_COMPARISON,
    speed: step.speed ?? 1,
  })
  const waits = isAwaitingAnswer(active) || step.stepThrough !== undefined || (step.case && !step.testRun)
  if (restored?.playing ?? (!position && !waits)) play()
  void loadResult(active)
  return opened
}

async function loadResult(active: ActiveStep): Promise<void> {
  const { lesson, index, step, input } = active
  const lab = labOfStep(active)
  const isCurrent = (): boolean => useLesson.getState().active?.scenario === active.scenario
  try {
    const result = active.result ?? (await measureStep(lab, step, input))
    if (!isCurrent()) return
    updateStep({ result })
    const { frame, playing } = useSession.getState()
    // On a slow device, playback can pass the pause point before it is known.
    if (frame && playing && !getPendingOpenCommand() && getPhase(frame, active, result.position) === 'after')
      seekPosition(result.position)
    else followRun()
  } catch (failure) {
    if (isCurrent()) updateStep({ error: failure instanceof Error ? failure.message : String(failure) })
    return
  }
  const next = lesson.steps[index + 1]
  // A failure is reported when the user opens that step.
  if (next) measureStep(lab, next).catch(() => undefined)
}

/** Returns the step after a move. The previous result is withdrawn. */
function withInput(active: ActiveStep, wanted: LearnerInput): ActiveStep {
  const set = Object.entries(wanted.set ?? {}).filter(([name, value]) => value !== active.initial[name])
  const input = { ...wanted, set: Object.fromEntries(set) }
  const lab = labOfStep(active)
  const scenario = buildScenario(lab, specAfterInput(lab, active.step, input))
  return { ...active, input: hasMoved(input) ? input : NO_INPUT, scenario, result: undefined, reached: false }
}

/** True while the run of a move is being measured. Later moves then only replace the wanted one. */
let applyingInput = false

/**
 * Reruns the active step with the learner's settings and faults. It shows the outcome at once, unless it is `played`.
 */
export function applyInput(input: LearnerInput, { played = false } = {}): void {
  const { active } = useLesson.getState()
  if (!active) return
  pushUndoStep('your move')
  const next = { ...withInput(active, input), phase: 'before', inputPending: true } as const
  useLesson.setState({ active: next })
  if (useSession.getState().playing) pause()
  if (played) void openRun(next)
  else if (!applyingInput) void showOutcome()
}

/** Opens the active step at its pause point, and again if the learner has moved on in the meantime. */
async function showOutcome(): Promise<void> {
  const { active } = useLesson.getState()
  if (!active) return
  applyingInput = true
  const result = await measureStep(labOfStep(active), active.step, active.input).catch(() => undefined)
  const latest = useLesson.getState().active
  applyingInput = false
  if (!latest?.inputPending) return
  if (latest.scenario === active.scenario) {
    void openRun({ ...latest, result }, result?.position)
    return
  }
  // During a drag, the picture follows each value that has been measured. The verdict waits for the last one.
  if (result && latest.step === active.step) {
    const { preset } = useSession.getState()
    void openSession({
      lab: labOfStep(active),
      scenario: active.scenario,
      preset,
      position: result.position,
      play: false,
    })
  }
  void showOutcome()
}

/** Records the user's prediction and plays the step. */
export function answerPrediction(answer: number | 'skipped'): void {
  updateStep({ answer })
  play()
}

/** Plays the active step again from its start. The prediction keeps its answer, and the controls their values. */
export function replayStep(): void {
  const { active } = useLesson.getState()
  if (active) void openRun({ ...active, reached: false })
}

/** Returns to the active step: to its result if the user has seen it, or else to its start. */
export function resumeStep(): void {
  const { active } = useLesson.getState()
  if (active) void openRun(active, active.reached ? active.result?.position : undefined)
}

/** Jumps to the active step's pause point, as soon as it is known. */
export async function skipToResult(): Promise<void> {
  const before = useLesson.getState().active
  if (!before) return
  // `loadResult` reports a failure.
  const result =
    before.result ?? (await measureStep(labOfStep(before), before.step, before.input).catch(() => undefined))
  const { active } = useLesson.getState()
  if (result && active?.scenario === before.scenario && active.phase !== 'changed') seekPosition(result.position)
}

function getPhase({ scenario, position }: Frame, expected: ActiveStep, target: Position | undefined): StepPhase {
  if (!isSameScenario(scenario, expected.scenario)) return 'changed'
  const order = target ? position.time - target.time || position.event - target.event : -1
  if (order === 0) return 'at'
  return order < 0 ? 'before' : 'after'
}

/**
 * Treats a run that came from Undo or a link as the learner's input to the lesson step, if the step's controls or
 * practice cases can produce that run. Returns false if they cannot, in which case the run counts as changed.
 */
function adoptInput(active: ActiveStep, frame: Frame): boolean {
  const found = active.step.case && active.lesson.sizingSteps?.find(frame.scenario)
  const input = findInput(labOfStep(active), active.step, frame.scenario)
  const adopted = found ? withCase(active, found) : input && withInput(active, input)
  if (!adopted) return false
  const next = { ...adopted, phase: 'before' } as const
  useLesson.setState({ active: next })
  void loadResult(next)
  return true
}

/** Updates the lesson step's phase for the latest frame, and sets or cancels the step's pause point. */
function followRun(): void {
  const { active } = useLesson.getState()
  const { frame } = useSession.getState()
  // While a run is being opened, frames still belong to the previous one.
  if (!active || !frame || active.inputPending || getPendingOpenCommand()) return
  const target = active.result?.position
  const phase = getPhase(frame, active, target)
  if (phase === 'changed' && adoptInput(active, frame)) return
  const reached = active.reached || phase === 'at' || phase === 'after'
  if (phase !== active.phase || reached !== active.reached) updateStep({ phase, reached })
  if (phase === 'changed') dropPausePoint()
  else if (phase === 'before' && target && target !== selectPausePoint(useSession.getState()))
    takePlayer('lesson').pauseAtEach([{ position: target }])
}

function handleSessionChange(session: Session, before: Session): void {
  const { active } = useLesson.getState()
  if (!active) return
  // Playing the previous run would present it as the result of the move.
  if (active.inputPending) {
    if (session.playing) pause()
    return
  }
  if (session.playing && !before.playing && active.phase !== 'changed' && isAwaitingAnswer(active))
    updateStep({ answer: 'skipped' })
  if (session.frame === before.frame) return
  // The first frame of a run arrives just before its `open` command completes.
  if (getPendingOpenCommand()) {
    setTimeout(followRun)
    return
  }
  followRun()
  const { phase } = useLesson.getState().active ?? {}
  const wasHeld = active.phase === 'at' || (active.phase === 'before' && isAwaitingAnswer(active))
  // The lesson paused the run, so it also resumes it to show the effect of the user's change.
  if (wasHeld && phase === 'changed' && !session.playing) play()
  // Steps that demonstrate a violated invariant play on to their own pause point.
  else if (phase === 'before' && before.playing && session.frame?.stop?.by === 'violation') play()
}

subscribeToRun(handleSessionChange)
