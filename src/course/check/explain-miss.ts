import type { Millis } from '../../base/units.ts'
import { DESIGN } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { startRun } from '../../experiment/condition.ts'
import { runToCondition } from '../../experiment/run-to-condition.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import { fillResultText, findMiss } from '../model/claim.ts'
import { endOf, type Failure } from './attempt.ts'
import { measureRun } from './pause-point.ts'
import type { CheckResult } from './run.ts'

/** Repeats the start of a run that has been checked. */
export function replayTo(lab: AnyLab, scenario: Scenario, time: Millis): AnySimulation {
  const run = startRun(lab, scenario)
  run.advance({ time, event: Infinity })
  return run
}

/** Returns the label of the learner's top-level state. */
export function nameDesignState(lab: AnyLab, { world, params, now }: AnySimulation): string {
  const [path = ''] = lab.diagrams.find(({ key }) => key === DESIGN)?.highlight(world, params, now).current ?? []
  const [key = ''] = path.split('.')
  const design = lab.partRegistry.diagrams[DESIGN]
  return (design?.kind === 'machine' ? design.states[key]?.label : undefined) ?? 'Your design'
}

/** Explains a failed run with the first of its check's misses that applies. Its moment defaults to `otherwise`. */
export function explainMiss({ check, lab, run, scenario }: CheckResult, otherwise: Millis): Failure | undefined {
  const result = measureRun(lab, run)
  const shown = check.misses?.filter(({ evidence }) => !evidence || runToCondition(lab, scenario, evidence, run.now))
  const miss = findMiss(shown ?? [], result)
  if (!miss) return undefined
  const found = miss.showAt && runToCondition(lab, scenario, miss.showAt, run.now)
  const moment = () => found ?? replayTo(lab, scenario, otherwise)
  const text = fillResultText(lab, miss.text, result)
    .replaceAll('{state}', () => nameDesignState(lab, moment()))
    .replaceAll('{arrow}', () => lab.designSlot?.nameLatestArrow(moment().world) ?? '')
  return { text, run: { scenario, position: found?.position ?? endOf(otherwise), end: run.now } }
}
