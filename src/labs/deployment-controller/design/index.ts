import type { DesignTask } from '../../../contract/design/design-slot.ts'
import { type DesignSlotDeclaration, stateDiagram } from '../../../design/design-slot.ts'
import type { ReleaseWorld } from '../model/world.ts'
import type { ReleaseParams } from '../params/index.ts'
import { designDriver } from './driver.ts'

/** Draws a release that is equally likely to match the old error rate or to exceed it by 30 percentage points. */
const releaseAt =
  (oldErrors: number): DesignTask['draw'] =>
  (between) => [
    {
      at: 1000 * between(5, 15),
      do: 'release',
      set: { oldErrors, newErrors: (oldErrors * 100 + 30 * between(0, 1)) / 100 },
    },
  ]

const isBad = { value: 'param.newErrors', above: 'param.oldErrors' }
const RATES = 'It fails {param.newErrors} of requests, and the stable version {param.oldErrors}.'

/** What all tasks ask for, and the four ways to miss it. */
const correctVerdict: Pick<DesignTask, 'goals' | 'goalTitles' | 'misses'> = {
  goals: [{ probe: 'right', atLeast: 1 }],
  goalTitles: { right: 'Within 5 min, roll back every bad release and promote every good one' },
  misses: [
    {
      when: [{ value: 'rolledBack', equals: 1 }],
      text: `Your design rolled back a good release. ${RATES}`,
      showAt: { probe: 'rolledBack', atLeast: 1 },
    },
    {
      when: [{ value: 'promoted', equals: 1 }],
      text: `Your design never decided “roll back”, so a bad release reached all users. ${RATES}`,
      showAt: { probe: 'promoted', atLeast: 1 },
    },
    {
      when: [isBad],
      text: `A bad release was still running after 5 min: your design had not decided “roll back”. ${RATES}`,
    },
    {
      text:
        'A good release had not been promoted after 5 min. ' +
        'Each step waits out its pause, unless your design decides “widen”.',
    },
  ],
}

const WORSE = 'window ends [requests seen >= 100 and new errors > old errors + 15%]'

const abortsAt = (rule: string, ...more: readonly string[]): string =>
  stateDiagram(
    '[*] --> Watching',
    `Watching --> Aborted : ${rule}`,
    'Aborted : window ends / roll back',
    'Aborted --> Watching : release',
    ...more,
  )

const tasks: readonly DesignTask[] = [
  {
    key: 'back',
    title: 'Roll back a bad release',
    text: 'About half of the releases fail 30% of their requests. Roll those back and promote the others.',
    background:
      'This diagram is the controller. It decides at the end of each **metrics window**, from that window’s ' +
      'responses.',
    fixed: { newErrors: 0.3 },
    draw: releaseAt(0),
    until: 300_000,
    ...correctVerdict,
    hints: [
      'A release that nobody stops reaches all users.',
      'When a “window ends”, look at “new errors” and decide “roll back”.',
    ],
    solution: abortsAt('window ends [new errors > 5%]'),
    explanation:
      'The threshold lies well above a good release’s errors and well below a bad one’s, so chance rarely ' +
      'carries a window across it.',
  },
  {
    key: 'compare',
    title: 'Compare with the stable version',
    text: 'A dependency fails up to 20% of requests in both versions. A bad release adds another 30 percentage points.',
    background: 'In the Mermaid source, a condition can have a margin, as in “new errors > old errors + 1%”.',
    fixed: {},
    draw: (between) => releaseAt(between(5, 20) / 100)(between),
    until: 300_000,
    ...correctVerdict,
    hints: [
      'A fixed threshold also rejects good releases when a dependency fails.',
      'Compare with “old errors”, once there are enough “requests seen”.',
    ],
    solution: abortsAt(WORSE),
    explanation:
      'A shared dependency raises both error rates alike, so only their difference says anything about the ' +
      'release. A minimum sample keeps chance from deciding.',
  },
  {
    key: 'widen',
    title: 'Promote early',
    text: 'The plan pauses for ten minutes at each step. Reach the correct verdict within five minutes.',
    background: 'The action “advance to the next step” ends a pause early.',
    fixed: { pause: 600_000 },
    draw: releaseAt(0.01),
    until: 300_000,
    ...correctVerdict,
    hints: ['A pause is there to gather evidence.', 'Decide “widen” once a window contains enough requests.'],
    solution: abortsAt(WORSE, 'Watching : window ends [requests seen >= 800 * share] / widen'),
    explanation:
      'A pause exists to gather evidence, so the controller advances as soon as a window has enough responses ' +
      'to expose a bad release.',
  },
]

/** Design slot that replaces the canary judge. */
export const designSlot: DesignSlotDeclaration<ReleaseWorld, ReleaseParams> = {
  driver: designDriver,
  about:
    'Your state machine judges the canary after each metrics window. The lab still sets the first step and ' +
    'manages the pods.',
  inPlay: { keeps: ['arrivalRate', 'replicas', 'capacity', 'interval', 'limit'] },
  replaces: 'machine',
  needs: { strategy: 'canary', router: true, analysis: true, checkCount: 0, pauseUnclear: false, noData: 'pass' },
  replacedSettings: ['judge', 'limit', 'latencyLimit', 'minSamples', 'failureLimit'],
  settingsBehind: { alarm: ['judge', 'limit', 'latencyLimit', 'minSamples'] },
  hides: ['judge'],
  unchecked: ['checks'],
  probes: {},
  search: { acts: ['release', 'kill'], until: 200_000 },
  empty: stateDiagram('[*] --> Watching'),
  reference: abortsAt('alarm [alarms > failureLimit]', 'Watching --> Watching : release'),
  tasks,
}
