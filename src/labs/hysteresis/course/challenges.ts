import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params.ts'
import { utilizationSteps } from '../presets.ts'

/** Tuning challenges, each scored across several seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'border',
    title: 'Stable but responsive',
    text:
      'The load changes every 10 s, the noise is correlated, and the hysteresis is fixed at ±5 points. Allow ' +
      'at most 16 state changes in four minutes, with an accumulated error of at most 270 points × seconds.',
    fixed: { keeps: 0.6, noise: 0.05, level: 0.7, threshold: 0.8, band: 0.05 },
    acts: utilizationSteps(
      10_000,
      0.78,
      0.75,
      0.83,
      0.95,
      0.82,
      0.79,
      0.6,
      0.77,
      0.85,
      0.81,
      0.9,
      0.76,
      0.79,
      0.88,
      0.84,
      0.78,
      0.65,
      0.82,
      0.92,
      0.79,
      0.7,
      0.78,
      0.75,
    ),
    until: 240_000,
    goals: [
      { probe: 'changes', atMost: 16 },
      { probe: 'cost', atMost: 270 },
    ],
    controls: ['averaged', 'inARow', 'hold'],
    screen: { picture: 'readings', pictureHeight: 200, diagram: 'own', chart: 'changes' },
    explain(missed) {
      if (missed === 'changes')
        return (
          'Enough noise gets through to cross both thresholds, ' +
          'so the switch also changes state while the load stays the same.'
        )
      return (
        'The switch is stable, but it follows real changes too late. ' +
        'It spent {wrong} of the run in the wrong state.'
      )
    },
    hint:
      'Large changes add the most error while they go undetected. Which technique reduces the noise, but still ' +
      'responds quickly to a large change?',
    solution: { averaged: 5 },
    explanation:
      'A short average reduces the noise, while a large change still moves it across a threshold within a few ' +
      'readings.',
  },
  {
    key: 'small',
    title: 'A change smaller than the noise',
    text:
      'The noise is 8 points, and utilization alternates between 76% and 84%. Allow at most 14 state changes ' +
      'in four minutes, with an accumulated error of at most 260 points × seconds.',
    fixed: { noise: 0.08, keeps: 0, level: 0.76, threshold: 0.8 },
    acts: utilizationSteps(28_000, 0.84, 0.76, 0.84, 0.76, 0.84, 0.76, 0.84, 0.76),
    until: 240_000,
    goals: [
      { probe: 'changes', atMost: 14 },
      { probe: 'cost', atMost: 260 },
    ],
    controls: ['averaged', 'band', 'inARow'],
    screen: { picture: 'readings', pictureHeight: 200, diagram: 'own', chart: 'cost' },
    explain(missed) {
      if (missed === 'changes')
        return (
          'Enough noise gets through to cross both thresholds, so the switch changed state {changes} times for ' +
          'eight real changes.'
        )
      return (
        'The switch follows real changes late or not at all, because they reach only 4 points beyond the center. ' +
        'It spent {wrong} of the run in the wrong state.'
      )
    },
    hint:
      'Average the readings until the noise is smaller than the change. ' +
      'Then size the hysteresis for the remaining noise.',
    solution: { averaged: 8, band: 0.04 },
    explanation:
      'Averaging makes the noise smaller than the change. A narrow hysteresis then ignores most of what ' +
      'remains, and still lets the change through.',
  },
])
