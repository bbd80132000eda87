import { formatCount, formatNumber, formatTimestamp, type Millis } from '../../../base/units.ts'
import type { Highlight } from '../../../contract/lab.ts'
import { wholeSeconds } from '../captions/decisions.ts'
import { type DecisionRecord, policyOutcome } from '../model/decision-log.ts'
import { describeMetric, formatMetricValue } from '../model/metric-units.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { ScalingParams } from '../params/index.ts'
import { findPolicyDecision, matchedRow, metricsText } from './decision-highlight.ts'
import { listStages, type PolicyBranch, selectedBranch } from './policy-flow.ts'

const reading = ({ measure, measured }: DecisionRecord): string => describeMetric(measure, measured)
const count = (instances: number): string => (Number.isNaN(instances) ? 'unknown' : formatCount(instances, 'instances'))

function describeAlarms({ why }: DecisionRecord, { high, low }: { high: number; low: number }): string {
  if (high === 0 && low === 0) return 'no breach'
  return `${high > 0 ? 'high' : 'low'}, ${why === 'notYet' ? 'pending' : 'firing'}`
}

/** The value of each stage of a branch at an evaluation. */
const stageValues: Readonly<Record<PolicyBranch, (last: DecisionRecord, world: ScalingWorld) => readonly string[]>> = {
  matrix: (last) => [metricsText(last), matchedRow(last)],
  steps: (last, { autoscaler }) => [reading(last), describeAlarms(last, autoscaler.alarms), count(last.wanted)],
  tracking: (last, { autoscaler }) => [
    reading(last),
    describeAlarms(last, autoscaler.tracking.alarms),
    count(last.wanted),
  ],
  hpa: (last, { lastHpaEvaluation: hpa }) => [reading(last), count(hpa.recommended), count(hpa.stabilized)],
  predictive: (last) => [
    Number.isNaN(last.rps) ? 'no metric' : describeMetric('load', last.rps),
    Number.isNaN(last.measured) ? 'none yet' : formatMetricValue('foreseen', last.measured),
    count(last.wanted),
  ],
  scheduled: (last) => [formatTimestamp(last.at).slice(0, -4), count(last.wanted)],
}

function describeBlock({ desired, outcome, wanted }: DecisionRecord, branch: PolicyBranch): string {
  if (outcome === 'bounded') return wanted > desired ? 'at maximum' : 'at minimum'
  if (branch !== 'hpa') return 'cooldown'
  return outcome === 'skipped' ? 'stabilized' : 'policy limit'
}

/** Marks the outcome of the selected policy's last evaluation, and gives the value of each stage. */
export function policyHighlight(world: ScalingWorld, params: ScalingParams, now: Millis): Highlight {
  const branch = selectedBranch(params)
  if (!branch) return { current: [] }
  const stages = listStages(branch)
  const last = findPolicyDecision(world)
  if (!last) return { current: [], notes: { [stages[0]!]: `read in ${wholeSeconds(world.timers.evaluate.due - now)}` } }
  const end = policyOutcome(last)
  const change = last.desired === last.current ? count(last.current) : `${last.current} → ${formatNumber(last.desired)}`
  const values = last.outcome === 'ignored' ? ['ignored'] : stageValues[branch](last, world)
  const notes = Object.fromEntries(values.map((value, index) => [stages[index]!, value]))
  return { current: [end], notes: { ...notes, [end]: end === 'waits' ? describeBlock(last, branch) : change } }
}
