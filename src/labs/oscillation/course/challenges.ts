import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params.ts'

const ERROR_DEFINITION = 'Each missing or idle instance adds 1 to that error per second.'

/** Tuning challenges, each scored across several seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'quick',
    title: 'Fast and stable',
    text:
      'Metrics are 2 s old, one instance fails every second, and the load needs 130 instances for 40 s. Over 90 s, ' +
      `keep the accumulated error within 340 and add or remove at most 220 instances. ${ERROR_DEFINITION}`,
    fixed: { delay: 2000, noise: 1, lost: 1, load: 1000, moves: false, most: 200, cure: 'none' },
    acts: [
      { at: 5000, set: { load: 1300 } },
      { at: 45_000, set: { load: 1000 } },
    ],
    until: 90_000,
    goals: [
      { probe: 'off', atMost: 340 },
      { probe: 'moved', atMost: 220 },
    ],
    controls: ['rule', 'gain', 'integralTime', 'derivativeTime'],
    screen: { chart: 'off' },
    explain(_missed, { rule, derivativeTime }, { moved = 0, idle = 0, missing = 0 }) {
      if (rule !== 'trend' || derivativeTime < 1)
        return (
          'Without enough damping, a low gain is too slow and a high gain overshoots. ' +
          'Set “Controller” to PID, with a “Derivative time” of at least 1.'
        )
      if (moved > 215 && derivativeTime > 2)
        return 'The count swings, and the derivative term amplifies the noise. Shorten “Derivative time”.'
      if (moved > 215) return 'The count swings, so {moved} instances are added and removed. Lower “Gain”.'
      if (idle > 0.62 * missing) return 'The count overshoots after each load change. Lengthen “Integral time”.'
      if (idle < 0.45 * missing) return 'The last part of each gap closes too late. Shorten “Integral time”.'
      return 'The count barely overshoots, but it follows the load too slowly. Raise “Gain” a little.'
    },
    hint:
      'Set “Controller” to PID. A high “Gain” adds and removes too many instances. The default “Integral time” ' +
      'overshoots after each load change, so make it several times longer.',
    solution: { rule: 'trend', gain: 0.16, integralTime: 80, derivativeTime: 2 },
    explanation:
      'The derivative term brakes before the target, which offsets the late metric. A slow integral term ' +
      'replaces the failing instances with little overshoot.',
  },
  {
    key: 'rest',
    title: 'Stabilize a threshold controller',
    text:
      'Metrics are 3 s old. Using thresholds, track a load that needs 130, 118 and 100 instances with at most ' +
      `3 direction reversals and an accumulated error of at most 900. ${ERROR_DEFINITION}`,
    background:
      'This controller adds or removes one **step size** at each evaluation, unless the error is within the ' +
      '**dead band**.',
    fixed: {
      rule: 'thresholds',
      goesOn: false,
      delay: 3000,
      noise: 0.5,
      lost: 0,
      load: 1000,
      moves: false,
      cure: 'none',
    },
    acts: [
      { at: 5000, set: { load: 1300 } },
      { at: 55_000, set: { load: 1180 } },
      { at: 95_000, set: { load: 1000 } },
    ],
    until: 140_000,
    goals: [
      { probe: 'turns', atMost: 3 },
      { probe: 'off', atMost: 900 },
    ],
    controls: ['step', 'band'],
    screen: { chart: 'instances' },
    explain(missed) {
      if (missed === 'turns')
        return (
          'The controller keeps taking steps of {step} for 3 s before it sees their effect. That carries the count ' +
          'across the dead band of {band}, so it has to turn back.'
        )
      return (
        'The count is stable, but too far from what the load needs. It approaches in steps of {step}, and stops ' +
        'anywhere within the dead band of {band}.'
      )
    },
    hint: 'How many instances does the controller add during one delay? The dead band must cover that many.',
    solution: { step: 2, band: 11 },
    explanation:
      'The dead band covers the steps that the controller takes before it sees their effect, so it never has to ' +
      'undo them. The cost is a small lasting error.',
  },
])
