import type { Lesson, ScenarioRecipe } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

type P = typeof params
type Settings = ScenarioRecipe<P>['set']

/** The load rises from 300 to 1,500 requests per second over five minutes. */
const ramp = (set?: Settings): ScenarioRecipe<P> => ({
  preset: 'morning',
  set: { rate: 300, peakFactor: 5, startInstances: 3, ...set },
})

/** The load is constant, and needs one more instance than the five that are running. */
const steady = (set?: Settings): ScenarioRecipe<P> => ({ preset: 'flapping', set: { rate: 1050, ...set } })

const slowStartup = { startUp: 90_000, cooldownUp: 90_000 } as const

const predictive = { policy: 'predictive', startUp: 90_000, lead: 120_000, cooldownUp: 0, minInstances: 3 } as const

export const lesson: Lesson<P> = {
  goal: 'Explain why an autoscaler reacts late and flaps, and trade spare capacity against cost with cooldowns and forecasts.',
  steps: [
    {
      key: 'parts',
      title: 'An autoscaler watches the instances',
      text:
        'Users send requests to {startInstances} **instances**, identical copies of a service. Each can serve ' +
        '{capacity} at 100% CPU. Every {evaluatePeriod}, an **autoscaler** reads their average CPU utilization ' +
        'and decides whether to add or remove instances.',
      scenario: ramp({ loadShape: 'steady', rate: 400 }),
      speed: 10,
      pauseAt: { at: 60_000 },
      screen: { metrics: ['servedShare'], chart: 'cpu' },
      controls: ['rate'],
      result:
        'CPU utilization is {cpu}, so there is enough capacity and the autoscaler stays **Stable**. Every request ' +
        'was served.',
      claims: [{ state: 'machine.stable' }, { value: 'actions', equals: 0 }, { value: 'servedShare', equals: 1 }],
    },
    {
      key: 'fixed',
      title: 'Without autoscaling',
      text:
        'The instance count is now fixed at {maxInstances}. Over {period}, the load grows from {rate} to five ' +
        'times as much. Requests that the instances cannot serve wait in a queue until they time out or are ' +
        'rejected.',
      scenario: ramp({ minInstances: 3, maxInstances: 3 }),
      speed: 50,
      pauseAt: { at: 300_000 },
      screen: { metrics: ['servedShare', 'slowShare'], chart: 'load' },
      controls: ['maxInstances'],
      result:
        'The load is {offered}, but the capacity is still {capacity}. **Only {servedShare} of requests were ' +
        'served.** Running enough instances for the peak all day would avoid this, but you would pay for them ' +
        'while they are idle.',
      claims: [
        { value: 'offered', above: 'capacity', factor: 1.5 },
        { value: 'servedShare', below: 0.85 },
        { value: 'actions', equals: 0 },
      ],
    },
    {
      key: 'thresholds',
      title: 'Scale on CPU thresholds',
      text:
        'The load grows in the same way, but now the autoscaler adds an instance when CPU exceeds the **scale-up ' +
        'threshold** of {upper}. It removes one below {lower}, and waits {cooldownUp} after each action. Cost is ' +
        'measured in **instance-hours**: one instance running for one hour.',
      scenario: ramp(),
      from: 40_000,
      speed: 20,
      pauseAt: { at: 300_000 },
      baseline: { title: 'with 3 fixed instances', set: { minInstances: 3, maxInstances: 3 } },
      screen: { metrics: ['servedShare', 'instanceHours'], chart: 'instances' },
      controls: ['upper', 'lower'],
      result:
        'The service grew to {ready} instances and **served {servedShare} of requests** instead of ' +
        '{against.servedShare}. It used {instanceHours} instance-hours instead of {against.instanceHours}.',
      claims: [
        { value: 'servedShare', equals: 1 },
        { value: 'ready', atLeast: 7 },
        { value: 'instanceHours', above: 'against.instanceHours' },
      ],
    },
    {
      key: 'startup',
      title: 'New instances arrive late',
      text:
        'A new instance serves nothing until it has started. Its **startup time** is now {startUp} instead of 15 ' +
        's, and the autoscaler waits that long before it adds another. The load grows by one instance’s capacity ' +
        'about every minute.',
      scenario: ramp(slowStartup),
      speed: 50,
      pauseAt: { at: 300_000 },
      baseline: { title: 'with a 15 s startup', set: { startUp: 15_000, cooldownUp: 30_000 } },
      screen: { metrics: ['slowShare'], chart: 'load' },
      prediction: {
        question: 'Scaling starts at {upper} CPU, before the instances are overloaded. Does the capacity keep up?',
        options: [
          {
            label: 'Yes, the spare CPU covers the startup',
            claims: [{ value: 'slowShare', below: 0.01 }],
            feedback: 'The growing load uses up the spare CPU before the new instance is ready.',
          },
          {
            label: 'No, it falls behind the load',
            claims: [
              { value: 'slowShare', atLeast: 0.01 },
              { value: 'capacity', below: 'offered' },
            ],
            feedback: 'The load grows faster than instances are added, so the shortage keeps growing.',
          },
        ],
      },
      result:
        '**{slowShare} of requests were slow or failed**, compared with {against.slowShare} when instances start ' +
        'quickly. This is the price of running few spare instances: a threshold reacts only after the load has ' +
        'risen, and the capacity arrives later still.',
      claims: [
        { value: 'slowShare', atLeast: 0.3 },
        { value: 'against.slowShare', below: 0.01 },
      ],
    },
    {
      key: 'flapping',
      title: 'Scaling again too soon',
      text:
        'To react faster, someone lets the autoscaler act every {evaluatePeriod}, although an instance takes ' +
        '{startUp} to start. It adds {addStep} instance above {upper} CPU and removes {removeStep} below {lower}. ' +
        'The load is constant and needs 6 instances; {startInstances} are running.',
      scenario: steady(),
      speed: 50,
      pauseAt: { at: 480_000 },
      screen: { metrics: ['actions'], chart: 'instances' },
      prediction: {
        question: 'What does the instance count do?',
        options: [
          {
            label: 'It rises to 6 and stays there',
            claims: [{ value: 'actions', equals: 1 }],
            feedback: 'CPU stays high while the sixth instance starts, so the autoscaler keeps adding more.',
          },
          {
            label: 'It overshoots once, then settles',
            claims: [
              { value: 'actions', above: 1 },
              { value: 'flaps', atMost: 2 },
            ],
            feedback: 'It does overshoot, but then it removes too many instances and the cycle starts again.',
          },
          {
            label: 'It keeps rising and falling',
            claims: [{ value: 'flaps', above: 2 }],
            feedback: 'Each decision is made before the previous one has taken effect.',
          },
        ],
      },
      result:
        'The autoscaler took **{actions} scaling actions under constant load**. It kept adding instances until ' +
        'the first was ready, then removed too many and started over. This oscillation is called **flapping**.',
      claims: [
        { value: 'flaps', atLeast: 3 },
        { value: 'actions', atLeast: 15 },
      ],
    },
    {
      key: 'cooldown',
      title: 'A cooldown stops the flapping',
      text:
        'A **cooldown** blocks further scaling for a fixed time after each action. Here it is {cooldownUp}, ' +
        'longer than the {startUp} startup time, so the autoscaler sees the effect of one action before it takes ' +
        'the next.',
      scenario: steady({ cooldownUp: 90_000, cooldownDown: 90_000 }),
      speed: 20,
      pauseAt: { at: 100_000 },
      baseline: { title: 'without a cooldown', set: { cooldownUp: 0, cooldownDown: 0 } },
      screen: { metrics: ['actions'], chart: 'instances' },
      controls: ['cooldownUp', 'cooldownDown'],
      result:
        '**One action was enough**, compared with {against.actions} so far without a cooldown. CPU is now {cpu}, ' +
        'between the thresholds. The drawback is that a real surge must also wait for the cooldown to end.',
      claims: [
        { state: 'machine.cooldown' },
        { value: 'actions', equals: 1 },
        { value: 'against.actions', atLeast: 4 },
        { value: 'cpu', above: 'lower', below: 'upper' },
      ],
    },
    {
      key: 'predictive',
      title: 'Scale ahead of the load',
      text:
        'The load grows again, and instances take {startUp} to start. The **Predictive** policy extends the ' +
        'recent trend by a **forecast horizon** of {lead}, and starts the instances that this future load will ' +
        'need.',
      scenario: ramp({ ...predictive, perInstance: 180 }),
      speed: 50,
      pauseAt: { at: 300_000 },
      baseline: { title: 'with thresholds', set: { policy: 'thresholds', ...slowStartup } },
      screen: { metrics: ['slowShare', 'instanceHours'], chart: 'load' },
      controls: ['policy', 'lead'],
      result:
        'The capacity is ahead of the load, and **{slowShare} of requests were slow or failed** instead of ' +
        '{against.slowShare}. It cost {instanceHours} instance-hours instead of {against.instanceHours}. A ' +
        'forecast cannot anticipate a sudden spike.',
      claims: [
        { value: 'capacity', above: 'offered' },
        { value: 'slowShare', below: 'against.slowShare', factor: 0.2 },
        { value: 'instanceHours', above: 'against.instanceHours' },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: spare capacity costs money',
      text:
        'Spare capacity absorbs load while new instances start. The Predictive policy divides its forecast by ' +
        '“Load per instance”. An instance can serve {capacity}, and this run plans for only {perInstance}.',
      scenario: ramp({ ...predictive, perInstance: 120 }),
      speed: 50,
      pauseAt: { at: 300_000 },
      baseline: { title: 'at 180/s per instance', set: { perInstance: 180 } },
      screen: { metrics: ['instanceHours', 'slowShare'], chart: 'load' },
      controls: ['policy', 'perInstance', 'lead'],
      result:
        'It used **{instanceHours} instance-hours**. Planning for {against.perInstance} serves the same requests ' +
        'with {against.instanceHours}. Busier instances cost less but leave less margin for surprises. Make the ' +
        'cooldown or the forecast horizon cover the startup time.',
      claims: [
        { value: 'instanceHours', above: 'against.instanceHours', factor: 1.25 },
        { value: 'servedShare', equals: 'against.servedShare' },
      ],
    },
  ],
}
