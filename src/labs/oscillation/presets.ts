import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import type { params } from './params.ts'

/** A single 20% load increase. */
export const more: readonly PlannedAct[] = [{ at: 2000, do: 'more' }]

/** Two 30 s surges above maximum capacity. Anti-windup is enabled for the second. */
const surges: readonly PlannedAct[] = [
  { at: 5000, set: { load: 1700 } },
  { at: 35_000, set: { load: 1000 } },
  { at: 75_000, set: { load: 1700, antiWindup: true } },
  { at: 105_000, set: { load: 1000 } },
]

/** Built-in scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'late',
    title: 'Stale metrics',
    watch: 'Watch the instances after one load change.',
    description:
      'The load rises once, by 20%. With a gain of 50% and metrics that are 2 s old, the controller never settles.',
    acts: more,
    speed: 2,
    fault: ['more', 'usual'],
    pauseAt: { probe: 'ready', atMost: 0 },
    summary: [
      'One load change causes endless oscillation.',
      '**No instances are left**, but the controller still sees {seen}. It served {good} of requests; without ' +
        'the delay it would have served {against.good}.',
    ],
    baseline: { title: 'without the delay', set: { delay: 0 } },
    shows: {
      by: 60_000,
      parts: { 'balance.lacks': 1, 'balance.overshoots': 5, 'balance.undershoots': 5, 'loop.empty': 5 },
    },
  },
  {
    key: 'remembers',
    title: 'Delay compensation',
    watch: 'Watch the oscillation stop at 30 s.',
    description:
      'From 30 s, the controller accounts for adjustments that it cannot see yet. It settles in 5 s with the ' +
      'same gain and delay.',
    acts: [...more, { at: 30_000, set: { cure: 'remembers' } }],
    speed: 5,
    shows: { by: 60_000, parts: { 'balance.overshoots': 3, 'balance.undershoots': 3 } },
  },
  {
    key: 'waits',
    title: 'Cooldown too short',
    watch: 'Watch a cooldown that is 0.5 s too short.',
    description:
      'With a 1.5 s cooldown and a 2 s delay, the count oscillates by 20 instances. At 30 s the cooldown rises ' +
      'to 2 s and the count settles.',
    params: { gain: 1, cure: 'waits', wait: 1500 },
    acts: [...more, { at: 30_000, set: { wait: 2000 } }],
    speed: 5,
    shows: { by: 60_000, parts: { 'loop.waits': 60, 'balance.overshoots': 2, 'balance.undershoots': 2 } },
  },
  {
    key: 'averages',
    title: 'Smoothed metric',
    watch: 'Watch smoothing amplify the oscillation.',
    description:
      'The oscillation slowly decays at first. At 40 s the controller starts averaging five readings and the ' +
      'load changes, and the oscillation grows.',
    params: { gain: 0.3 },
    acts: [...more, { at: 40_000, set: { cure: 'averages', load: 1000 } }],
    speed: 10,
    shows: { by: 100_000, parts: { 'balance.overshoots': 8, 'balance.undershoots': 8 } },
  },
  {
    key: 'thresholds',
    title: 'Thresholds',
    watch: 'Watch a dead band that is too narrow.',
    description:
      'Steps of 5 cause an oscillation of 15 to 20 instances. At 30 s the dead band widens to 12, and the ' +
      'count settles 10 away from the target.',
    params: { rule: 'thresholds' },
    acts: [...more, { at: 30_000, set: { band: 12 } }],
    speed: 5,
    shows: { by: 60_000, parts: { 'loop.adds': 10, 'loop.removes': 10, 'loop.fits': 60 } },
  },
  {
    key: 'windup',
    title: 'Integral windup',
    watch: 'Watch the slow scale-down after a surge.',
    description:
      'The load needs 170 instances for 30 s, but the maximum is 150. The accumulated integral then delays ' +
      'scale-down by 18 s, or 6 s with anti-windup.',
    params: { rule: 'sum', gain: 0.12, most: 150, antiWindup: false },
    acts: surges,
    speed: 10,
    shows: { by: 140_000, parts: { 'loop.full': 2, 'balance.overshoots': 1, 'balance.calms': 1 } },
  },
  {
    key: 'blind',
    title: 'Manual control',
    watch: 'Watch the shortfall and correct it yourself.',
    description:
      'You are the controller, and your metrics are 6 s old. Add and remove instances to match the load. The ' +
      'actual state is revealed at 45 s.',
    params: { rule: 'hand', delay: 6000, blind: true, moves: true },
    acts: [{ at: 45_000, set: { blind: false } }],
    shows: { by: 60_000, parts: { 'balance.lacks': 1, 'balance.overshoots': 1, 'balance.undershoots': 1 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description:
      'The controller sees fresh metrics and follows the load. With a delay, a little noise is enough to start an oscillation.',
    params: { delay: 0, gain: 0.8, noise: 0.3, derivativeTime: 0.5 },
    speed: 5,
    from: 20_000,
    fault: ['more', 'usual'],
    shows: { by: 30_000, parts: { 'loop.looks': 60 } },
  },
])
