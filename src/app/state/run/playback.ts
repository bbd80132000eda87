import type { Millis } from '../../../base/units.ts'
import type { Speed } from '../../../contract/preset.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { useLesson } from '../session/lesson.ts'
import { dismissNotice, interruptBorrowers, useSession } from '../session/session.ts'
import type { TimeRange } from '../session/time-range.ts'
import { useVisibleDiagram } from '../session/visible-diagram.ts'
import {
  getPendingOpenCommand,
  getPendingSeek,
  refreshFrameDetail,
  sendCommand,
  wakeScheduler,
} from './simulation-connection.ts'

/** Selectable playback speeds, in virtual time per wall-clock time. */
export const PLAYBACK_SPEEDS: readonly Speed[] = [0.1, 0.25, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 3600]

/** Wall-clock time that a seek may run before it reports progress. */
const JUMP_BUDGET: Millis = 50

/** Resumes playback. */
export function play(): void {
  useSession.setState({ playing: true, stop: undefined, cursor: undefined })
  wakeScheduler()
}

/** Stops playback, but lets a seek or a replay finish. */
export const suspendPlayback = (): void => useSession.setState({ playing: false })

/** Pauses playback. A seek in progress stops at the position that it has reached. */
export function pause(): void {
  suspendPlayback()
  if (useSession.getState().frame?.underway) void sendCommand({ kind: 'cancel' })
  else refreshFrameDetail()
}

/** Pauses and resolves with the final frame, including its digest. */
export function pauseAndWait(): Promise<Frame> {
  pause()
  return sendCommand({ kind: 'cancel' })
}

export const togglePlayback = (): void => (useSession.getState().playing ? pause() : play())

/** Pauses because the user moves the run. */
function hold(): void {
  interruptBorrowers('takeover')
  useSession.setState({ playing: false, stop: undefined })
}

/** Calls `act` once the worker has answered the commands sent so far, unless another run has opened by then. */
export function afterPendingCommands(act: () => void): void {
  const { opened } = useSession.getState()
  void sendCommand({ kind: 'resume' }).then(() => useSession.getState().opened === opened && act())
}

/**
 * Pauses and takes a step. If a run is still opening, the step waits for it, because it would otherwise start from a
 * position on the way.
 */
function takeStep(step: () => void): void {
  hold()
  if (getPendingOpenCommand()) afterPendingCommands(step)
  else step()
}

/** Steps forward by `count` events, or backward if it is negative. Steps in quick succession add up. */
export const stepEvents = (count: number): void => takeStep(() => seekRelative(count))

function seekRelative(count: number): void {
  const { frame } = useSession.getState()
  if (!frame) return
  // A step back replays from a checkpoint, so until it arrives the run can be far behind its target.
  const pending = getPendingSeek()
  const event = Math.max(0, (pending?.to.time === Infinity ? pending.to : frame.position).event + count)
  const jump = count < 0 || pending?.jump === true
  void sendCommand({ kind: 'go', to: { time: Infinity, event }, jump, budget: JUMP_BUDGET })
}

function seekTransition(back: boolean): void {
  // Withdraw the notice of an earlier search that found nothing. Why follows the step, so the selection goes too.
  dismissNotice('stop')
  useSession.setState({ pinned: undefined, pinnedEvent: undefined })
  const { diagram } = useVisibleDiagram.getState()
  // A lesson asks the learner to count the steps up to its pause point.
  const stopsAtRepeats = useLesson.getState().active !== undefined
  void sendCommand({ kind: 'transition', back, diagram, stopsAtRepeats, budget: JUMP_BUDGET })
}

/** Goes to the visible diagram's next transition. */
export const nextTransition = (): void => takeStep(() => seekTransition(false))

/** Goes to the visible diagram's previous transition. */
export const previousTransition = (): void => takeStep(() => seekTransition(true))

/** Seeks to a time and pauses. Events due at exactly that time are processed. */
export const seek = (time: Millis): void => seekPosition({ time: Math.max(0, time), event: Infinity })

/** Seeks to just after an event and pauses. */
export const seekEvent = (event: number): void => seekPosition({ time: Infinity, event })

/** Seeks to a position and pauses. */
export function seekPosition(to: Frame['position']): void {
  hold()
  void sendCommand({ kind: 'go', to, jump: true, budget: JUMP_BUDGET })
}

export const goToStart = (): void => seekPosition({ time: 0, event: 0 })

/** Seeks to the furthest position played so far. */
export function goToEnd(): void {
  const { frame } = useSession.getState()
  if (frame) seekPosition(frame.end)
}

export function setSpeed(speed: number): void {
  useSession.setState({ speed, travelSpeed: undefined })
  refreshFrameDetail()
}

/** Returns the next faster or slower speed, clamped at both ends. */
export function nextSpeed(speed: number, direction: 1 | -1): number {
  const faster = PLAYBACK_SPEEDS.find((candidate) => candidate > speed)
  const slower = PLAYBACK_SPEEDS.findLast((candidate) => candidate < speed)
  return (direction === 1 ? faster : slower) ?? speed
}

/** Zooms the charts to a time range. Pass undefined to follow playback again. */
export function zoomTo(view: TimeRange | undefined): void {
  useSession.setState(view ? { view, zoomed: true } : { zoomed: false })
  refreshFrameDetail()
}

/** Makes the charts show the whole run, or else its newest part. */
export function showWholeRun(whole: boolean): void {
  useSession.setState({ whole })
  zoomTo(undefined)
}

/** Restores the branch that was discarded by making a change in the past. */
export const restoreBranch = (): Promise<Frame> => sendCommand({ kind: 'restore' })
