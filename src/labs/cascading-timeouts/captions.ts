import { entryRow } from '../../base/circular-log.ts'
import {
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
  formatRoundedDuration,
  pluralize,
} from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { RunState } from '../../contract/run-state.ts'
import { addFailureNotice, isRecentFailure } from '../../kits/failure-notice.ts'
import { describeRequestEvent } from '../../kits/requests/probes.ts'
import { resolveCallSettings } from '../../kits/requests/settings.ts'
import { serviceCapacity } from './charts.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type ChainEvent, type ChainWorld, FAILING_ERROR_RATE, SLOW_CALL_FACTOR } from './model/world.ts'
import type { params } from './params/index.ts'
import { probes } from './probes.ts'
import { readChain } from './view/chain.ts'
import { findRecentlyFinishedCalls } from './view/data.ts'

type ChainRunState = RunState<typeof params, ChainWorld>

const { call, use } = partRegistry.parts

const calls = (count: number): string => formatQuantity(count, 'calls')

/** Names the retry condition that applies to the current failures, if the policy retries only some kinds. */
function describeRetryConditions({ params }: ChainRunState, tone: Caption['tone']): string {
  const { retryAttempts, retryConnect, retryErrors, retryRejections, retryTimeouts } = resolveCallSettings(params)
  if (retryAttempts === 0 || (retryConnect && retryErrors && retryRejections && retryTimeouts)) return ''
  if (params.connectionErrors > 0) return ` Failed connections are ${retryConnect ? '' : 'not '}retried.`
  if (params.errorShare > 0) return ` Errors are ${retryErrors ? '' : 'not '}retried.`
  return tone === 'failed' ? ` Timeouts are ${retryTimeouts ? '' : 'not '}retried.` : ''
}

/** Counts failed and rejected requests separately, as the metrics do. */
function describeFailures({ requests: { served } }: ChainWorld): string {
  const { failed, rejected } = served
  const outcomes = [
    ...(failed > 0 ? [`${formatNumber(failed)} failed`] : []),
    ...(rejected > 0 ? [`${formatNumber(rejected)} ${pluralize(rejected, 'was', 'were')} rejected`] : []),
  ].join(' and ')
  return `Of ${formatCount(served.offered, 'requests')} so far, ${outcomes}.`
}

/** Describes service C, and warns if requests fail although it looks healthy. */
export function caption(state: ChainRunState): Caption {
  const { tone, text } = describeService(state)
  return addFailureNotice(
    { tone, text: text + describeRetryConditions(state, tone) },
    state.now - state.world.stats.failedAt,
    describeFailures(state.world),
  )
}

/** Explains what happens to slow calls that outlast the timeout, or returns an empty string. */
function describeSlowCalls({ params, world }: ChainRunState): string {
  if (world.code) return ''
  const { begins, callTimeout, cancels } = resolveCallSettings(params)
  if (params.slowShare === 0 || SLOW_CALL_FACTOR * params.serviceTime <= callTimeout) return ''
  if (!cancels) return ' Without cancellation, a slow call keeps its worker after the timeout.'
  return ` Slow calls time out${begins === 'canFinish' ? ', and the deadline check cannot foresee them' : ''}.`
}

/** Explains why calls are rejected before they start. `finished` counts C's recent calls. */
function describeRejections(world: ChainWorld, finished: number): Caption {
  const busy = world.requests.services.busy.at(-1)!
  if (world.code)
    return {
      tone: 'caution',
      text: `Your code **rejects calls** before they start. C is processing ${calls(busy)}.`,
    }
  return finished + busy === 0
    ? {
        tone: 'failed',
        text:
          'C is idle, because the **deadline check** expects no call to finish in time. ' +
          'Its estimate changes only when a call finishes, so raise the timeout or relax the check.',
      }
    : {
        tone: 'caution',
        text: 'The **deadline check** rejects calls that have too little time left, which keeps C’s workers for the others.',
      }
}

/** Describes service C's recent throughput and wasted work. */
function describeService(state: ChainRunState): Caption {
  const { now, params, world } = state
  const { busy, waiting } = world.requests.services
  const line = waiting.at(-1)!
  if (params.service === 'stopped')
    return {
      tone: 'failed',
      text: `C is **stopped**: ${calls(line)} ${pluralize(line, 'is', 'are')} waiting in its queue.`,
    }
  const perUser = probes.perUser.read(world, params, now)
  if (params.errorShare >= FAILING_ERROR_RATE && perUser > 0)
    return {
      tone: 'failed',
      text:
        `C fails ${formatQuantity(params.errorShare, 'share')} of its calls. Each user causes about ` +
        `**${calls(Math.round(perUser))}** to C (${formatCount(world.arrivals.total, 'users')} so far).`,
    }
  const { rows: recent, span } = findRecentlyFinishedCalls(world, now, Math.max(4000, params.serviceTime))
  const wasted = recent.filter((at) => world.done.orphan[at] === 1)
  const last = span < 1000 ? formatDuration(Math.round(span)) : formatRoundedDuration(span)
  if (wasted.length > 0 && wasted.length >= recent.length / 2) {
    const verb = resolveCallSettings(params).cancels ? 'finished or cancelled' : 'finished'
    return {
      tone: 'failed',
      text:
        `C ${verb} ${calls(recent.length)} in the last ${last}, ` +
        `**${formatNumber(wasted.length)} of them wasted** because the caller had given up.` +
        describeSlowCalls(state),
    }
  }
  if (isRecentFailure(now - world.stats.deadlineRejectedAt)) return describeRejections(world, recent.length)
  if (recent.length === 0)
    return {
      tone: isRecentFailure(now - world.stats.failedAt) ? 'failed' : 'idle',
      text:
        `C is processing **${calls(busy.at(-1)!)}** and finished none in the last ${last}.` +
        (busy.at(-1)! > 0 ? describeSlowCalls(state) : ''),
    }
  const { abandonedAtWork, wasted: wastedWorkers } = readChain(world, params, now).hops.at(-1)!
  if (abandonedAtWork > 0 && wastedWorkers >= params.workers)
    return {
      tone: 'failed',
      text: `Every worker of C is **wasted** on a call that cannot finish in time.${describeSlowCalls(state)}`,
    }
  const freed = wasted.length > 0 && world.rules.cancels ? ' Cancellation frees the workers of abandoned calls.' : ''
  return {
    tone: line > 0 ? 'caution' : 'fine',
    text:
      `C finished **${calls(recent.length)}** in the last ${last}, ` +
      `${formatNumber(wasted.length)} of them wasted. Its capacity is ` +
      `${formatNumber(serviceCapacity(params))} per second.${freed}`,
  }
}

/** Lists C's last ten calls for the Why panel. */
export function evidence(part: number, { world: { done } }: ChainRunState): DecisionEvidence | undefined {
  if (part !== use.tips && part !== use.recovers && part !== call.forNobody) return undefined
  const rows = Array.from({ length: Math.min(10, done.total) }, (_, n) => entryRow(done, done.total - 1 - n)).reverse()
  return {
    title: 'The last calls that C finished. Abandoned calls are marked as failed.',
    items: rows.map((at) => ({
      label: String(done.call[at]),
      tone: done.orphan[at] === 1 ? 'failed' : 'fine',
      event: done.event[at]!,
    })),
  }
}

/** Describes an event for the log. */
export function describeEvent(event: ChainEvent): string | undefined {
  switch (event.type) {
    case 'burst':
      return `A burst of ${formatCount(event.users, 'requests')} arrived`
    case 'tracked':
      return 'One request was sent manually'
    case 'trace':
      return undefined
    case 'empty':
      return 'All queues were flushed manually'
    default:
      return describeRequestEvent(event)
  }
}
