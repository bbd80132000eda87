import { formatDuration, formatRoundedDuration, type Millis } from '../../../base/units.ts'
import type { TableDeclaration, TableRow, TableRun } from '../../../course/model/table-task.ts'
import { ALIVE, DEAD, SUSPECT, stateOf } from '../../../engines/gossip/member.ts'
import type { GossipWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

type Run = TableRun<typeof params, GossipWorld>

const CRASHED = 0
/** The first running node declares failures. */
const DECLARER = 1
const CRASH_TIME: Millis = 5000
const timers = { heartbeatInterval: 2000, suspectAfter: 7000, deadAfter: 4000 }
const peers = [
  { node: DECLARER, delay: 0 },
  { node: 2, delay: 1000 },
  { node: 3, delay: 3000 },
]

const entryOf = ({ heartbeats }: GossipWorld, node: number): number => node * heartbeats!.members + CRASHED

function explainSuspicion({ world }: Run, node: number): string {
  const sentAt = formatRoundedDuration(world.heartbeats!.received.last[entryOf(world, node)]!)
  return (
    `Node ${CRASHED} sent its last heartbeat at ${sentAt}. The suspect timeout counts from then, not from the crash ` +
    'or from the heartbeat’s arrival.'
  )
}

function peerRow({ node, delay }: (typeof peers)[number]): TableRow<typeof params, GossipWorld> {
  const arrival = delay === 0 ? 'arrives at once' : `takes ${formatDuration(delay)} to reach node ${node}`
  const entering = (state: number, column: string, explain: (run: Run) => string) => ({
    at: ({ world }: Run) => stateOf(world.heartbeats!.views[entryOf(world, node)]!) === state,
    read: (run: Run) => ({
      [column]: { value: Math.round(run.now / 100) / 10, explanation: explain(run), showAfter: 500 },
    }),
  })
  return {
    key: `node${node}`,
    label: `Node ${node}`,
    readings: [
      { at: 0, read: () => ({ delay: delay === 0 ? 'None' : formatDuration(delay) }) },
      entering(ALIVE, 'alive', () => `A member is unknown until its first heartbeat arrives. That one ${arrival}.`),
      entering(SUSPECT, 'suspect', (run) => explainSuspicion(run, node)),
      entering(DEAD, 'dead', () =>
        node === DECLARER
          ? `Node ${node} declares the failure itself. Its dead timeout starts when it begins to suspect node ${CRASHED}.`
          : `Node ${node} has no dead timeout. It waits for node ${DECLARER}’s announcement, which ${arrival}.`,
      ),
    ],
  }
}

const timeColumn = (key: string, label: string) => ({ kind: 'number', key, label, unit: 's', tolerance: 0.25 }) as const

/** When each of three peers marks a crashed node alive, suspect and dead. */
export const detectionTable: TableDeclaration<typeof params, GossipWorld> = {
  caption: `Node ${CRASHED} as each peer sees it, in seconds since the start`,
  facts: [
    `Node ${CRASHED} sends a heartbeat every ${formatDuration(timers.heartbeatInterval)}, starting at 0 s. It crashes ` +
      `at ${formatDuration(CRASH_TIME)}.`,
    `A peer suspects it ${formatDuration(timers.suspectAfter)} after the last heartbeat was sent.`,
    `Only node ${DECLARER} declares it dead, after suspecting it for ${formatDuration(timers.deadAfter)}, and then ` +
      'tells the others.',
  ],
  rowHeading: 'Peer',
  columns: [
    { kind: 'given', key: 'delay', label: 'Delay of incoming messages' },
    timeColumn('alive', 'Alive from'),
    timeColumn('suspect', 'Suspect from'),
    timeColumn('dead', 'Dead from'),
  ],
  scenario: {
    preset: 'timeline',
    set: { ...timers, nodes: peers.length + 1 },
    keepActs: false,
    acts: [
      ...peers.filter(({ delay }) => delay > 0).map((peer) => ({ at: 0, do: 'distance', with: peer })),
      { at: CRASH_TIME, do: 'crash', with: { node: CRASHED } },
    ],
  },
  until: 25_000,
  rows: peers.map(peerRow),
}
