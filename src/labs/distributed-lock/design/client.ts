import type { DesignTask } from '../../../contract/design/design-slot.ts'
import { type DesignSlotDeclaration, stateDiagram } from '../../../design/design-slot.ts'
import { createDesignCounterProbe } from '../../../design/driver.ts'
import type { LockWorld } from '../model/world.ts'
import type { LockParams } from '../params/index.ts'
import { clientDriver } from './client-driver.ts'

const client = (...lines: readonly string[]): string => stateDiagram('%% seat: client', '[*] --> Idle', ...lines)

const holding = (rule: string): string =>
  client(
    'Idle --> Holding : granted',
    'Holding --> Idle : released',
    'Holding --> Idle : refused',
    'Holding --> Idle : crashed',
    'Idle : write / stop',
    `Holding : ${rule}`,
  )

const CHECK_FIRST = holding('write / look first')

/** Two clients run for a minute, with a fault about every five seconds. */
const withRepeatedFault = (fault: string): Pick<DesignTask, 'fixed' | 'draw' | 'until' | 'goals' | 'chart'> => ({
  chart: 'conflicts',
  fixed: {
    clients: 2,
    workDistribution: 'constant',
    thinkTime: 200,
    latency: 1,
    writeDelay: 0,
    ttl: 1500,
    heartbeat: 500,
  },
  draw: (between) => Array.from({ length: 11 }, (_, index) => ({ at: 5000 * index + between(1, 5000), do: fault })),
  until: 60_000,
  goals: [
    { probe: 'ownConflicts', atMost: 0 },
    { probe: 'ownWrites', atLeast: 15 },
  ],
})

const tasks: readonly DesignTask[] = [
  {
    key: 'clock',
    title: 'Stop when the lock expires',
    text:
      'This diagram is client 1, which decides before each write whether to send it. The holder of the lock is ' +
      'repeatedly paused for 3.5 s, but the TTL is only 1.5 s.',
    background: 'A client can time its lease on its own clock. Press a state to give it a rule with a condition.',
    ...withRepeatedFault('pause'),
    hints: [
      'A client that resumes finishes its write, even though another client now holds the lock.',
      'Respond to “write” with “stop” when the variable “left” is close to zero.',
    ],
    solution: holding('write [left < 100 ms] / stop'),
    explanation:
      'The client’s clock keeps running during a pause, so it sees that its lease has ended. The margin covers ' +
      'the write’s travel time.',
  },
  {
    key: 'look',
    title: 'Check before you write',
    text: 'This diagram is client 1. The lock service repeatedly restarts and loses track of the holder.',
    background: 'A client can ask the service whether its token is still valid.',
    ...withRepeatedFault('restart'),
    hints: [
      'The lock can be lost while the client’s clock still shows time remaining.',
      'Respond to “write” with “look first”.',
    ],
    solution: CHECK_FIRST,
    explanation:
      'A restart ends the lease early, which no clock can show. Asking the service detects that, for one more ' +
      'round trip per write.',
  },
  {
    key: 'alone',
    title: 'Client checks are not enough',
    text:
      'Some writes are delayed by 3.5 s in the network. To be safe, client 1 writes only with that much of its lease ' +
      'left, but the TTL is 1.5 s. Redraw the client so that it makes progress, and keep its writes safe another way.',
    starter: holding('write [left < 3.5 s] / stop'),
    ...withRepeatedFault('delayWrite'),
    hints: [
      'No safety margin covers a delay that is longer than the TTL. Press Holding, and let it send its writes.',
      'Only the storage can reject a delayed write. Set “Fencing token check” to “Latest token from service”.',
    ],
    solution: CHECK_FIRST,
    solvedWith: { fencing: 'published' },
    explanation:
      'A write can be delayed after any check, so a client can be safe only by never writing. The storage ' +
      'checks the token when the write arrives, and needs no margin.',
  },
]

/** The design slot for a user-designed lock client. */
export const clientDesignSlot: DesignSlotDeclaration<LockWorld, LockParams> = {
  driver: clientDriver,
  about:
    'Your state machine controls client 1 and decides what to do before each write. The reference design and ' +
    'the other clients check with the service first. The lab handles acquisition and heartbeats. Your timeouts ' +
    'use simulation time and keep running during a pause. Do not remove the “%% seat” line.',
  replaces: 'client',
  needs: { service: 'single', guard: 'service' },
  hides: ['election'],
  unchecked: [],
  probes: {
    ownConflicts: createDesignCounterProbe('ownConflicts', 'Stale writes by client 1'),
    ownWrites: createDesignCounterProbe('ownWrites', 'Valid writes by client 1'),
  },
  causes: {
    overwrites: {
      above: ['ownConflicts'],
      text: ({ state, decision }) =>
        `${state} decides “${decision}”, and the storage accepts that write after the client has lost the lock.`,
    },
    abandons: {
      below: ['ownWrites'],
      text: ({ state }) => `${state} abandons the work although the client still holds the lock.`,
      needsExit: true,
    },
  },
  search: { acts: ['pause', 'crash', 'cut', 'heal', 'delayWrite', 'restart'], until: 12_000 },
  violation: 'The storage accepts a stale write from your client',
  empty: client(),
  reference: CHECK_FIRST,
  tasks,
}
