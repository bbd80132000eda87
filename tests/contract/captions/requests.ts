import { formatDuration, formatEventTime, formatQuantity, type Millis } from '../../../src/base/units.ts'
import { arrivalTimeAt } from '../../../src/engines/backpressure/timed-queue.ts'
import { measureTripProgress } from '../../../src/engines/circuit-breaker/statistics.ts'
import type { PressureWorld } from '../../../src/labs/backpressure/model/world.ts'
import type { ChainWorld } from '../../../src/labs/cascading-timeouts/model/world.ts'
import type { BreakerWorld } from '../../../src/labs/circuit-breaker/model/world.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

// Claims for request-response labs.

const formatRatio = (value: number): string => formatQuantity(value, 'share')

const openings = ['machine.opens', 'machine.opensSlow', 'machine.reopens', 'machine.givesUp']
const opened = (run: RunRecorder): string => run.latest(openings)
/** An open transition that records its own wait, which backoff may have increased. */
const wait = (run: RunRecorder): number =>
  run.number(opened(run), 'wait') ||
  (run.setting('openWaitJitter') > 0 ? (run.world as BreakerWorld).breaker.wait : run.setting('openWait'))
const tripProgress = ({ now, world }: RunRecorder) =>
  measureTripProgress((world as BreakerWorld).breaker, (world as BreakerWorld).config, now)
/** The probe has no value under a rate rule. */
const failureCount = (run: RunRecorder): number => run.probe('failures') || tripProgress(run).failures
/** Number of results that the breaker counts. A count-based window without lost updates is recounted from parts. */
const countedCalls = (run: RunRecorder): number => {
  const { trip, window } = (run.world as BreakerWorld).config
  if (window !== 'calls' || trip === 'total' || run.probe('lostUpdates') > 0) return tripProgress(run).calls
  const closed = run.last(run.latest(['machine.closes', 'machine.presumes']))
  return Math.min(run.setting('windowCalls'), run.times(['flow.succeeds', 'flow.fails'], closed || 0))
}

export const breakerClaims: readonly CaptionClaim[] = [
  [
    /(\S+) of the last (\S+) calls failed: the breaker opens at (\S+)\.$/,
    (run) => [run.probe('failures'), countedCalls(run), run.setting('failuresToOpen')],
  ],
  [
    /(\S+) of the last (\S+) calls failed: (\S+) more calls? (?:is|are) needed/,
    (run) => [failureCount(run), countedCalls(run), run.setting('minimumCalls') - countedCalls(run)],
  ],
  [
    /(\S+) of (?:the last )?(\S+) calls? failed.*so the breaker opened/,
    (run) => ['failures', 'seen'].map((name) => run.number('machine.opens', name)),
  ],
  [
    /(\S+) of the last (\S+) calls? (?:was|were) slow, so the breaker opened/,
    (run) => ['slow', 'seen'].map((name) => run.number('machine.opensSlow', name)),
  ],
  [
    /a probe is allowed within (.*?)\.(?!\d)/,
    (run) => [formatDuration(Math.max(1, Math.ceil((run.last(opened(run)) + wait(run) - run.now) / 1000)) * 1000)],
  ],
  [
    /permitted probes \((\d+)\) and minimum calls \((\d+)\)/,
    (run) => [run.setting('probes'), Math.max(1, run.setting('minimumCalls'))],
  ],
  [/Half-open timed out after (.*?)[:,]/, (run) => [formatDuration(run.setting('halfOpenLongest'))]],
  [/closed at ([\d:.]+\d)/, (run) => [run.at(run.latest(['machine.closes', 'machine.presumes']))]],
  [
    /(\S+) of (\S+) probes? succeeded/,
    (run) => ['successes', 'seen'].map((name) => run.number('machine.closes', name)),
  ],
  [
    /The backend had been back for (.*?)\.(?!\d)/,
    (run, [text = '']) => [run.probe('timeToRecover') >= 0 ? text : 'unknown'],
  ],
  [
    /After (.*?) the breaker is probing/,
    (run) => [formatDuration(Math.round(run.number('machine.halfOpens', 'waited')))],
  ],
  [
    /(\S+) of (\S+) probes? (?:has|have) succeeded, (\S+) in flight/,
    (run) => [
      run.times('flow.probeSucceeds', run.last('machine.halfOpens')),
      (run.world as BreakerWorld).config.probesToClose,
      run.probe('probesOut'),
    ],
  ],
  [
    /If still undecided, it closes at ([\d:.]+\d)/,
    (run) => [formatEventTime(run.last('machine.halfOpens') + run.setting('halfOpenLongest'))],
  ],
]

/** The start of the observation window for C's work, limited by the retained history. */
const windowStart = (run: RunRecorder): Millis => {
  const { done } = run.world as ChainWorld
  const retained = done.total > done.to.length ? Math.min(...done.to) : -Infinity
  return Math.max(retained, run.now - Math.max(4000, run.setting('serviceTime')))
}
const serviceTime = (run: RunRecorder): Millis =>
  run.setting('serviceTime') *
  (run.params['service'] === 'slow' ? run.setting('slowFactor') : 1) *
  (1 + 9 * run.setting('slowShare'))
const finished = ['call.answers', 'call.forNobody']
/** Counts in C's own log, for runs whose diagram records the calls of another service. */
function countLogged(run: RunRecorder, onlyWasted: boolean, from: Millis): number {
  const { orphan, to, total } = (run.world as ChainWorld).done
  return to.filter((at, row) => row < total && at >= from && (!onlyWasted || orphan[row] === 1)).length
}
/** Accepts a value between two counts, because a cancelled call may have been queued or running. */
const allowForCancelled = (
  run: RunRecorder,
  text: string | undefined,
  parts: string | readonly string[],
  from: Millis,
): string => {
  if (run.params['watched'] !== 'c') return String(countLogged(run, parts !== finished, from))
  // The log may have evicted some of the calls that ended at `from`.
  const min = run.times(parts, from + 0.001)
  const max = run.times(parts, from) + run.times('call.cancelled', from)
  const count = Number(text?.replace(',', ''))
  return count >= min && count <= max ? (text ?? '') : `${min} to ${max}`
}
export const timeoutClaims: readonly CaptionClaim[] = [
  [/C fails (\S+) of its calls/, (run) => [formatRatio(run.setting('errorShare'))]],
  [
    /Each user causes about (\S+) calls? to C \((\S+) user/,
    (run) => [Math.round(run.probe('perUser')), run.probe('users')],
  ],
  [/Of (\S+) requests? so far(?:, (\S+) failed)?/, (run) => [run.probe('offered'), run.probe('failed')]],
  [/(\S+) (?:was|were) rejected/, (run) => [run.probe('refused')]],
  [
    /C finished (?:or cancelled )?(\S+) calls? in the last (\S+) (m?s)/,
    (run, [count]) => {
      const elapsed = run.now - windowStart(run)
      const span = formatDuration(elapsed < 1000 ? Math.round(elapsed) : Math.round(elapsed / 100) * 100)
      return [allowForCancelled(run, count, finished, windowStart(run)), ...span.split(' ')]
    },
  ],
  [/(\S+) of them wasted/, (run, [count]) => [allowForCancelled(run, count, 'call.forNobody', windowStart(run))]],
  [
    /C is processing (\S+) calls? .* last (.*?)\.(?: |$)/,
    (run) => [run.probe('inC') - run.probe('line'), formatDuration(run.now - windowStart(run))],
  ],
  [
    /Its capacity is (\S+) per second/,
    (run) => [formatQuantity((run.setting('workers') / serviceTime(run)) * 1000, '')],
  ],
  [/(\S+) calls? (?:is|are) waiting/, (run) => [run.probe('line')]],
]

/** Arrival time of the oldest queued item. */
const oldestArrival = (run: RunRecorder): Millis => arrivalTimeAt((run.world as PressureWorld).queue.fifo, 0)

/** The combined rate at which the producers' next items are scheduled. */
const rates = (run: RunRecorder): number =>
  Math.round(10 * (run.world as PressureWorld).flows.sources.rate.reduce((sum, rate) => sum + rate, 0)) / 10

export const backpressureClaims: readonly CaptionClaim[] = [
  [/(\S+) items? (?:is|are) queued/i, (run) => [run.probe('depth')]],
  [/(\S+) lost so far/, (run) => [run.probe('lost')]],
  [/backpressure since ([\d:.]+\d)/, (run) => [run.at('machine.presses')]],
  [
    /crossed its watermark of (\S+)/,
    (run) => [run.setting('capacity') * run.setting(run.params['rule'] === 'bands' ? 'low' : 'high')],
  ],
  [/producers now send (\S+) items per second/, (run) => [rates(run)]],
  [
    /the oldest (?:for|has waited) (.*?)[.;]( |$)/,
    (run, [, end = '']) => [formatDuration(Math.round(run.now - oldestArrival(run))), end],
  ],
  [
    /Producers are holding back (\S+)\./,
    (run) => [(run.world as PressureWorld).senders.pending.reduce((a, b) => a + b, 0)],
  ],
  [/Queue delay stays above (.*?): CoDel/, (run) => [formatDuration(run.setting('target'))]],
  [/The queue is full at depth (\S+):/, (run) => [run.probe('depth')]],
  [/The TCP buffer is (\S+) full/, (run) => [formatRatio(Math.round(run.probe('tcpFill') * 100) / 100)]],
]
