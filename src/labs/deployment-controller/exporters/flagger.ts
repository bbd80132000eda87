import type { Millis } from '../../../base/units.ts'
import { FLAGGER_MIN_INTERVAL } from '../../../engines/rollout/flagger.ts'
import { applicable, formatSeconds } from '../../../formats/export.ts'
import { type ReleaseParams, toRolloutConfig } from '../params/index.ts'
import {
  hasTerminationSettings,
  lineIf,
  manifestHeader,
  minQueryWindow,
  queryWindowComment,
  removeBlankLines,
  safeQueryWindow,
  THRESHOLD_ONLY_WARNING,
} from './manifest.ts'

const describeRaisedInterval = (interval: Millis): string =>
  `# Raised from ${formatSeconds(interval)}, because checks fail until the first scrapes.`

function steps(set: ReleaseParams): string {
  const { maxWeight, stepWeight, weights } = toRolloutConfig(set)
  if (set.strategy === 'canary' || stepWeight === 0) return `stepWeights: [${weights.join(', ')}]`
  return `stepWeight: ${stepWeight}\n    maxWeight: ${maxWeight}`
}

/** Exports a Flagger Canary with a success rate check. */
export function exportFlagger(set: ReleaseParams, name: string): string {
  // Checks before the first scrapes fail, and must not use up the threshold.
  const minInterval = 1000 * Math.ceil(minQueryWindow(set) / (set.failureLimit + 1) / 1000)
  const interval = Math.max(set.interval, FLAGGER_MIN_INTERVAL, minInterval)
  return removeBlankLines(`
# A check without traffic fails. Add a load test for periods of low traffic.
${queryWindowComment(set)}
${manifestHeader('flagger.app/v1beta1', 'Canary', name)}
  targetRef: { apiVersion: apps/v1, kind: Deployment, name: ${name} }
  progressDeadlineSeconds: ${set.deadline / 1000}
  service: { port: 80 }
  analysis:
    ${lineIf(interval > set.interval, describeRaisedInterval(set.interval))}
    interval: ${formatSeconds(interval)}
    threshold: ${set.failureLimit + 1}
    ${steps(set)}
    metrics:
      - name: request-success-rate
        thresholdRange: { min: ${Number((100 - 100 * set.limit).toFixed(2))} }
        interval: ${formatSeconds(safeQueryWindow(set))}`)
}

const NOT_SIMULATED = 'This file is a Flagger canary, which is not the simulated strategy.'
const strategyLimitations = {
  flagger: undefined,
  canary:
    'Flagger raises the weight after every passed check, so this file does not hold each step for the simulated pause.',
  blueGreen:
    'This file is a canary, not a blue-green release: it shifts traffic in steps instead of switching all at once.',
  rolling: NOT_SIMULATED,
  recreate: NOT_SIMULATED,
}

export const flaggerLimitations = (set: ReleaseParams): readonly string[] =>
  applicable(
    strategyLimitations[set.strategy],
    set.judge !== 'threshold' && THRESHOLD_ONLY_WARNING,
    hasTerminationSettings(set) && 'The preStop hook and grace period are omitted. Set them in the target Deployment.',
    set.minSamples > 0 && 'The minimum sample size is omitted, because it needs a custom MetricTemplate.',
    set.latencyLimit > 0 && 'The mean response time limit is omitted, because it needs a custom MetricTemplate.',
  )
