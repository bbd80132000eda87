import type { Millis } from '../../../../../base/units.ts'
import type { Bookmark } from '../../../../../scenario/sharing/bookmark.ts'

/** An example run for a reflection question. Its caption says what to watch for. */
export interface ExampleRun extends Bookmark {
  /** The virtual time at which it ends. */
  readonly until: Millis
  /** Key of the chart to show; the lab's first when absent. */
  readonly chart?: string
  /** Shown when the run ends. Tests verify every figure in it. */
  readonly result: string
}

/** Load cycles between 300 and 1,800 requests/s every 10 min, and instances take 3 min to start. Opens at 40:00. */
const wave =
  '/autoscaling?seed=1&at=2400000&loadShape=sine&rate=300&peakFactor=6&period=600000&startUp=180000' +
  // What a link does not say comes from the first preset, whose rule is made to flap.
  '&startInstances=2&addStep=2&removeStep=1&lower=0.5&upper=0.8'
const forecast = 'policy=predictive&forecastBy=season&seasonParts=20&lead=200000'
const cooldown = (time: Millis): string => `cooldownUp=${time}&cooldownDown=${time}`
const surge = 'acts=3000000:surge(factor=3,lasts=300000)'
const toTheHour = { speed: 100, until: 3_600_000, chart: 'load' }
const cutOff = (alone: string) => ({
  link: `/hierarchical-control/cut-off?alone=${alone}`,
  speed: 5,
  until: 70_000,
  chart: 'over',
})

/** Example runs, by their key in the URL. */
export const exampleRuns = {
  late: {
    title: 'Stale metrics',
    caption: 'Compare the observed instance count with the actual one.',
    link: '/oscillation/late',
    speed: 2,
    until: 60_000,
    chart: 'requests',
    result:
      'Capacity oscillates between 0 and 200 instances. ' +
      'The shortfall adds up to about 2,100 instances missing for one second.',
  },
  prompt: {
    title: 'Fresh metrics',
    caption: 'The same controller and load, with no metric delay.',
    link: '/oscillation/late?delay=0',
    speed: 5,
    until: 60_000,
    chart: 'requests',
    result:
      'Capacity settles within one instance of demand. ' +
      'The shortfall adds up to fewer than 30 instances missing for one second.',
  },
  pause: {
    title: 'Slow or dead?',
    caption: 'Two clients think they hold the lock, and both write.',
    link: '/distributed-lock/pause',
    speed: 1,
    until: 12_000,
    picture: 'fencing',
    chart: 'writes',
    result: 'The holder was only paused. It resumed and made one conflicting write.',
  },
  fenced: {
    title: 'Fencing tokens',
    caption: 'The storage checks the token of a late write.',
    link: '/distributed-lock/fenced',
    speed: 1,
    until: 9900,
    picture: 'fencing',
    chart: 'writes',
    result: 'The late write had an old token and was rejected. There was no conflict.',
  },
  tickets: {
    title: 'No global view',
    caption: 'Each shop checks its own stock, but together they oversell.',
    link: '/without-consensus/tickets',
    speed: 1,
    until: 20_000,
    result: 'No shop oversold according to its own replica. Together they sold 90 or more of 60 tickets.',
  },
  shared: {
    title: 'Shared dependency',
    caption: 'One database fails, and every health check with it.',
    link: '/health-checks/shared',
    speed: 2,
    until: 46_000,
    result: 'With the database down, under 20% of requests were served. With a panic threshold, over half were.',
  },
  forgetful: {
    title: 'Controller crash',
    caption: 'The controller loses track of which commands to retry.',
    link: '/push-or-pull/forgetful',
    speed: 2,
    until: 25_000,
    result: 'With push, a few of 100 agents stay out of sync. With pull or watch, all converge.',
  },
  'go-on': {
    title: 'Partitioned: keep the limit',
    caption: 'A cell loses contact with its parent and keeps its last limit.',
    ...cutOff('goOn'),
    result: '95% of the requests within budget were served, but over 1,000 requests exceeded the budget.',
  },
  safe: {
    title: 'Partitioned: safe default',
    caption: 'The same cell falls back to a quarter of the budget.',
    ...cutOff('safe'),
    chart: 'limits',
    result: 'About 92% of the requests within budget were served, and none exceeded it.',
  },
  stop: {
    title: 'Partitioned: fail closed',
    caption: 'The same cell rejects all requests.',
    ...cutOff('stop'),
    chart: 'limits',
    result: 'About 88% of the requests within budget were served, and none exceeded it.',
  },
  react: {
    title: 'Reactive scaling',
    caption: 'Each peak is half over when new instances are ready.',
    link: `${wave}&${cooldown(60_000)}&acts=`,
    ...toTheHour,
    result: 'In these 20 min, about 89% of requests completed within 500 ms, using 3.4 instance-hours.',
  },
  foresee: {
    title: 'Predictive scaling',
    caption: 'A forecast starts instances before the peak.',
    link: `${wave}&${forecast}&${cooldown(0)}&acts=`,
    ...toTheHour,
    result: 'In these 20 min, 100% of requests completed within 500 ms, using 2.9 instance-hours.',
  },
  surprise: {
    title: 'Unexpected surge',
    caption: 'At 50:00 the load triples, which the forecast does not predict.',
    link: `${wave}&${forecast}&${cooldown(0)}&${surge}`,
    ...toTheHour,
    result: 'In these 20 min, 52% of requests completed within 500 ms, using 3.8 instance-hours.',
  },
  both: {
    title: 'Predictive and reactive',
    caption: 'The same surge, with thresholds backing up the forecast.',
    link: `${wave}&${forecast}&beneath=true&${cooldown(60_000)}&${surge}`,
    ...toTheHour,
    result: 'In these 20 min, about 57% of requests completed within 500 ms, using 5.5 instance-hours.',
  },
  blind: {
    title: 'Manual scaling with stale metrics',
    caption: 'Your metrics are 6 s old. The actual values appear at 45 s.',
    link: '/oscillation/blind',
    speed: 1,
    until: 60_000,
    result: 'Every change took 6 s to appear. Did you request the same instances twice?',
  },
  lag: {
    title: 'Three minutes late',
    caption: 'One surge with fresh metrics, then one with stale metrics.',
    link: '/autoscaling/lag',
    speed: 100,
    until: 2_400_000,
    chart: 'load',
    result:
      'With fresh metrics the surge took 3 actions. With stale metrics it took over 25, and scaling has not settled.',
  },
  content: {
    title: 'Throttling hides demand',
    caption: 'Cells report their usage instead of their demand.',
    link: '/hierarchical-control/hidden-want',
    speed: 5,
    until: 60_000,
    result: 'Every cell stayed within its limit, yet about 17% of the requests within budget were rejected.',
  },
} satisfies Readonly<Record<string, ExampleRun>>

export type ExampleRunKey = keyof typeof exampleRuns

/** A reflection question and its example runs. Its full text is `NOTEBOOK_HEADINGS[number]`. */
export interface ReflectionQuestion {
  readonly number: number
  readonly tab: string
  readonly runs: readonly [ExampleRunKey, ...ExampleRunKey[]]
  /** Widely accepted lessons, each with the run that demonstrates it. */
  readonly takeaways: readonly (readonly [point: string, run: ExampleRunKey])[]
}

/** The four questions in order. */
export const reflectionQuestions: readonly [ReflectionQuestion, ...ReflectionQuestion[]] = [
  {
    number: 1,
    tab: 'Why is it harder?',
    runs: ['late', 'prompt', 'pause', 'fenced', 'tickets'],
    takeaways: [
      ["Each node's view of the system is stale, incomplete and different from the others'.", 'late'],
      ['A crashed node, a slow node and a network failure look the same from outside.', 'pause'],
      ['A message can be duplicated, delayed or lost, so it needs a term, a token or an id.', 'fenced'],
    ],
  },
  {
    number: 2,
    tab: 'Partial failures',
    runs: ['shared', 'forgetful', 'go-on', 'safe', 'stop'],
    takeaways: [
      [
        'Decide in advance what each component does when isolated: continue, fail closed or use a safe default.',
        'safe',
      ],
      ['Make every action idempotent, and reconcile with the desired state periodically.', 'forgetful'],
      ['When a health check fails everywhere at once, suspect the check before the replicas.', 'shared'],
    ],
  },
  {
    number: 3,
    tab: 'Reactive or proactive?',
    runs: ['react', 'foresee', 'surprise', 'both'],
    takeaways: [
      ['Forecast recurring load, and react to the rest.', 'foresee'],
      ['Reacting works as long as you can act faster than the load changes.', 'react'],
      ['For sudden, unpredictable surges, keep headroom or shed load early.', 'surprise'],
    ],
  },
  {
    number: 4,
    tab: 'Observability',
    runs: ['blind', 'lag', 'content'],
    takeaways: [
      ['A control loop is only as good as its metrics. Their delay, averaging and gaps affect its behavior.', 'blind'],
      ['Measure your service objective, not just what is easy to count.', 'content'],
      ['A controller should also report why it took no action.', 'lag'],
    ],
  },
]
