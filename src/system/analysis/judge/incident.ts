import type { Millis } from '../../../base/units.ts'
import { labOf, specOfLab } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { defaults, type Params } from '../../../contract/param.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { requireSystem } from '../../../contract/system/lab.ts'
import type { RemedyRules } from '../../../contract/system/remedies.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { trialScenario } from '../../../scenario/sweep/trial.ts'
import { MAX_RUN_DURATION } from '../../../scenario/valid-values.ts'
import { describeGuesses } from '../../../scenario/warnings.ts'
import type { Yardstick } from './measure.ts'

/** After the last fault event, a system is watched for as long as its mechanisms need to react, within these bounds. */
const MIN_WATCH: Millis = 90_000
const MAX_WATCH: Millis = 300_000

/** A scenario whose parameter overrides and faults have all been written into the system's YAML text. */
export interface Incident extends Yardstick {
  readonly lab: AnyLab
  readonly rules: RemedyRules
  readonly spec: string
  readonly acts: readonly PlannedAct[]
  /** How long a fault must last for every workload to show its harm. */
  readonly observationTime: Millis
  /** The run length needed to observe infrequent or long-running work, if that exceeds `until`. */
  readonly longerUntil: Millis | undefined
  readonly notices: readonly string[]
}

/** Writes a scenario's settings and faults into its YAML. Settings changed during the run apply from the start. */
export async function describeIncident(
  named: AnyLab,
  scenario: Scenario,
  wanted: Millis | undefined,
): Promise<Incident> {
  const current = requireSystem(labOf(named, scenario.params))
  const rules = await current.loadRemedies()
  const { acts, params } = trialScenario(current, scenario, { fromStart: true })
  const declared = current.params as Params
  const changes = Object.entries(params).filter(([key, value]) => declared[key]?.default !== value)
  const isUsed = (key: string): boolean => declared[key]?.shownWhen?.(params) !== false
  const { notices, spec } = rules.write(specOfLab(current), Object.fromEntries(changes), isUsed, acts)
  const { diagnostics, lab } = current.derive(spec)
  if (!lab) throw new Error(`The settings and faults cannot be written as YAML: ${diagnostics[0]?.message}`)
  const values = defaults(lab.params)
  const response = lab.faultResponse(values as never)
  const inspection = rules.inspect(spec)
  const watch = Math.min(MAX_WATCH, Math.max(MIN_WATCH, response.reactionTime))
  const lastAct = inspection.acts.at(-1)?.at ?? 0
  const endAfter = (time: Millis): Millis => Math.min(MAX_RUN_DURATION, Math.ceil((lastAct + time) / 1000) * 1000)
  const until = wanted ?? endAfter(watch)
  const needed = endAfter(response.observationTime)
  const hasMoved = scenario.acts.some(({ at, set }) => at > 0 && set !== undefined)
  return {
    lab,
    rules,
    spec,
    inspection,
    acts: inspection.acts,
    workloads: response.workloads,
    observationTime: response.observationTime,
    longerUntil: needed > until ? needed : undefined,
    queues: response.queues,
    ...(response.addends && { addends: response.addends }),
    faultEnd: Math.min(lastAct, until),
    until,
    notices: [
      ...[describeGuesses(lab, values) ?? []].flat(),
      ...(hasMoved ? ['Settings that were changed during the run apply from its start.'] : []),
      ...(lastAct >= until ? ['The runs end before the faults do, so they cannot show recovery.'] : []),
      ...notices,
    ],
  }
}
