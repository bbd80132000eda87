import { formatCount, formatDuration, formatNumber, type Millis } from '../../../../base/units.ts'
import { type Session, subscribeToRun } from '../../../state/session/session.ts'
import { useEditReport } from './store.ts'

/** How many requests had failed by a time. */
interface Failures {
  readonly time: Millis
  readonly count: number
}

/** Two failure counts this close in time cover the same period. During playback, a count can lag or lead this much. */
const SAME_TIME: Millis = 500

export const readFailures = ({ detail }: Session): Failures | undefined =>
  detail && { time: detail.samples.here.time, count: detail.samples.here.totals['failed'] ?? 0 }

function describeReplay(time: Millis, before: Failures | undefined, after: Failures): string {
  const replayed = `Replayed the first ${formatDuration(time)} with this change`
  if (!before || before.count + after.count === 0) return `${replayed}.`
  const period = Math.abs(before.time - after.time) > SAME_TIME ? ` in ${formatDuration(before.time)}` : ''
  return `${replayed}: ${formatCount(after.count, 'requests')} failed, against ${formatNumber(before.count)}${period} before.`
}

/** The replay whose result has not arrived yet. */
let awaited: { readonly time: Millis; readonly before: Failures | undefined } | undefined

/** Says that the run which has just been opened is a replay up to `time`, and compares it with the previous one. */
export function reportReplay(time: Millis, before: Failures | undefined): void {
  awaited = time > 0 ? { time, before } : undefined
}

export const reportEdit = (outcome: string): void => useEditReport.setState({ outcome, isRejected: false })

export function reportRejection(reason: string): void {
  awaited = undefined
  useEditReport.setState({ outcome: reason, replay: '', isRejected: true })
}

/** Describes a step that has moved between the undo and redo stacks. */
function describeUndo({ future, past }: Session, before: Session): string | undefined {
  if (future.length > before.future.length) return `Undid ${future.at(-1)!.change}.`
  const redone = before.future.at(-1)?.change
  return future !== before.future && redone !== undefined && redone === past.at(-1)?.change
    ? `Redid ${redone}.`
    : undefined
}

/** Undo and Redo move their step, and then open its run. */
let lastMove: string | undefined

subscribeToRun((session, before) => {
  if (session.opened !== before.opened) {
    awaited = undefined
    useEditReport.setState({ outcome: (session.opened.undone && lastMove) || '', replay: '', isRejected: false })
  }
  lastMove = describeUndo(session, before)
  const after = awaited && readFailures(session)
  if (!awaited || !after || after.time < awaited.time) return
  useEditReport.setState({ replay: describeReplay(awaited.time, awaited.before, after) })
  awaited = undefined
})
