// Adjusts the amounts that the Why panel quotes, so that they agree with the walkthrough below it: the same metric over
// the same period.

import { findSelector } from '../contract/timeline.ts'
import type { Figure } from '../contract/without.ts'
import { copyWithClosedBatch } from './closed-batch.ts'
import type { Causes, Harm } from './counterfactual/causes.ts'
import { isCumulative } from './effect.ts'
import { findIncidentSpan } from './incident/span.ts'
import type { RecordedRun } from './recorded-run.ts'
import { copyAt } from './transition-search.ts'

function mapAmounts(causes: Causes, change: (amount: Harm) => Harm): Causes {
  const changed = { ...causes, harm: causes.harm && change(causes.harm) }
  if (changed.kind === 'second') return { ...changed, added: change(changed.added) }
  return changed.kind === 'fix' ? { ...changed, differences: changed.differences.map(change) } : changed
}

/**
 * Replaces each count of unserved requests by the count of failures, because after a recovery the rest are only in
 * flight: `8 requests failed` instead of `10 requests failed or were still waiting`.
 */
export const countOnlyFailures = (causes: Causes): Causes =>
  mapAmounts(causes, (amount) => ({ ...amount, ...amount.inFailures }))

/**
 * Adapts the wording of amounts to whether any work is overdue now. If none is, `62 reads failed or were overdue`
 * becomes `62 reads failed`, unless it is compared with a replay that did worse and may still have overdue work. If
 * some is, a clause that does not mention it is replaced by `overdueText`.
 */
export const wordOverdue = ({ run: { simulation } }: RecordedRun, causes: Causes): Causes =>
  mapAmounts(causes, (amount) => {
    const { overdueText, settledText, waiting } = amount.figure
    const overdue = waiting?.(simulation.world, simulation.params, simulation.now)
    const text = overdue === 0 ? amount.other <= amount.own && settledText : overdueText
    return text ? { ...amount, figure: { ...amount.figure, text } } : amount
  })

/**
 * Subtracts the harm from before the incident from both runs. If that was 96, "181 instead of 106" becomes "85 instead
 * of 10".
 */
export function subtractEarlier(amount: Harm, read: (figure: Figure) => number): Harm {
  const { figure, other, own } = amount
  const earlier = isCumulative(figure) ? read(figure) : 0
  return earlier <= Math.min(own, other) ? { ...amount, own: own - earlier, other: other - earlier } : amount
}

/** Makes the quoted amounts count from the start of the incident that contains the first blamed action. */
export function* countFromIncident(recorded: RecordedRun, causes: Causes): Generator<number, Causes> {
  const { budget, history, lab, run } = recorded
  const first = history.acts[Math.min(...causes.controls.flat(), ...('uses' in causes ? causes.uses : []))]
  const start = first && findIncidentSpan(recorded, run.simulation.now, first.at)?.start
  const act = history.acts.findIndex(({ at }) => at === start)
  const event = history.events[act]
  // After a change of strategy, leave the amounts alone: the earlier total is spread over several strategies' counters.
  const hasSwitched = history.acts.slice(0, act).some(({ set }) => set?.[findSelector(lab) ?? ''] !== undefined)
  if (start === undefined || event === undefined || hasSwitched) return causes
  const copy = yield* copyAt(run, lab.model.closeBatch ? event : event - 1, budget)
  const { params } = copy
  const world = copyWithClosedBatch(lab, copy)
  const readSettled = ({ read, waiting }: Figure): number =>
    read(world, params, start) - (waiting?.(world, params, start) ?? 0)
  return mapAmounts(causes, (amount) => {
    const counted = subtractEarlier(amount, readSettled)
    return counted.own < amount.own ? { ...counted, since: start } : amount
  })
}
