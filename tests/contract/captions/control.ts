import { entryRow } from '../../../src/base/circular-log.ts'
import { formatDuration } from '../../../src/base/units.ts'
import type { FeedbackWorld } from '../../../src/labs/feedback-loops/model/index.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

// Labs about control loops.

const own = ['own.turnsOn', 'own.turnsOff', 'own.confirmsOn', 'own.confirmsOff']

export const hysteresisClaims: readonly CaptionClaim[] = [
  [
    /State changes: (\S+), versus (\S+) with one threshold\./,
    (run: RunRecorder) => [run.times(own), run.times(['single.rises', 'single.falls'])],
  ],
]

export const oscillationClaims: readonly CaptionClaim[] = [
  [/needs (\S+) instances?\./, (run: RunRecorder) => [Math.round(run.probe('needed'))]],
  [/last 20 s the service had (\d+)\./, (run: RunRecorder) => [Math.round(run.probe('ready'))]],
  [
    // The range must include the current count.
    /last 20 s the service had (\d+) to (\d+)\./,
    (run, [min, max]) => {
      const ready = Math.round(run.probe('ready'))
      return [Math.min(Number(min), ready), Math.max(Number(max), ready)]
    },
  ],
  [
    /(\S+) instances? (too many|missing), as of (\S+ m?s) ago/,
    (run) => {
      const missed = Math.round(run.probe('missed'))
      return [Math.abs(missed), missed < 0 ? 'too many' : 'missing', formatDuration(run.setting('delay'))]
    },
  ],
]

const moves = ['budget.moves', 'budget.again']

/** Claims for the hierarchical control lab. */
export const quotaClaims: readonly CaptionClaim[] = [
  [
    /Cell (\S+) is the hotspot, with (\S+) requests per second\.(?: Its quota is (\S+)\.)?/,
    (run, [cell]) => [
      run.times(moves) > 0 ? run.number(run.latest(moves), 'cell') : 1,
      Math.round(run.setting('rate') * run.setting('crowd')),
      Math.round(run.probe(`limit${cell}`)),
    ],
  ],
  [/Each cell receives (\S+) requests per second\./, (run) => [Math.round(run.setting('rate'))]],
  [/Cell (\S+)’s quota is (\S+)\./, (run, [cell]) => [Number(cell), Math.round(run.probe(`limit${cell}`))]],
  [/(\S+) cells? ha(?:s|ve) no lease/, (run) => [run.times('lease.expires') - run.times('lease.returns')]],
]

/** Request outcomes in the last observed second. */
function lastSecond(run: RunRecorder, ...parts: readonly string[]): number {
  const { history } = (run.world as FeedbackWorld).loop
  // Event numbers order the requests that arrive at the same instant as an evaluation.
  const countAfter = (entry: number) =>
    run.countAfterEvent(parts, history.event[entryRow(history, Math.max(0, entry))]!)
  return countAfter(history.total - 3) - countAfter(history.total - 1)
}

export const feedbackClaims: readonly CaptionClaim[] = [
  [
    /In the last second (\S+) requests? arrived, and (\S+) requests? succeeded\./,
    (run: RunRecorder) => [lastSecond(run, 'call.sends', 'call.holds'), lastSecond(run, 'call.answers')],
  ],
  [
    /The service received (\S+) attempts? and can handle (\S+)\./,
    (run: RunRecorder) => [lastSecond(run, 'call.sends', 'call.again'), Math.round(run.probe('capacity'))],
  ],
]
