import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'

/** Replaces the preset's acts with one rise in utilization to well above the threshold. */
const overloadAt = (at: number) => ({ keepActs: false, acts: [{ at, set: { level: 0.95 } }] })

/** Why one threshold flaps, and what each remedy costs in detection delay. */
export const lesson: Lesson<typeof params> = {
  goal: 'Explain why a single threshold flaps on a noisy metric, and stop the flapping without missing real changes.',
  steps: [
    {
      key: 'switch',
      title: 'A switch with a threshold',
      text:
        'A switch starts a spare pool of servers when the main pool’s **utilization** (how busy it is) exceeds a ' +
        '**threshold** of {threshold}. Each small dot is a reading, taken twice a second. The left switch is a ' +
        'reference and the right one is yours. For now they are identical.',
      scenario: { set: { band: 0, level: 0.6, noise: 0.03 }, ...overloadAt(4000) },
      pauseAt: { at: 7000 },
      screen: { metrics: ['changes'], chart: 'reading' },
      controls: ['level'],
      result:
        'Utilization rose to {level}, and the switch turned on {delay} later. The readings scatter around the true ' +
        'value because of measurement **noise**. Far from the threshold, this noise does no harm.',
      claims: [{ state: 'own.on' }, { value: 'changes', equals: 1 }, { value: 'delay', atMost: 500 }],
    },
    {
      key: 'flapping',
      title: 'Close to the threshold',
      text:
        'The true utilization now stays at {level}, just below the {threshold} threshold, so the spare pool is not ' +
        'needed. A typical reading is wrong by about {noise} in either direction.',
      scenario: { set: { band: 0, level: 0.79 }, keepActs: false },
      pauseAt: { at: 20_000 },
      speed: 2,
      screen: { metrics: ['changes'], chart: 'reading' },
      prediction: {
        question: 'How often will the switch change state in 20 s?',
        options: [
          {
            label: 'Never, because the load is constant',
            claims: [{ value: 'changes', equals: 0 }],
            feedback: 'The switch never sees the true utilization. It sees only the noisy readings.',
          },
          {
            label: 'A few times, on unusually bad readings',
            claims: [{ value: 'changes', atLeast: 1, atMost: 5 }],
            feedback: 'The noise is much larger than the distance to the threshold, so ordinary readings cross it.',
          },
          {
            label: 'About once a second',
            claims: [{ value: 'changes', atLeast: 12, atMost: 30 }],
            feedback: 'Each reading is almost as likely to fall above the threshold as below it.',
          },
        ],
      },
      result:
        'The switch changed state **{changes} times**, although the load never changed. This is called **flapping**. ' +
        'In production, each change would start or stop servers, move traffic or page an engineer.',
      claims: [{ value: 'level', below: 'threshold' }],
    },
    {
      key: 'two-thresholds',
      title: 'Use two thresholds',
      text:
        '**Hysteresis** replaces one threshold with two. With “Hysteresis” at {band}, your switch turns on above ' +
        '90% and turns off below 70%. Both switches receive the same readings as in the previous step.',
      scenario: { set: { level: 0.79 }, keepActs: false },
      pauseAt: { at: 20_000 },
      speed: 2,
      screen: { metrics: ['changes'], chart: 'changes' },
      controls: ['band'],
      result:
        'Your switch changed state **{changes} times instead of {singleChanges}**. To turn it on and off again, ' +
        'noise would have to carry the readings across the whole gap between the thresholds, which is rare.',
      claims: [
        { value: 'band', equals: 0.1 },
        { value: 'threshold', equals: 0.8 },
        { value: 'changes', below: 'singleChanges', factor: 0.25 },
      ],
    },
    {
      key: 'memory',
      title: 'Between the thresholds',
      text:
        'The thresholds are still 70% and 90%, and this run has no noise. Utilization starts at {level}, rises to ' +
        '95% for a few seconds, and then returns to {level}.',
      scenario: {
        set: { level: 0.75, noise: 0 },
        keepActs: false,
        acts: [
          { at: 2000, set: { level: 0.95 } },
          { at: 5000, set: { level: 0.75 } },
        ],
      },
      pauseAt: { at: 10_000 },
      speed: 2,
      screen: { metrics: ['wrong'], chart: 'reading' },
      prediction: {
        question: 'Which state is your switch in at the end?',
        options: [
          {
            label: 'On',
            claims: [{ state: 'own.on' }],
            feedback: 'Only a reading below the lower threshold turns the switch off.',
          },
          {
            label: 'Off, as it was at the start',
            claims: [{ state: 'own.off' }],
            feedback: 'The reading is the same as at the start, but it never fell below the lower threshold.',
          },
        ],
      },
      result:
        'At the same {level}, the switch was off before and is **on** now. Between the thresholds, it keeps its ' +
        'previous state. This memory stops the flapping, but it has a cost: the spare pool has been running ' +
        'unnecessarily since the load fell.',
      claims: [{ state: 'single.off' }, { value: 'changes', equals: 1 }, { value: 'wrong', atLeast: 5000 }],
    },
    {
      key: 'too-wide',
      title: 'Too much hysteresis',
      text:
        'A wider gap can seem safer. With “Hysteresis” at {band}, the switch turns on only above 95%. Utilization ' +
        'now rises to 85% and stays there, so the spare pool really is needed.',
      scenario: {
        set: { band: 0.15, level: 0.7, noise: 0.03 },
        keepActs: false,
        acts: [{ at: 3000, set: { level: 0.85 } }],
      },
      pauseAt: { at: 17_000 },
      speed: 2,
      screen: { metrics: ['wrong', 'delay'], chart: 'cost' },
      controls: ['band'],
      result:
        'Your switch **missed the overload** and has been wrong for {wrong}. The **accumulated error** multiplies ' +
        'that time by the distance from {threshold} in percentage points. It is {cost}, compared with {singleCost} ' +
        'for one threshold. Hysteresis ignores small real changes as well as noise.',
      claims: [
        { state: 'own.off' },
        { value: 'changes', equals: 0 },
        { value: 'level', equals: 0.85 },
        { value: 'cost', above: 'singleCost', factor: 3 },
      ],
    },
    {
      key: 'debounce',
      title: 'Wait for consecutive readings',
      text:
        'You can use time instead of a wide gap. **Debouncing** changes the state only after several readings in a ' +
        'row cross the threshold. Here “Consecutive readings” is {inARow} and the gap is narrow. Utilization stays ' +
        'at {level} for a while, then jumps to 95%.',
      scenario: { set: { band: 0.03, inARow: 5, level: 0.79 }, ...overloadAt(24_000) },
      pauseAt: { at: 30_000 },
      speed: 2,
      baseline: { title: 'without debouncing', set: { inARow: 1 } },
      screen: { metrics: ['changes', 'delay'], chart: 'changes' },
      controls: ['inARow'],
      result:
        'The narrow gap alone allows {against.changes} state changes. Debouncing cut them to **{changes}**, because ' +
        'one normal reading resets the count. The cost is **detection delay**: even this large overload had to ' +
        'wait {delay} for the count.',
      claims: [
        { state: 'own.on' },
        { value: 'changes', below: 'against.changes', factor: 0.5 },
        { value: 'delay', above: 'against.delay' },
      ],
    },
    {
      key: 'average',
      title: 'Average the readings',
      text:
        'A **moving average** compares the mean of the last few readings with the thresholds. Random errors partly ' +
        'cancel out, so a narrow gap is enough. This is the same run, with “Moving average length” at {averaged} ' +
        'instead of debouncing.',
      scenario: { set: { band: 0.03, averaged: 10, level: 0.79 }, ...overloadAt(24_000) },
      pauseAt: { at: 30_000 },
      speed: 2,
      baseline: { title: 'without the average', set: { averaged: 1 } },
      screen: { metrics: ['changes', 'delay'], chart: 'changes' },
      controls: ['averaged', 'band'],
      result:
        'The average cut the state changes from {against.changes} to **{changes}** and detected the overload after ' +
        '{delay}. A large change moves the mean past the threshold quickly, and a small one slowly. A longer ' +
        'average removes more noise but adds more delay.',
      claims: [
        { state: 'own.on' },
        { value: 'changes', below: 'against.changes', factor: 0.5 },
        { value: 'delay', atMost: 2500 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: stability costs time',
      text:
        'Each curve shows how one technique trades flapping against detection delay, and the dot is your switch. ' +
        'The fourth technique, a **cooldown**, blocks all changes for a fixed time after each one. Change the ' +
        'settings to move the dot.',
      scenario: { set: { level: 0.79 }, ...overloadAt(24_000) },
      pauseAt: { at: 30_000 },
      speed: 5,
      screen: { picture: 'delay', metrics: ['changes', 'delay'], chart: 'changes' },
      controls: ['band', 'inARow', 'averaged'],
      result:
        '**A single threshold flaps whenever the noise can cross it.** Hysteresis cut the state changes here from ' +
        '{singleChanges} to {changes}. Every remedy also delays or hides some real changes, so use the smallest ' +
        'gap, count or average that stops the flapping.',
      claims: [{ value: 'changes', below: 'singleChanges', factor: 0.3 }],
    },
  ],
}
