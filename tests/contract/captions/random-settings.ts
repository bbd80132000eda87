import fc from 'fast-check'
import type { Millis } from '../../../src/base/units.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import { applyDependentBounds, type Params } from '../../../src/contract/param.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { encodeLink } from '../../../src/scenario/sharing/codec.ts'
import { some } from '../../scenario/arbitrary.ts'
import type { ContractRule } from '../rule.ts'
import { presetsOf, startRun } from '../running.ts'
import { findMismatches } from './claims.ts'
import { failureConditions, failureCounters } from './failures.ts'
import { RunRecorder } from './run-recorder.ts'

const RUNS = 40
const STEPS = 60
/** Slightly over a second, so that samples do not coincide with periodic timers. */
const STEP: Millis = 1003
const MAX_EVENTS = 10_000
/** Requests count as failing after this many consecutive steps with failures, because captions can lag by a tick. */
const FAILING_STEPS = 2

/** Generates presets with a random seed and random settings. They keep their faults. */
export function varyPresets(lab: AnyLab): readonly Scenario[] {
  const params: Params = lab.params
  const variations = fc.tuple(fc.constantFrom(...presetsOf(lab)), fc.nat(999), some(params))
  return fc.sample(variations, { numRuns: RUNS, seed: 30 }).map(([{ scenario }, seed, set]) => ({
    ...scenario,
    seed,
    params: applyDependentBounds(params, { ...scenario.params, ...set }),
  }))
}

/** Describes the first false caption of a run, with a link that reproduces it. */
function findFalseCaption(lab: AnyLab, scenario: Scenario): string | undefined {
  const run = startRun(lab, scenario)
  const recorder = new RunRecorder(lab, run)
  let previousFailures = 0
  let failingSteps = 0
  for (let step = 1; step <= STEPS; step += 1) {
    run.advance({ time: step * STEP, event: MAX_EVENTS })
    if (run.now < step * STEP) break
    const failures = failureCounters[lab.id]?.(recorder) ?? 0
    failingSteps = failures > previousFailures || failureConditions[lab.id]?.(recorder) ? failingSteps + 1 : 0
    previousFailures = failures
    const { text, tone } = lab.caption(createRunState(lab, run) as never)
    const problems = [...findMismatches(lab, recorder, text.replaceAll('**', ''))]
    if (tone === 'fine' && failingSteps >= FAILING_STEPS)
      problems.push(`“${text}” reports health while requests are failing`)
    if (problems.length > 0)
      return `${problems.join('; ')} in #${encodeLink({ scenario, position: run.position, breakpoints: [] })}`
  }
  return undefined
}

export const randomCaptionRules: readonly ContractRule[] = [
  {
    name: 'captions under random settings match the metrics and do not hide failures',
    violations: ({ lab, facts }) =>
      facts ? [] : varyPresets(lab).flatMap((scenario) => findFalseCaption(lab, scenario) ?? []),
  },
]
