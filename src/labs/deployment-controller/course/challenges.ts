import { defineChallenges } from '../../../contract/declare.ts'
import { defaults } from '../../../contract/param.ts'
import { endpointParams, environmentParams } from '../params/environment.ts'
import type { params } from '../params/index.ts'
import { releaseAction } from '../presets.ts'

const environment = defaults({ ...environmentParams, ...endpointParams })

export const challenges = defineChallenges<typeof params>([
  {
    key: 'three-kinds',
    title: 'Three kinds of release',
    text:
      'Version 1 has a 3% error rate. Version 2 is either equally good, has 7% errors, or degrades to 10% after ' +
      '4 to 6 min. Reach the correct verdict within 12 min.',
    background:
      'A sequential test weighs the **good error rate** against the error limit. The release is rolled back ' +
      'once more checks have failed than the **failure limit**.',
    fixed: { ...environment, surprise: true, arrivalRate: 40, oldErrors: 0.03 },
    acts: [releaseAction],
    seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
    until: 730_000,
    goals: [
      { probe: 'right', atLeast: 1 },
      { probe: 'hurt', atMost: 60 },
    ],
    controls: ['judge', 'limit', 'goodErrors', 'failureLimit', 'pause'],
    screen: { chart: 'errors' },
    explain(missed, { judge, limit }, { rolledBack = 0, promoted = 0, untilDone = 0 }) {
      if (missed === 'hurt')
        return 'The faulty release kept its traffic for too long before the analysis rolled it back.'
      if (rolledBack === 1)
        return (
          'This release is as good as version 1, ' +
          'but the analysis took its ordinary 3% of errors for a fault and rolled it back.'
        )
      // A rollout that outlasts the delayed fault has seen it.
      const hasSeenFault = promoted === 1 && untilDone > 360_000
      if (hasSeenFault && limit > 0.07 && ['threshold', 'sprt', 'cusum'].includes(judge))
        return (
          'This release is faulty, but it was promoted. The error limit of {limit} makes the analysis look for a ' +
          'larger fault than a release with 7% errors has.'
        )
      if (hasSeenFault)
        return (
          'This release is faulty, but it was promoted. The fault began during the rollout, but with this judge too ' +
          'few checks failed to exceed the failure limit of {failureLimit}.'
        )
      if (promoted === 1)
        return (
          'This release is faulty, but it was promoted. With pauses of {pause}, the analysis ended before it had ' +
          'detected the fault.'
        )
      return 'With pauses of {pause}, the rollout had reached no verdict after 12 min.'
    },
    hint:
      'Use a judge that accumulates evidence, and give it the error rates of a good and a bad version. The three ' +
      'pauses together must outlast the delayed fault and still end within 12 min.',
    solution: { judge: 'cusum', goodErrors: 0.03, limit: 0.07, failureLimit: 0, pause: 200_000 },
    explanation:
      'CUSUM adds up small excesses of errors, and a healthy start earns no credit against a later fault. The ' +
      'pauses together outlast that fault’s delay.',
  },
  {
    key: 'ten-must-serve',
    title: 'Roll out near full capacity',
    text:
      'A rolling update runs at 185 requests/s with a capacity of 200, and two pods crash at 30 s. The cluster ' +
      'fits at most 13 pods.',
    background:
      'During a rolling update, **max surge** limits the pods above the replica count, and **max unavailable** ' +
      'limits those that are missing.',
    fixed: { ...environment, strategy: 'rolling', arrivalRate: 185 },
    acts: [releaseAction, { at: 30_000, do: 'kill', with: { pods: 2 } }],
    until: 130_000,
    goals: [
      { probe: 'refused', atMost: 700 },
      { probe: 'untilDone', atMost: 120_000 },
      { probe: 'mostPods', atMost: 13 },
    ],
    controls: ['surge', 'unavailable'],
    screen: { chart: 'pods' },
    explain(missed, { unavailable }) {
      if (missed === 'refused' && unavailable >= 0.1)
        return (
          'The load needs all ten pods, but the rollout may take {unavailable} of them away before their ' +
          'replacements are ready.'
        )
      if (missed === 'refused')
        return (
          'The load needs all ten pods. With a surge of {surge}, too few new pods were on their way to cover the ' +
          'two that crashed.'
        )
      if (missed === 'untilDone')
        return 'With a surge of {surge}, the rollout replaces too few pods at a time to finish.'
      return 'A surge of {surge} starts more pods beside the old ones than the cluster fits.'
    },
    hint: 'By default, two old pods are removed before any new pod is ready.',
    solution: { surge: 0.3, unavailable: 0 },
    explanation:
      'No old pod stops before its replacement is ready, and three extra pods cover the two that crash. The ' +
      'cost is spare room in the cluster.',
  },
])
