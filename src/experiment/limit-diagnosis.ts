import { formatNumber, type Millis } from '../base/units.ts'
import { labOf } from '../contract/derive.ts'
import { describeAct, formatParamValue } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Param, Params, ParamValues } from '../contract/param.ts'
import { simulationSetup, toInterventions } from '../scenario/run.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { type AdvanceResult, type Budget, UNBOUNDED } from '../sim/budget.ts'
import { PENDING_EVENT_LIMIT } from '../sim/event-queue.ts'
import { type ExceededLimit, MAX_EVENTS_PER_INSTANT, MAX_MEMORY } from '../sim/limits.ts'
import { estimateBytes } from '../sim/memory-estimate.ts'
import type { Position } from '../sim/model.ts'
import { type AnySimulation, Simulation } from '../sim/simulation.ts'

/** Number of events used to estimate a run's growth rate. */
const PROBE_EVENTS = 5000

const limitMessages: Readonly<Record<ExceededLimit, string>> = {
  halted: 'Your code stopped the run.',
  waiting: `This run exceeds the limit of ${formatNumber(PENDING_EVENT_LIMIT)} pending events.`,
  memory: `This run exceeds the memory limit of ${formatNumber(MAX_MEMORY / (1 << 20))} MB.`,
  instant:
    `This run has more than ${formatNumber(MAX_EVENTS_PER_INSTANT)} events at the same timestamp and may be in ` +
    'an infinite loop.',
}

/**
 * Explains which resource limit a run exceeded and which setting caused it. Short trial runs find the setting whose
 * reset to its default slows growth the most, unless the run stopped at an act, such as a burst, at time `stoppedAt`.
 * Yields whenever the budget expires.
 */
export function* explainExceededLimit(
  lab: AnyLab,
  scenario: Scenario,
  excess: ExceededLimit,
  stoppedAt: Millis,
  budget: Budget,
): Generator<void, string> {
  const { params } = scenario
  const act = scenario.acts.findLast((act) => act.at === stoppedAt && act.do !== undefined)
  if (act)
    return `${limitMessages[excess]} The cause is the action “${describeAct(labOf(lab, params), act, params)}”: make it smaller.`
  let min = yield* growthRate(lab, scenario, excess, budget)
  let cause: readonly [string, Param] | undefined
  for (const [name, param] of Object.entries(labOf(lab, params).params as Params)) {
    if (params[name] === param.default || param.shownWhen?.(params) === false) continue
    const rateAtDefault = yield* growthRate(
      lab,
      { ...scenario, params: { ...params, [name]: param.default } },
      excess,
      budget,
    )
    if (rateAtDefault < min) cause = [name, param]
    min = Math.min(min, rateAtDefault)
  }
  return `${limitMessages[excess]} ${cause ? describeCause(cause, params) : 'Restart with a lower load.'}`
}

/** Runs `explainExceededLimit` to completion without yielding. */
export function explainExceededLimitSync(
  lab: AnyLab,
  scenario: Scenario,
  run: AnySimulation,
  excess: ExceededLimit,
): string {
  if (run.halted) return run.halted.message
  const reason = explainExceededLimit(lab, { ...scenario, params: run.params }, excess, run.now, UNBOUNDED)
  for (;;) {
    const { done, value } = reason.next()
    if (done) return value
  }
}

/** A run exceeded a resource limit. The message names the cause. */
export class ResourceLimitError extends Error {}

/** Advances a run to a position. Throws `ResourceLimitError` if it exceeds a resource limit. */
export function advanceOrThrow(lab: AnyLab, scenario: Scenario, run: AnySimulation, to: Position): AdvanceResult {
  const outcome = run.advance(to)
  if (run.excess !== undefined) throw new ResourceLimitError(explainExceededLimitSync(lab, scenario, run, run.excess))
  return outcome
}

function describeCause([name, param]: readonly [string, Param], params: ParamValues): string {
  return (
    `The cause is “${param.label}” at ${formatParamValue(param, params[name] ?? param.default)}: change it to ` +
    'continue.'
  )
}

/** Estimates a run's growth per virtual millisecond from its first events. */
function* growthRate(lab: AnyLab, scenario: Scenario, excess: ExceededLimit, budget: Budget): Generator<void, number> {
  const run = new Simulation(simulationSetup(lab, scenario))
  run.plan(toInterventions(lab, scenario))
  while (run.advance({ time: Infinity, event: PROBE_EVENTS }, budget) === 'behind') yield
  const size = excess === 'memory' ? estimateBytes(run.world) : run.number + run.waiting
  return size / run.now
}
