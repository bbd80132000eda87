import type { Probe } from '../../../contract/chart.ts'
import { gauge } from '../../../contract/declare.ts'
import type { DesignTask } from '../../../contract/design/design-slot.ts'
import type { Params } from '../../../contract/param.ts'
import { type DesignSlotDeclaration, stateDiagram } from '../../../design/design-slot.ts'
import { createDesignCounterProbe } from '../../../design/driver.ts'
import { updateDesignSignal } from '../model/transitions.ts'
import type { PressureContext, PressureWorld } from '../model/world.ts'
import type { PressureParams } from '../params/index.ts'
import { currentSignal, designDriver } from './driver.ts'

const overload: Pick<DesignTask, 'fixed' | 'draw' | 'until'> = {
  fixed: { offered: 130 },
  draw: (between) => [
    { at: between(3000, 10_000), do: 'slow' },
    { at: between(25_000, 35_000), do: 'heal' },
  ],
  until: 40_000,
}

const lossless = [
  { probe: 'lost', atMost: 0 },
  { probe: 'served', atLeast: 2000 },
]
const calm = [...lossless, { probe: 'signals', atMost: 50 }]

const marks = (up: string, down: string, ...more: readonly string[]): string =>
  stateDiagram(
    '[*] --> Accepting',
    `Accepting --> Pressuring : [size ${up}]`,
    `Pressuring --> Accepting : [size ${down}]`,
    'Pressuring : item / yellow',
    ...more,
  )

const tasks: readonly DesignTask[] = [
  {
    key: 'lossless',
    title: 'Lose nothing',
    text:
      'Producers send faster than the consumer can process. ' +
      'The queue holds 100 items, and its signal arrives instantly.',
    ...overload,
    fixed: { ...overload.fixed, feedbackDelay: 0 },
    goals: lossless,
    hints: [
      'A full queue rejects new items. Producers pause unless the signal is green.',
      'Compare “size” with “capacity”.',
    ],
    solution: marks('>= capacity', '< capacity'),
    explanation:
      'The signal has no delay, so the producers stop as the queue fills, and resume as soon as it has room.',
  },
  {
    key: 'early',
    title: 'Warn early',
    text: 'The signal now takes 200 ms to reach the producers.',
    ...overload,
    goals: lossless,
    hints: [
      'Producers keep sending while the signal is in transit.',
      'Choose a “size” threshold that leaves headroom for 200 ms of arrivals, plus random variation.',
    ],
    solution: marks('> 55', '<= 55'),
  },
  {
    key: 'calm',
    title: 'Avoid flapping',
    text: 'Every signal change sends a message to every producer. Keep the number of changes low.',
    ...overload,
    goals: calm,
    hints: [
      'With a single threshold, every item can flip the signal.',
      'Add hysteresis: end backpressure at a much lower “size” than you start it.',
    ],
    solution: marks('> 55', '< 1'),
  },
  {
    key: 'busy',
    title: 'Keep the consumer busy',
    text: 'Demand always exceeds capacity, so the consumer should never be idle.',
    ...overload,
    // On the first eight seeds, a rare random peak can fail a correct design.
    seeds: Array.from({ length: 10 }, (_, index) => 8 + index),
    goals: [...calm, { probe: 'utilisation', atLeast: 0.98 }],
    hints: ['Green takes 200 ms to arrive too.', 'End backpressure while “size” still covers 200 ms of work.'],
    solution: marks('> 58', '< 25'),
    explanation:
      'The room above the high watermark absorbs what is sent before yellow arrives. The items below the low ' +
      'one feed the consumer until green arrives.',
  },
]

/** An informally written diagram that the design editor must accept verbatim. */
const exercise = `stateDiagram-v2
    [*] --> Accepting: Initial State

    Accepting --> Pressuring: Size > High Watermark (80%)
    Pressuring --> Rejecting: Size > Max (100%)

    Rejecting --> Pressuring: Size < Max
    Pressuring --> Accepting: Size < Low Watermark (60%)

    state Accepting {
        [*] --> Normal
        Normal --> Filling: Requests Coming
    end

    state Pressuring {
        [*] --> Signaling
        Signaling --> Slowing: Send Backpressure Signal
    end

    state Rejecting {
        [*] --> Full
        Full --> Dropping: Reject New Items
    end`

/** A queue depth that the design's driver has noted, or 0 until then. */
const depthProbe = (key: string, label: string): Probe<Params, PressureWorld> => ({
  ...createDesignCounterProbe(key, label),
  kind: 'level',
  covers: 'latest',
})

const lossUnder: Readonly<Record<string, string>> = {
  green: 'signals green while the queue is full, so producers keep sending and their items are lost',
  yellow: 'signals yellow, but items that are still arriving overflow the queue',
  red: 'signals red, so the items that are still arriving are rejected',
}

/** Lets the user replace the backpressure state machine with their own design. */
export const designSlot: DesignSlotDeclaration<PressureWorld, PressureParams> = {
  driver: designDriver,
  about:
    'Your state machine chooses the signal sent to producers. A full queue accepts no items, regardless of the signal.',
  inPlay: { keeps: ['capacity', 'high', 'low', 'feedbackDelay', 'serviceTime'], set: { offered: 60 } },
  replaces: 'machine',
  replacedSettings: ['high', 'low', 'hysteresis'],
  settingsBehind: { 'high mark': ['high'], 'low mark': ['low'] },
  hides: [],
  unchecked: ['marks'],
  probes: {
    signals: createDesignCounterProbe('signals', 'Signal changes'),
    heldBack: gauge('Backpressure signal on', '', (world) => Number(currentSignal(world) !== 'green')),
    signalDepth: depthProbe('signalDepth', 'Depth at which green last ended before a loss'),
    lossDepth: depthProbe('lossDepth', 'Depth at the first loss, if the signal was not green'),
    redDepth: depthProbe('redDepth', 'Depth at which red first began'),
    redEndDepth: depthProbe('redEndDepth', 'Depth at which red first ended'),
  },
  causes: {
    loses: { above: ['lost'], text: ({ state, decision }) => `${state} ${lossUnder[decision]}.` },
    starves: {
      below: ['served', 'utilisation'],
      text: ({ state, decision }) =>
        `${state} still signals ${decision} when the queue is empty, so the consumer runs out of work.`,
      needsExit: true,
    },
    resumesLate: {
      below: ['served', 'utilisation'],
      text: ({ arrow }) =>
        `${arrow} turns the signal green too late: the queue runs empty before the signal reaches the producers.`,
    },
    flaps: {
      above: ['signals'],
      text: ({ state, decision }) => `${state} switches the signal to ${decision} too often.`,
    },
  },
  moved: (world, ctx: PressureContext) => updateDesignSignal(world, ctx, world.newest),
  search: { acts: ['burst', 'slow', 'stop', 'heal'], until: 15_000 },
  empty: stateDiagram('[*] --> Accepting'),
  reference: marks(
    '> high mark',
    '< low mark',
    'Pressuring --> Rejecting : [size >= capacity]',
    'Rejecting --> Pressuring : [size < capacity]',
    'Rejecting : item / red',
  ),
  exercise,
  tasks,
}
