import { formatCount } from '../../../base/units.ts'
import type { Curves, FaultResponse, SideEffect } from '../../../contract/system/fault-response.ts'
import { operationLatency } from '../../model/expected.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import { plainTitle } from '../../model/titles.ts'
import { CYCLES, last } from '../curves.ts'
import type { Reaction } from '../mechanism.ts'
import { overdueAge } from './health.ts'

/** Fewer additional messages are not reported. */
const MIN_MESSAGES = 10

/** A search counts each message as one more request. */
export const messageAddends: NonNullable<FaultResponse['addends']> = {
  requests: 'messages',
  succeeded: 'messagesProcessed',
  failed: 'messagesLost',
  inFlight: 'messagesStored',
}

export function queueReactions(plan: Plan, queue: QueuePlan): readonly Reaction[] {
  const { maxDeliveries = CYCLES, visibilityTimeout } = queue.spec
  const name = plainTitle(queue)
  return [
    [CYCLES * operationLatency(plan, queue.operation).usual, `a message of ${name}`],
    [overdueAge(plan, queue, false) + visibilityTimeout, `the backlog of ${name}`],
    [(maxDeliveries + 1) * visibilityTimeout, `the redeliveries of ${name}`],
  ]
}

export function queueEffects(queue: QueuePlan): readonly SideEffect[] {
  const name = plainTitle(queue)
  const effect = (
    suffix: string,
    read: (curve: Float64Array) => number,
    sentence: (messages: string) => string,
  ): SideEffect => {
    const probe = `${queue.name}.${suffix}`
    return {
      probes: [probe],
      describe(run: Curves, baseline: Curves) {
        const own = read(run(probe))
        const usual = read(baseline(probe))
        return own >= 2 * usual && own - usual >= (suffix === 'backlog' ? MIN_MESSAGES : 1)
          ? sentence(formatCount(own, 'messages'))
          : undefined
      },
    }
  }
  return [
    effect(
      'backlog',
      (curve) => Math.max(...curve),
      (messages) => `The backlog of ${name} reached ${messages}.`,
    ),
    effect('deadLettered', last, (messages) => `Queue ${name} dead-lettered ${messages}.`),
    effect('duplicates', last, (messages) => `Workers processed ${messages} of ${name} again.`),
    effect('rejected', last, (messages) => `Queue ${name} was full and rejected ${messages}.`),
  ]
}
