import type { DesignTask } from '../../../contract/design/design-slot.ts'
import { type DesignSlotDeclaration, stateDiagram } from '../../../design/design-slot.ts'
import { createDesignCounterProbe } from '../../../design/driver.ts'
import type { HealthContext, HealthWorld } from '../model/world.ts'
import type { HealthParams } from '../params/index.ts'
import { countTimedReadmission, designDriver } from './driver.ts'

const fixed = { liveReads: 'none', lbInterval: 2000, arrivalRate: 15 }
const hang: DesignTask['draw'] = (between) => [{ at: between(3000, 10_000), do: 'hang', with: { replica: 0 } }]
const noticed = { probe: 'detection', atMost: 15_000 }
const fair = { probe: 'falseRemovals', atMost: 0 }
const BACK = 'Unhealthy --> Healthy : pass [in a row >= lbRise]'

const outAt = (guard: string, ...more: readonly string[]): string =>
  stateDiagram(
    '[*] --> Healthy',
    `Healthy --> Unhealthy : fail${guard}`,
    `Healthy --> Unhealthy : timeout${guard}`,
    'Unhealthy : asked / out',
    ...more,
  )

const tasks: readonly DesignTask[] = [
  {
    key: 'out',
    title: 'Remove a hung pod',
    text: 'One of nine pods hangs and is not restarted. Each pod is probed every 2 s.',
    fixed,
    draw: hang,
    until: 40_000,
    goals: [noticed, fair],
    hints: [
      'A hung process returns no error. Its probes time out.',
      'On “timeout”, go to a state that responds to “asked” with “out”.',
    ],
    solution: outAt(''),
  },
  {
    key: 'forgive',
    title: 'Tolerate a lost probe',
    text: 'The network now drops 2% of probes.',
    fixed: { ...fixed, probeLoss: 0.02 },
    draw: hang,
    until: 40_000,
    goals: [noticed, fair],
    hints: ['One lost probe looks just like a dead pod.', 'Wait for several “in a row”.'],
    solution: outAt(' [in a row >= 3]'),
  },
  {
    key: 'back',
    title: 'Readmit a recovered pod',
    text: 'A pod crashes and takes 20 s to start again.',
    fixed: { ...fixed, startTime: 20_000 },
    draw: (between) => [{ at: between(3000, 10_000), do: 'kill', with: { replica: 0 } }],
    until: 70_000,
    goals: [
      { probe: 'needlessShare', atMost: 0.02 },
      { probe: 'available', atLeast: 9 },
    ],
    hints: ['A pod out of rotation is still probed.', 'Return on “pass”.'],
    solution: outAt(' [in a row >= 3]', BACK),
  },
  {
    key: 'last',
    title: 'Do not empty the rotation',
    text: 'A pod hangs. Later, the API goes down. Every pod checks it, but only 20% of requests need it.',
    background: 'A condition can count the pods that are still in rotation.',
    fixed,
    draw: (between) => [...hang(between), { at: between(20_000, 30_000), set: { api: 'down' } }],
    until: 70_000,
    goals: [noticed, { probe: 'needlessShare', atMost: 0.05 }],
    hints: [
      'When all pods fail their checks together, removing them causes a total outage.',
      '“serving” is the number of pods still in rotation.',
    ],
    solution: outAt(' [in a row >= 3 and serving > 1]', BACK),
    explanation:
      'When every pod fails its check, removing them all helps nobody. The last one stays in rotation and ' +
      'serves the requests that do not need the API.',
  },
]

/** Starter diagram that shows the lifecycle of a single check. */
const exercise = `stateDiagram-v2
    [*] --> Running

    Running --> Timeout: Exceeds limit
    Running --> Success: Check passes
    Running --> Failed: Check fails

    Success --> [*]
    Failed --> [*]
    Timeout --> [*]

    state Running {
        [*] --> Execute
        Execute --> Measure
        Measure --> Validate
    }

    note right of Timeout: Default 5s timeout<br/>Configurable per check`

/** Lets a user-designed state machine decide which replicas are in rotation. */
export const designSlot: DesignSlotDeclaration<HealthWorld, HealthParams> = {
  driver: designDriver,
  about:
    'Your state machine decides whether the load balancer routes to a pod. One instance runs per pod, ' +
    'and the diagram shows the one for auth-1. The orchestrator still handles restarts.',
  inPlay: { keeps: ['lbInterval'] },
  replaces: 'check',
  needs: { rotationBy: 'active' },
  actTargets: { kill: { replica: 0 }, hang: { replica: 0 } },
  replacedSettings: ['lbFall', 'lbRise'],
  hides: ['flow'],
  unchecked: [],
  probes: {
    timedReadmissions: createDesignCounterProbe('timedReadmissions', 'Broken pods readmitted by a timer'),
    stateSince: {
      label: 'Time at which the displayed pod entered its state',
      unit: 'ms',
      kind: 'level',
      covers: 'latest',
      read: ({ designSlot: running }) => running?.instances[0]?.since ?? 0,
    },
  },
  causes: {
    keepsSilent: {
      above: ['detection', 'needlessShare'],
      text: ({ state }) => `${state} keeps a faulty pod in rotation while its checks time out, so requests fail there.`,
      needsExit: true,
    },
    keepsFailing: {
      above: ['detection', 'needlessShare'],
      text: ({ state }) => `${state} keeps a faulty pod in rotation while its checks fail, so requests fail there.`,
      needsExit: true,
    },
    excludes: {
      above: ['falseRemovals', 'needlessShare'],
      // A replica that was already out when it hung has no detection time.
      below: ['available', 'detection'],
      text: ({ state }) => `${state} keeps a pod out of rotation although its checks pass.`,
      needsExit: true,
    },
    overreacts: {
      above: ['falseRemovals'],
      text: ({ arrow }) => `${arrow} takes a healthy pod out of rotation, only because a probe was lost.`,
    },
    distrusts: {
      above: ['falseRemovals'],
      text: ({ state }) => `${state} decides “out” for a healthy pod whose probe was lost.`,
    },
    empties: {
      above: ['needlessShare'],
      text: ({ state }) =>
        `${state} keeps every pod of a service out while a dependency is down, so even requests that do not ` +
        'need it are rejected.',
    },
  },
  moved: (world, ctx: HealthContext, host) => countTimedReadmission(world, ctx, host),
  search: { acts: ['kill', 'hang', 'dbDown', 'loseProbes', 'heal'], until: 40_000 },
  empty: stateDiagram('[*] --> Healthy'),
  reference: outAt(' [in a row >= lbFall]', BACK),
  exercise,
  tasks,
}
