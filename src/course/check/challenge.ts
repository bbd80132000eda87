import type { Millis } from '../../base/units.ts'
import type { Challenge } from '../../contract/challenge.ts'
import type { Measurement } from '../../contract/condition.ts'
import { labOf, needsOf } from '../../contract/derive.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { isSystem } from '../../contract/system/lab.ts'
import { type AnyRun, startRun, watchGoals } from '../../experiment/condition.ts'
import { advanceOrThrow } from '../../experiment/limit-diagnosis.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { challengeScenario } from '../answers/challenge-answer.ts'
import type { ChallengeTask } from '../model/challenge-task.ts'
import { FURTHER_SEEDS } from '../model/further-run.ts'

/** Retries at several layers can keep a check busy for hours. This is over four times the events of any reference. */
const MAX_SYSTEM_EVENTS = 500_000

/** The result of one test run of a challenge or a design. */
export interface ChallengeResult {
  readonly seed: number
  readonly passed: boolean
  readonly goals: readonly Measurement[]
  /** The label of an invariant that a design violated. */
  readonly broken?: string | undefined
  readonly scenario: Scenario
  /** The design's infinite loop, or why it missed its first missed goal, in its own state names, if the lab knows. */
  readonly cause?: string
  /** When `cause` first shows. Without one, the time from which a goal was missed, or the end of a passing run. */
  readonly failsAt?: Millis
  /** When a system's run reached `MAX_SYSTEM_EVENTS`. It then fails, and its goals were measured at that time. */
  readonly stoppedAt?: Millis
}

/** Returns each further run as a challenge of its own. */
export const listFurtherRuns = ({
  challenge,
  furtherRuns = [],
}: ChallengeTask): readonly (Challenge<never> & { readonly miss: string })[] =>
  furtherRuns.map((run) => ({
    ...challenge,
    ...run,
    fixed: { ...(challenge.fixed as ParamValues), ...run.fixed } as never,
    seeds: challenge.seeds.slice(0, FURTHER_SEEDS),
  }))

/** Returns the label of the first invariant that is violated at the current position. */
export const findViolatedInvariant = (lab: AnyLab, { world, params, now }: AnyRun): string | undefined =>
  labOf(lab, params).invariants.find(({ holds }) => holds(world, params as never, now) === false)?.label

/**
 * Runs a challenge on one seed. Throws if the run exceeds a resource limit or the challenge is incompatible with the
 * design.
 */
export function runChallenge(
  lab: AnyLab,
  challenge: Challenge<never>,
  params: ParamValues,
  seed: number,
): ChallengeResult {
  const scenario = challengeScenario(lab, challenge, params, seed)
  const run = startRun(lab, scenario)
  const held = Object.keys(needsOf(lab, designOf(params))).find(
    (name) => name in challenge.fixed && run.params[name] !== scenario.params[name],
  )
  if (held && designOf(params) !== '')
    throw new Error(`A design cannot run with this challenge’s “${lab.params[held].label}”.`)
  const measured = watchGoals(labOf(lab, scenario.params), run, challenge.goals)
  const event = isSystem(lab) ? MAX_SYSTEM_EVENTS : Infinity
  advanceOrThrow(lab, scenario, run, { time: challenge.until, event })
  const goals = measured()
  if (run.number >= event) return { seed, scenario, passed: false, goals, stoppedAt: run.now }
  const broken = designOf(params) === '' ? undefined : findViolatedInvariant(lab, run)
  return { seed, scenario, passed: broken === undefined && goals.every((goal) => goal.passed), goals, broken }
}
