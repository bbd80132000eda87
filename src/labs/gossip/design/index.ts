import { type DesignTask, designOf } from '../../../contract/design/design-slot.ts'
import { eraseTypes } from '../../../contract/lab.ts'
import { isCode, type ParamValues } from '../../../contract/param.ts'
import { type DesignSlotDeclaration, stateDiagram } from '../../../design/design-slot.ts'
import { createDesignCounterProbe } from '../../../design/driver.ts'
import { charts, codeMetrics, metrics } from '../charts.ts'
import { applyDesignDecision } from '../model/membership.ts'
import { type GossipWorld, MAX_JOINS } from '../model/world.ts'
import type { GossipParams } from '../params/index.ts'
import { designDriver, USER_DETECTOR_NODE } from './driver.ts'

const runsCode = (values: ParamValues): boolean => isCode(designOf(values))

const NODES = 8
/** Other nodes use a long suspicion timeout, so that a design cannot rely on them to detect failures. */
const fixed = { loss: 0, probeInterval: 1000, suspicionMultiplier: 10, localHealth: false }
/** The charts show membership lists, which also hold other nodes' reports, and so can contradict a verdict. */
const chart: DesignTask['chart'] = null
const crash = (at: number) => ({ at, do: 'crash', with: { node: 1 } })
const NO_FALSE_POSITIVES = { probe: 'buriedAlive', atMost: 0 }

/** Delays node 1's messages for 3 s, enough to make its probes fail. */
const stall = (at: number) => [
  { at, do: 'distance', with: { node: 1, delay: 1100 } },
  { at: at + 3000, do: 'distance', with: { node: 1, delay: 0 } },
]

const stallThenCrash: DesignTask['draw'] = (between) => [
  ...stall(between(2000, 20_000)),
  crash(between(30_000, 40_000)),
]

/** The group shrinks to three nodes or grows to 32. Node 1 stalls four times, and crashes. */
const smallOrLarge: DesignTask['draw'] = (between) => [
  ...(between(0, 1) === 0
    ? [3, 4, 5, 6, 7].map((node) => ({ at: 100, do: 'leave', with: { node } }))
    : Array.from({ length: MAX_JOINS }, () => ({ at: 100, do: 'join' }))),
  { at: 10_000, set: { gossipInterval: 0 } },
  ...[11_000, 19_000, 27_000, 35_000].flatMap((at) => stall(at + between(0, 3000))),
  crash(between(50_000, 55_000)),
]

const SUSPECTING = [
  '[*] --> Alive',
  'Alive --> Suspect : silent',
  'Alive --> Suspect : accused',
  'Suspect --> Dead : declared dead',
  'Suspect : asked / suspect',
  'Dead : asked / dead',
]

const waiting = (wait: string): string =>
  stateDiagram(
    ...SUSPECTING,
    `Suspect --> Dead : after ${wait}`,
    'Suspect --> Alive : alive anew',
    'Dead --> Alive : alive anew',
    'Alive --> Dead : declared dead',
  )

const tasks: readonly DesignTask[] = [
  {
    key: 'notice',
    title: 'Detect a crash',
    text:
      'Your diagram is node 0’s failure detector. It runs once for each member, and shows the state of node 1. Each ' +
      'node probes one peer per second, and node 1 crashes.',
    background:
      'A node whose probe gets no ack **suspects** the member and tells the others. It declares the member dead ' +
      'only after a timeout.',
    fixed,
    chart,
    draw: (between) => [crash(between(5000, 20_000))],
    until: 40_000,
    goals: [{ probe: 'unburied', atMost: 10_000 }, NO_FALSE_POSITIVES],
    hints: [
      'A crashed node does not respond to probes. Another node usually detects that before yours does.',
      'Leave Alive on “silent” and on “accused”, and respond to “asked” with “dead”.',
    ],
    solution: stateDiagram(
      '[*] --> Alive',
      'Alive --> Dead : silent',
      'Alive --> Dead : accused',
      'Dead : asked / dead',
    ),
    explanation:
      'Some node probes the crashed one within a few seconds, and its suspicion spreads quickly. Node 0’s own ' +
      'probe covers the case in which no other node is left.',
  },
  {
    key: 'suspect',
    title: 'Avoid false positives',
    text:
      'Node 1 is slow for 3 s and crashes later. ' +
      'React to the crash just as quickly, but never declare a running node dead.',
    background: 'A detector can report a member as **suspect**, which gives that member time to respond.',
    fixed,
    chart,
    draw: stallThenCrash,
    until: 60_000,
    goals: [{ probe: 'trustedDead', atMost: 10_000 }, { probe: 'doubtedAlive', atMost: 300_000 }, NO_FALSE_POSITIVES],
    hints: [
      'A single probe cannot distinguish a slow node from a crashed one.',
      'Decide “suspect” first, until it is “declared dead”.',
    ],
    solution: stateDiagram(...SUSPECTING),
    explanation:
      'Suspect reacts at once without being final. A slow node refutes the suspicion in time, so only a crashed ' +
      'one is declared dead.',
  },
  {
    key: 'return',
    title: 'Handle refutations',
    text:
      'Node 1 stalls and later crashes. Mark it alive when it refutes a suspicion. Otherwise declare it dead ' +
      'before the other nodes do.',
    background: 'A running node that hears that it is suspected **refutes** that by gossiping that it is alive.',
    fixed,
    chart,
    draw: stallThenCrash,
    until: 60_000,
    goals: [{ probe: 'doubtedAlive', atMost: 12_000 }, { probe: 'waited', atMost: 6000 }, NO_FALSE_POSITIVES],
    hints: [
      'A node that learns it is suspected raises its incarnation number and gossips that it is alive.',
      'Return to Alive on “alive anew”, and move to Dead “after” a few seconds.',
    ],
    solution: waiting('4 s'),
    explanation:
      'A refutation ends the suspicion. The timer is long enough for one to arrive, and shorter than that of ' +
      'the other nodes.',
  },
  {
    key: 'group',
    title: 'Scale the timeout with cluster size',
    text:
      'The cluster has 3 or 32 nodes, and updates are only piggybacked on probes. ' +
      'Refutation takes longer in the large cluster.',
    background: 'In the Mermaid source, a timer can be a formula of “members”, such as “after members * 1 s”.',
    fixed,
    chart,
    draw: smallOrLarge,
    until: 80_000,
    goals: [{ probe: 'waitedPerDoubling', atMost: 2600 }, NO_FALSE_POSITIVES],
    hints: [
      'The suspicion must reach the suspect, and its refutation must reach you. ' +
        'Both take longer each time the cluster doubles.',
      'Calculate the timeout from “members”.',
    ],
    solution: waiting('3 s + members * 250 ms'),
    explanation:
      'Gossip needs more rounds in a larger cluster, so the timeout grows with it. A fixed one is either slow ' +
      'for 3 nodes or unsafe for 32.',
  },
]

const SLOW_NEWS =
  'Node 0 probes one peer at a time, so its own probe can come late. Other nodes usually suspect the crash first, ' +
  'but declare it dead only after their suspicion timeout.'
const ANY_MEMBER = 'The picture marks that node, while the diagram always follows node 1.'

/** Runs a user-designed failure detector on one node of a SWIM cluster. */
export const designSlot: DesignSlotDeclaration<GossipWorld, GossipParams> = {
  driver: designDriver,
  about:
    'Your state machine is node 0’s failure detector. One instance runs per member, and the diagram shows the ' +
    'one for node 1. Your suspect and dead decisions are gossiped. The lab handles probes, incarnations and ' +
    'merging, and its views show the merged state.',
  replaces: 'members',
  needs: { nodes: NODES, watch: 'swim', suspicion: true, forgetAfter: 0, observer: USER_DETECTOR_NODE, rumors: false },
  actTargets: Object.fromEntries(['crash', 'restart', 'leave', 'slow', 'recover'].map((act) => [act, { node: 1 }])),
  hides: ['rumor'],
  // The chart of members has the same key as the diagram that a design replaces, but it still applies.
  changes: eraseTypes({
    charts,
    metrics: [
      ...codeMetrics.map((item) => ({ ...item, shownWhen: runsCode })),
      ...metrics.map((item) => ({
        ...item,
        shownWhen: (values: GossipParams) => !runsCode(values) && item.shownWhen?.(values) !== false,
      })),
    ],
  }),
  unchecked: [],
  probes: {
    buriedAlive: createDesignCounterProbe('buriedAlive', 'Running nodes declared dead'),
    doubtedAlive: createDesignCounterProbe('doubtedAlive', 'Time running but not marked alive', 'ms'),
    trustedDead: createDesignCounterProbe('trustedDead', 'Time crashed but marked alive', 'ms'),
    unburied: createDesignCounterProbe('unburied', 'Time crashed but not declared dead', 'ms'),
    waited: createDesignCounterProbe('waited', 'Time from suspect to dead', 'ms'),
    waitedPerDoubling: createDesignCounterProbe(
      'waitedPerDoubling',
      'Time from suspect to dead, per doubling of cluster size',
      'ms',
    ),
  },
  causes: {
    buriedAlive: {
      above: ['buriedAlive'],
      text: ({ arrow }) => `${arrow} declares a running node dead. ${ANY_MEMBER}`,
    },
    doubtedAlive: {
      above: ['doubtedAlive'],
      text: ({ state, decision }) => `${state} reports running nodes as ${decision} for too long.`,
      needsExit: true,
    },
    trustedDead: {
      above: ['trustedDead'],
      text: ({ state }) => `${state} still reports a crashed node as alive. ${SLOW_NEWS}`,
      needsExit: true,
    },
    unburied: {
      above: ['unburied'],
      text: ({ state, decision }) => `${state} reports a crashed node as ${decision} instead of dead. ${SLOW_NEWS}`,
      needsExit: true,
    },
    waited: {
      above: ['waited', 'waitedPerDoubling'],
      text: ({ state }) => `${state} takes too long to declare a crashed node dead once it is suspected.`,
      needsExit: true,
    },
  },
  moved: applyDesignDecision,
  search: { acts: ['crash', 'restart', 'join', 'leave', 'slow', 'partition', 'heal'], until: 30_000 },
  empty: stateDiagram('[*] --> Alive'),
  reference: waiting('suspicion timeout'),
  tasks,
}
