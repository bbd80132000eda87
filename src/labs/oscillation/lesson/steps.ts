import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'

/** Why delayed metrics make a controller oscillate, and how to tune it. */
export const lesson: Lesson<typeof params> = {
  goal: 'Explain why delayed metrics make a controller oscillate, and tune its gain to be both stable and fast.',
  steps: [
    {
      key: 'loop',
      title: 'A control loop',
      text:
        'A **controller** decides how many instances a service runs. Twice a second it measures the **error**: ' +
        'instances needed minus instances observed. It corrects {gain} of the error, a percentage called the ' +
        '**gain**. Watch it respond when the load rises.',
      scenario: { preset: 'late', set: { delay: 0 } },
      pauseAt: { at: 10_000 },
      speed: 2,
      screen: { metrics: ['recovery'] },
      result:
        'Each correction halved the error, so the count settled at the required {needed} instances in ' +
        '**{recovery}**. This worked because the controller saw the effect of each correction before it made the ' +
        'next one.',
      claims: [{ state: 'balance.enough' }, { value: 'gain', equals: 0.5 }, { value: 'recovery', atMost: 4000 }],
    },
    {
      key: 'overshoot',
      title: 'Metrics arrive late',
      text:
        'Real metrics take time to collect. The controller now observes the service as it was {delay} ago, and ' +
        'still makes a correction twice a second. The load rises once, so the service needs 120 instances instead of 100.',
      scenario: { preset: 'late' },
      pauseAt: { at: 7000 },
      screen: { metrics: [], chart: 'instances' },
      prediction: {
        question: 'What will the instance count do?',
        options: [
          {
            label: 'Rise to 120 and stop, only later',
            claims: [{ value: 'ready', atLeast: 118, atMost: 122 }],
            feedback: 'The controller cannot stop at 120, because it does not yet see the instances that it added.',
          },
          {
            label: 'Rise far above 120',
            claims: [{ value: 'ready', above: 135 }],
            feedback: 'Every evaluation during the delay sees the same shortfall and corrects it again.',
          },
          {
            label: 'Stop short of 120',
            claims: [{ value: 'ready', below: 118 }],
            feedback: 'The controller keeps adding instances for as long as it observes a shortfall.',
          },
        ],
      },
      result:
        'The service has **{ready} instances** and needs {needed}, but the controller observes only {seen} and is ' +
        'still adding more. It has corrected the same shortfall several times. Passing the target like this is ' +
        'called **overshoot**.',
      claims: [
        { value: 'needed', equals: 120 },
        { value: 'seen', below: 'needed' },
        { value: 'last.loop.adds', equals: 'pause.time' },
      ],
    },
    {
      key: 'oscillation',
      title: 'Overshoot becomes oscillation',
      text:
        'The load stays constant from here on. When the surplus finally appears in the metrics, the controller ' +
        'starts removing instances, and it sees those removals late too. Watch the size of each swing.',
      scenario: { preset: 'late' },
      from: 7000,
      pauseAt: { probe: 'ready', atMost: 0 },
      speed: 2,
      baseline: { title: 'without the delay', set: { delay: 0 } },
      screen: { metrics: ['good', 'lostRequests'], chart: 'instances' },
      controls: ['delay', 'gain'],
      result:
        'Each swing was larger than the last, until **no instances were left**. A loop whose oscillation grows is ' +
        '**unstable**. It served {good} of requests, compared with {against.good} without the delay. The ' +
        'controller itself caused this outage.',
      claims: [
        { value: 'ready', equals: 0 },
        { value: 'count.balance.undershoots', atLeast: 2 },
        { value: 'good', below: 'against.good', factor: 0.9 },
      ],
    },
    {
      key: 'gain',
      title: 'Lower the gain',
      text:
        'If you cannot remove the delay, make smaller corrections. “Gain” is now {gain}, so the controller adds ' +
        'only a few instances before the first of them appear in its metrics. The delay is still {delay}.',
      scenario: { preset: 'late', set: { gain: 0.08 } },
      pauseAt: { at: 21_000 },
      speed: 2,
      baseline: { title: 'with 50% gain and no delay', set: { gain: 0.5, delay: 0 } },
      screen: { metrics: ['recovery', 'lostRequests'], chart: 'instances' },
      controls: ['gain'],
      result:
        'The count reached {needed} without overshoot. **The cost is speed**: settling took {recovery}, compared ' +
        'with {against.recovery} in the first step, and the service rejected requests while it waited. Try a ' +
        'higher gain to find where overshoot begins.',
      claims: [
        { state: 'balance.enough' },
        { value: 'beyond', atMost: 1 },
        { value: 'recovery', above: 'against.recovery', factor: 3 },
        { value: 'lostRequests', above: 'against.lostRequests', factor: 3 },
      ],
    },
    {
      key: 'smoothing',
      title: 'A tempting fix: smoothing',
      text:
        'At a gain of {gain}, the count oscillates but the swings slowly shrink. To calm it, an operator sets ' +
        '“Mitigation” to **Moving average**. The controller now acts on the mean of its last {averaged} error ' +
        'readings.',
      scenario: { preset: 'late', set: { gain: 0.3, cure: 'averages' } },
      pauseAt: { at: 45_000 },
      speed: 5,
      baseline: { title: 'without the average', set: { cure: 'none' } },
      screen: { metrics: ['good'], chart: 'instances' },
      prediction: {
        question: 'What does the moving average do to the swings?',
        options: [
          {
            label: 'They shrink faster',
            claims: [{ value: 'swing', below: 'against.swing', factor: 0.8 }],
            feedback: 'Averaging removes random noise, but these swings come from acting on old data.',
          },
          {
            label: 'They stay about the same',
            claims: [
              { value: 'swing', atLeast: 'against.swing', factor: 0.8 },
              { value: 'swing', atMost: 'against.swing', factor: 2 },
            ],
            feedback: 'The average changes how old the controller’s data is, and stability depends on that age.',
          },
          {
            label: 'They grow',
            claims: [{ value: 'swing', above: 'against.swing', factor: 2 }],
            feedback:
              'An average includes older readings, so the controller acts on data that is even more out of date.',
          },
        ],
      },
      result:
        'The count now misses its target by up to **{swing} instances**, compared with {against.swing} without the ' +
        'average. Smoothing adds delay, and the extra delay made a stable loop unstable.',
      claims: [
        { value: 'swing', above: 40 },
        { value: 'against.swing', below: 'against.beyond', factor: 0.5 },
      ],
    },
    {
      key: 'integral',
      title: 'The integral term',
      text:
        'So far, each correction was **proportional** (P) to the error. Now one instance fails every second, and a ' +
        'low gain cannot keep up. A **PI** controller adds an **integral** term: it sums past errors and corrects ' +
        'harder the longer an error lasts.',
      scenario: { preset: 'late', set: { gain: 0.08, lost: 1, rule: 'sum' } },
      pauseAt: { at: 45_000 },
      speed: 5,
      baseline: { title: 'with P only', set: { rule: 'share' } },
      screen: { metrics: ['good'], chart: 'instances' },
      controls: ['rule', 'integralTime'],
      result:
        'PI holds **{ready} of {needed} instances**. P alone stays at {against.ready}, a permanent gap called ' +
        '**steady-state error**. The sum also overshot by {beyond} instances. A longer “Integral time” weakens the ' +
        'term: less overshoot and fewer **idle** instances, but the gap closes later, so more are **missing**.',
      claims: [
        { value: 'swing', atMost: 1.5 },
        { value: 'against.difference', above: 5 },
        { value: 'beyond', above: 3 },
        { value: 'against.beyond', atMost: 1 },
      ],
    },
    {
      key: 'derivative',
      title: 'The derivative term',
      text:
        'A **PID** controller adds a **derivative** term, which eases off when the error is already shrinking. It looks ' +
        '{derivativeTime} evaluations ahead (“Derivative time”). Metrics are now noisy. The gain is {gain}, which also ' +
        'strengthens the integral term, so “Integral time” is raised to {integralTime} evaluations.',
      scenario: { preset: 'late', set: { gain: 0.2, lost: 1, noise: 1, rule: 'trend', integralTime: 80 } },
      pauseAt: { at: 20_000 },
      speed: 2,
      baseline: { title: 'with PI', set: { rule: 'sum' } },
      screen: { metrics: ['lostRequests', 'waste'], chart: 'off' },
      controls: ['gain', 'integralTime', 'derivativeTime'],
      result:
        'The **accumulated error**, missing or idle instances multiplied by time, is {off} instance-seconds, ' +
        'compared with {against.off} for PI. The cost: the derivative reacts to noise, so the controller changed ' +
        'direction {turns} times instead of {against.turns}. A slightly lower gain reduces this needless scaling.',
      claims: [
        { value: 'off', below: 'against.off', factor: 0.9 },
        { value: 'turns', above: 'against.turns', factor: 1.5 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: match the gain to the delay',
      text:
        '**A controller oscillates when it corrects faster than it can see the results.** Each cell of this stability ' +
        'map runs the P controller with one gain and delay. The current run has the original gain of {gain}, but ' +
        'its metrics are only {delay} old, which makes it stable.',
      scenario: { preset: 'late', set: { delay: 500 } },
      pauseAt: { at: 20_000 },
      speed: 5,
      baseline: { title: 'with a 2 s delay', set: { delay: 2000 } },
      screen: { picture: 'map', metrics: ['good'], chart: 'instances' },
      controls: ['gain', 'delay'],
      result:
        'If you cannot shorten the delay, start from step 7 (PID, 20%, 80, 2) and **change one setting at a time, in ' +
        'small steps**. Too much scaling activity: lower the gain. More idle instances: overshoot, so lengthen the ' +
        'integral time. Only more missing instances: too slow, so raise the gain.',
      claims: [
        { value: 'swing', atMost: 3 },
        { value: 'against.swing', above: 50 },
      ],
    },
  ],
}
