import { formatDuration, type Millis } from '../../base/units.ts'
import type { Challenge } from '../../contract/challenge.ts'
import { labOf } from '../../contract/derive.ts'
import { describeGoalBriefly } from '../../contract/goal-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { StepControl } from '../../contract/lesson-step.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import type { Speed } from '../../contract/preset.ts'
import { isSystem } from '../../contract/system/lab.ts'
import { challengeTaskKey } from './challenge-key.ts'
import { getCheckDefaults } from './challenge-params.ts'
import { type Requirement, toFurtherRequirement, withFurtherKey } from './check.ts'
import type { TaskBase } from './course-task.ts'

/** A challenge in the form of a task. Its answer may also have settings that were changed in Play or in the builder. */
export interface ChallengeTask extends TaskBase {
  readonly kind: 'challenge'
  readonly challenge: Challenge<Params>
  readonly controls: readonly StepControl[]
  /** The value of each control that an answer leaves out, as one from before that control was added does. */
  readonly defaults: ParamValues
  /** One for each goal and further check, and in the builder one for the runs beyond the incident. */
  readonly requirements: readonly Requirement[]
}

const BEYOND_INCIDENT: Requirement = {
  key: 'beyond-incident',
  title: 'About as good as the reference on a normal day, in a longer incident and under other faults',
  checks: [],
}

const MAX_METRICS = 3
/** A challenge plays at the lowest of these speeds at which it ends within `MAX_PLAYBACK`. */
const SPEEDS: readonly Speed[] = [1, 2, 5, 10, 20, 50, 100, 1000]
const MAX_PLAYBACK: Millis = 30_000

export function toChallengeTask(base: AnyLab, challenge: Challenge<Params>): ChallengeTask {
  const { goals, until, solution, further = [], controls = Object.keys(solution) } = challenge
  const lab = labOf(base, challenge.fixed as ParamValues)
  const omitted = getCheckDefaults(lab)
  const defaults = Object.fromEntries(controls.map((name) => [name, omitted[name]!]))
  const labelOf = (probe: string): string => lab.probes[probe]?.label ?? probe
  const metrics = goals
    .slice(0, MAX_METRICS)
    .map(({ probe }) => ({ probe, label: labelOf(probe), note: lab.probes[probe]?.unit === 'Mbit/s' ? 'Mbit/s' : '' }))
  return {
    kind: 'challenge',
    key: challengeTaskKey(challenge.key),
    challenge,
    problem: challenge.text,
    background: challenge.background,
    defaults,
    starter: { ...defaults, ...(challenge.starter as ParamValues | undefined) },
    controls: controls.map((param) => ({ param })),
    requirements: [
      ...goals.map((goal) => {
        const period =
          goal.for === until ? ' throughout' : goal.for ? ` from ${formatDuration(until - goal.for)} on` : ''
        return { key: goal.probe, title: describeGoalBriefly(lab, goal) + period, checks: [] }
      }),
      ...further.map((check) => toFurtherRequirement(challenge, check)).map(withFurtherKey),
      ...(isSystem(lab) ? [BEYOND_INCIDENT] : []),
    ],
    hints: [challenge.hint],
    reference: { ...defaults, ...(solution as ParamValues) },
    explanation: challenge.explanation,
    screen: {
      metrics,
      chart: lab.charts[0]?.key ?? '',
      ...(isSystem(lab) && { diagram: false, pictureHeight: 340 }),
      ...challenge.screen,
    },
    speed: SPEEDS.find((speed) => until / speed <= MAX_PLAYBACK) ?? 3600,
  }
}

/** Returns the challenge that has this key as a task. */
export async function findChallengeTask(lab: AnyLab, taskKey: string): Promise<ChallengeTask | undefined> {
  const challenge = (await lab.loadChallenges()).find(({ key }) => challengeTaskKey(key) === taskKey)
  return challenge && toChallengeTask(lab, challenge)
}
