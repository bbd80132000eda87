import type { Millis } from '../../base/units.ts'
import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import type { params } from './params.ts'

/** Schedules a sequence of utilization levels at a fixed interval. */
export const utilizationSteps = (every: Millis, ...shares: readonly number[]): readonly PlannedAct[] =>
  shares.map((level, n) => ({ at: (n + 1) * every, set: { level } }))

/** Holds utilization just below the threshold for a minute, then raises it to 90%. */
const nearlyFull: readonly PlannedAct[] = [
  { at: 3000, set: { level: 0.79 } },
  { at: 63_000, set: { level: 0.9 } },
]

/** Built-in scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'border',
    title: 'Near the threshold',
    watch: 'Watch how often each switch changes.',
    description:
      'Utilization is 79%, and a spare pool is needed above 80%. Both switches get the same noisy readings. At ' +
      '63 s, utilization rises to 90%.',
    acts: nearlyFull,
    seed: 8,
    fault: ['fills', 'empties'],
    pauseAt: { probe: 'singleChanges', atLeast: 10 },
    summary: [
      'Hysteresis cut state changes from {singleChanges} to {changes}.',
      'At {level} utilization, **noise makes a single threshold flap** the spare pool on and off. Two ' +
        'thresholds wait for a real change.',
    ],
    baseline: { title: 'with one threshold', set: { band: 0 } },
    shows: { by: 90_000, parts: { 'single.rises': 25, 'single.falls': 25, 'own.turnsOn': 1 } },
  },
  {
    key: 'in-a-row',
    title: 'Debouncing',
    watch: 'Watch how late the load change is detected.',
    description:
      'The switch uses one threshold but requires five consecutive readings. It rarely flaps, but detects the ' +
      'change at 63 s with a 2.5 s delay.',
    params: { band: 0, inARow: 5 },
    acts: nearlyFull,
    speed: 5,
    shows: { by: 90_000, parts: { 'reading.tooFew': 40, 'own.staysOff': 20, 'own.confirmsOn': 1 } },
  },
  {
    key: 'stay',
    title: 'Cooldown',
    watch: 'Watch the cooldown delay a needed change.',
    description:
      'The switch holds each state for 10 s, even if it is wrong. The load changes during a cooldown and is ' +
      'detected 6 s late.',
    params: { band: 0, hold: 10_000 },
    acts: nearlyFull,
    speed: 5,
    shows: { by: 90_000, parts: { 'reading.tooSoon': 30, 'single.rises': 25 } },
  },
  {
    key: 'mean',
    title: 'Moving average',
    watch: 'Watch whether averaging is enough.',
    description:
      'Averaging ten readings reduces the noise but does not remove it. The switch changes 15 times; with two ' +
      'thresholds it would change 3 times.',
    params: { band: 0, averaged: 10 },
    acts: nearlyFull,
    seed: 3,
    speed: 5,
    shows: { by: 90_000, parts: { 'own.turnsOn': 7, 'own.turnsOff': 7 } },
  },
  {
    key: 'memory',
    title: 'Correlated noise',
    watch: 'Watch correlated noise defeat debouncing.',
    description:
      'With 90% noise correlation, a switch that needs five consecutive readings changes 7 times in a minute. ' +
      'Hysteresis, enabled at 60 s, stops the flapping.',
    params: { band: 0, inARow: 5, keeps: 0.9, level: 0.79 },
    acts: [{ at: 60_000, set: { inARow: 1, band: 0.1 } }],
    seed: 6,
    speed: 5,
    shows: { by: 120_000, parts: { 'own.confirmsOn': 3, 'own.confirmsOff': 3 } },
  },
  {
    key: 'small',
    title: 'Too much hysteresis',
    watch: 'Watch a load change go undetected.',
    description:
      'Utilization is 85% from 20 s to 60 s. Thresholds at 65% and 95% miss the change, whereas five ' +
      'consecutive readings would detect it.',
    params: { band: 0.15, level: 0.75 },
    acts: utilizationSteps(20_000, 0.85, 0.85, 0.75),
    seed: 4,
    speed: 5,
    shows: { by: 80_000, parts: { 'single.rises': 10, 'reading.between': 150 } },
  },
  {
    key: 'there-and-back',
    title: 'Hysteresis loop',
    watch: 'Watch where the switch turns on and off.',
    description:
      'Without noise, utilization rises to 100% and falls again. ' +
      'The switch turns on above 90%, but turns off only below 70%.',
    params: { noise: 0, level: 0.6 },
    acts: utilizationSteps(
      1000,
      ...Array.from({ length: 40 }, (_, n) => (n < 20 ? 62 + 2 * n : 98 - 2 * (n - 20)) / 100),
    ),
    speed: 2,
    shows: { by: 45_000, parts: { 'own.turnsOn': 1, 'own.turnsOff': 1 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description: 'The spare pool is needed above 60% utilization. Your switch turns it on above 72% and off below 48%.',
    params: { threshold: 0.6, band: 0.12, level: 0.54, noise: 0.03 },
    seed: 4,
    speed: 2,
    from: 10_000,
    fault: ['wild'],
    shows: { by: 30_000, parts: { 'reading.between': 60 } },
  },
])
