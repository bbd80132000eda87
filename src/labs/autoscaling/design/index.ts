import type { DesignTask } from '../../../contract/design/design-slot.ts'
import { type DesignSlotDeclaration, stateDiagram } from '../../../design/design-slot.ts'
import { createDesignCounterProbe } from '../../../design/driver.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { ScalingParams } from '../params/index.ts'
import { causes } from './causes.ts'
import { designDriver } from './driver.ts'

const MINUTE = 60_000
const steady = { loadShape: 'steady', rate: 300, minInstances: 1, maxInstances: 20 }

const busyHour: Pick<DesignTask, 'draw' | 'until'> = {
  draw: (between) => {
    const at = between(MINUTE, 5 * MINUTE)
    return [
      { at, set: { rate: 10 * between(65, 75) } },
      { at: at + between(5 * MINUTE, 7 * MINUTE), set: { rate: 120 } },
    ]
  },
  until: 15 * MINUTE,
}

/** Without a budget, scaling straight to the maximum would pass. */
const budget = (atMost: number) => ({ probe: 'instanceHours', atMost })
/** Rules out a pre-sized fixed fleet, which costs less than a simple autoscaler and would meet any budget. */
const notInAdvance = { probe: 'addedEarly', atMost: 0 }

const START = '[*] --> Stable'
const ADDS = 'Stable : evaluation [CPU > 80%] / add'
const cooling = (cpu: string, add = 'add'): readonly string[] => [
  `Stable --> Scaling : evaluation [${cpu} > 80%] / ${add}`,
  `Stable --> Scaling : evaluation [${cpu} < 30%] / remove`,
  'Scaling --> Cooldown : ready',
  'Cooldown --> Stable : after 20 s',
]

const tasks: readonly DesignTask[] = [
  {
    key: 'add',
    title: 'Scale up under load',
    text: 'For about six minutes, the load exceeds the capacity of two instances. Add instances to serve it.',
    fixed: steady,
    ...busyHour,
    goals: [{ probe: 'servedShare', atLeast: 0.95 }, notInAdvance, budget(3)],
    hints: [
      'Requests queue up and fail once the instances are saturated.',
      'On each “evaluation”, check “CPU” and respond with “add”.',
    ],
    solution: stateDiagram(START, ADDS),
  },
  {
    key: 'remove',
    title: 'Scale back down',
    text: 'Handle the same peak, then remove the idle instances to save cost.',
    fixed: steady,
    ...busyHour,
    goals: [{ probe: 'servedShare', atLeast: 0.95 }, { probe: 'desired', atMost: 2 }, notInAdvance, budget(1.5)],
    hints: [
      'After the peak, one instance is enough.',
      'Respond with “remove” at a CPU threshold well below your scale-up threshold.',
    ],
    solution: stateDiagram(START, ADDS, 'Stable : evaluation [CPU < 30%] / remove'),
  },
  {
    key: 'cooldown',
    title: 'Prevent flapping',
    text: 'Instances now take 90 s to start. Avoid launching more than you need and then removing them.',
    fixed: { ...steady, startUp: 90_000 },
    ...busyHour,
    goals: [
      { probe: 'servedShare', atLeast: 0.88 },
      { probe: 'desired', atMost: 2 },
      { probe: 'actions', atMost: 10 },
      notInAdvance,
      budget(1.2),
    ],
    hints: ['CPU stays high until the new instances have started.', 'Wait for “ready”, and then for fresh metrics.'],
    solution: stateDiagram(START, ...cooling('CPU')),
  },
  {
    key: 'noise',
    title: 'Ignore noise',
    text: 'The metric has 30% noise. The actual load rises only once, after 5 to 21 minutes.',
    background:
      'A **moving average** is a variable that each update moves a fifth of the way to the latest reading. ' +
      'Variables start at zero. Press a state to add rules that set and update one.',
    fixed: { ...steady, rate: 270, metricNoise: 0.3 },
    draw: (between) => [{ at: between(5 * MINUTE, 21 * MINUTE), set: { rate: 600 } }],
    until: 30 * MINUTE,
    goals: [{ probe: 'servedShare', atLeast: 0.95 }, { probe: 'flaps', atMost: 0 }, notInAdvance, budget(2.5)],
    hints: [
      'A single reading past a threshold may be noise.',
      'Keep a moving average in a variable, act on that, and reset it after each action.',
    ],
    solution: stateDiagram(
      START,
      'Stable : entry / mean = 55%',
      'Stable : evaluation / mean = 0.8 * mean + 0.2 * CPU',
      ...cooling('mean'),
    ),
    explanation:
      'One noisy reading moves the average only a little. Setting it between the thresholds on entry discards ' +
      'readings from before the last action, and keeps it from starting at zero.',
  },
  {
    key: 'spike',
    goalTitles: { desired: 'Instances at the end: at most 19' },
    title: 'Survive the spike',
    text: 'After about 20 minutes, the load jumps by a factor of 8 to 10. Each instance serves 250 requests per second.',
    background:
      'An average lags behind a sudden change. In the Mermaid source, an amount can be a formula of “requests” ' +
      'and “instances”.',
    fixed: steady,
    draw: (between) => [{ at: between(19 * MINUTE, 20 * MINUTE), set: { rate: 100 * between(24, 30) } }],
    until: 30 * MINUTE,
    goals: [{ probe: 'servedShare', atLeast: 0.9 }, { probe: 'desired', atMost: 19 }, budget(4.2)],
    hints: [
      'CPU saturates at 100%, so it does not show how much capacity is missing.',
      'Calculate the required capacity from “requests”, and pass a number to “add”.',
    ],
    solution: stateDiagram(START, ...cooling('CPU', 'add requests / 180 - instances')),
    explanation:
      'CPU stops at 100%, but the request rate shows how many instances are missing, so one action adds them ' +
      'all. It uses the latest reading, because an average lags.',
  },
]

/** An anti-flapping diagram with natural-language labels, offered as a template. */
const exercise = `stateDiagram-v2
    [*] --> Stable

    Stable --> ScalingUp: Threshold exceeded
    ScalingUp --> Cooldown: Action taken

    Stable --> ScalingDown: Under-utilized
    ScalingDown --> Cooldown: Action taken

    Cooldown --> Stable: Timer expires

    state Cooldown {
        [*] --> Waiting
        Waiting --> [*]: 3 min

        note right of Waiting: Ignore metrics<br/>Prevent oscillation
    }`

/** Lets the user replace the autoscaler with their own state machine. */
export const designSlot: DesignSlotDeclaration<ScalingWorld, ScalingParams> = {
  driver: designDriver,
  about:
    'Your state machine makes each scaling decision, within the configured minimum and maximum. It is compared ' +
    'with the built-in threshold policy.',
  replaces: 'machine',
  needs: { policy: 'thresholds' },
  replacedSettings: [
    'upper',
    'lower',
    'addStep',
    'removeStep',
    'cooldownUp',
    'cooldownDown',
    'cooldownFrom',
    'inCooldown',
  ],
  hides: ['decision', 'hpa', 'matrix'],
  unchecked: ['cooldown', 'hpa'],
  probes: { addedEarly: createDesignCounterProbe('addedEarly', 'Instances added before the load rose') },
  causes,
  search: { acts: ['surge', 'kill', 'blind', 'heal'], until: 10 * MINUTE },
  empty: stateDiagram(START),
  // The engine's cooldown includes its last instant.
  reference: stateDiagram(
    START,
    'Stable --> Added : evaluation [CPU > upper and instances < maxInstances] / add addStep',
    'Stable --> Removed : evaluation [CPU < lower and instances > minInstances] / remove removeStep',
    'Added --> Stable : after cooldownUp + 1 ms',
    'Removed --> Stable : after cooldownDown + 1 ms',
  ),
  exercise,
  tasks,
}
