import {
  type Correction,
  codeCorrection,
  dependentLimitCorrection,
  flowchartCorrection,
  proseCorrection,
} from '../../../contract/correction.ts'
import { designOf } from '../../../contract/design/design-slot.ts'
import type { params } from '../params/index.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Seasonal forecasts now interpolate between samples.',
    affects: (run) =>
      run.ever(({ policy }) => policy === 'predictive') && run.ever(({ forecastBy }) => forecastBy === 'season'),
  },
  {
    semantics: 3,
    description: 'Each HPA scaling policy now has its own period: see hpaUpPodsPeriod and hpaDownPodsPeriod.',
    affects: (run) =>
      run.ever(({ policy }) => policy === 'hpa') &&
      run.ever((set) => set.hpaUpPeriod !== set.hpaUpPodsPeriod || set.hpaDownPeriod !== set.hpaDownPodsPeriod),
  },
  dependentLimitCorrection(3),
  flowchartCorrection(4),
  codeCorrection(5, [
    'upper',
    'lower',
    'addStep',
    'removeStep',
    'minInstances',
    'maxInstances',
    'cooldownUp',
    'cooldownDown',
  ]),
  {
    semantics: 5,
    description: 'In a flowchart design, a question such as “In cooldown?” is now simulated.',
    affects: (run) => run.ever((set) => /^\s*(?:flowchart|graph)\b[\s\S]*cool/im.test(designOf(set))),
  },
  proseCorrection(6),
]
