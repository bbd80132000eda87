import { entryRow } from '../../../src/base/circular-log.ts'
import { formatDuration } from '../../../src/base/units.ts'
import { isRecentFailure } from '../../../src/kits/failure-notice.ts'
import type { FeedbackWorld } from '../../../src/labs/feedback-loops/model/index.ts'
import type { BudgetWorld } from '../../../src/labs/hierarchical-control/model/index.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

// Labs about control loops.

const own = ['own.turnsOn', 'own.turnsOff', 'own.confirmsOn', 'own.confirmsOff']

export const hysteresisClaims: readonly CaptionClaim[] = [
  [/changed state (\S+) times?/, (run: RunRecorder) => [run.times(own)]],
  [/threshold would have made (\S+) changes?/, (run: RunRecorder) => [run.times(['single.rises', 'single.falls'])]],
]

export const oscillationClaims: readonly CaptionClaim[] = [
  [/needs (\S+) instances?\./, (run: RunRecorder) => [Math.round(run.probe('needed'))]],
  [
    // The range must include the current count.
    /swung between (\d+) and (\d+)\./,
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
    /Cell (\S+) is the hotspot, with (\S+) requests per second\.(?: The parent has leased it a quota of (\S+)\.)?/,
    (run, [cell]) => [
      run.times(moves) > 0 ? run.number(run.latest(moves), 'cell') : 1,
      Math.round(run.setting('rate') * run.setting('crowd')),
      Math.round(run.probe(`limit${cell}`)),
    ],
  ],
  [
    /Cell (\d) rejected a brief spike/,
    (run, [cell = '']) => {
      const { rejectedAt } = (run.world as BudgetWorld).latest[Number(cell) - 1]!
      return [isRecentFailure(run.now - rejectedAt.handed) ? cell : 'a cell that has just rejected a request']
    },
  ],
  [/Each cell receives (\S+) requests per second\./, (run) => [Math.round(run.setting('rate'))]],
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
    /The service receives (\S+) attempts? per second but can handle only (\S+)\./,
    (run: RunRecorder) => [lastSecond(run, 'call.sends', 'call.again'), Math.round(run.probe('capacity'))],
  ],
]
