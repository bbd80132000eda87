import { expect, test } from 'vitest'
import {
  ALIVE,
  DEAD,
  encodeBelief,
  incarnationOf,
  LEFT,
  memberStates,
  SUSPECT,
  shouldAcceptUpdate,
  stateOf,
  UNKNOWN,
} from '../../../src/engines/gossip/member.ts'
import {
  getHeartbeatEdges,
  getSwimEdges,
  type MemberEdge,
  memberMachine,
} from '../../../src/engines/gossip/member-machine.ts'

const states = [ALIVE, SUSPECT, DEAD, LEFT]
const later = states
  .flatMap((before) =>
    states.flatMap((after) =>
      [2, 3].map((incarnation) => [encodeBelief(before, 2), encodeBelief(after, incarnation)] as const),
    ),
  )
  .filter(([before, after]) => shouldAcceptUpdate(before, after) || (after === before && stateOf(after) === SUSPECT))
  .concat(states.map((after) => [UNKNOWN, encodeBelief(after, 0)] as const))
  .concat([DEAD, LEFT].map((before) => [encodeBelief(before, 3), UNKNOWN] as const))

test('an encoded belief round-trips and sorts by incarnation, then state', () => {
  const ordered = [1, 2].flatMap((incarnation) => states.map((state) => encodeBelief(state, incarnation)))
  expect(ordered).toEqual([...ordered].sort((a, b) => a - b))
  for (const state of states) {
    expect(stateOf(encodeBelief(state, 70_000))).toBe(state)
    expect(incarnationOf(encodeBelief(state, 70_000))).toBe(70_000)
  }
})

test.each(later)('the edges from belief %d to %d connect their states', (before, after) => {
  for (const own of [true, false]) expect(arrival(before, getSwimEdges(before, after, own))).toBe(nameOf(after))
})

/** State changes caused by heartbeats, timeouts and announcements. */
const [alive, suspect, dead, left] = states as [number, number, number, number]
const heartbeatTransitions = [
  ...[UNKNOWN, suspect, dead, left].map((before) => [before, alive, true] as const),
  [alive, dead, true] as const,
  [suspect, dead, true] as const,
  ...[UNKNOWN, alive, suspect].flatMap((before) => [dead, left].map((after) => [before, after, false] as const)),
]

test.each(heartbeatTransitions)(
  'the heartbeat edges from belief %d to %d connect their states',
  (before, after, own) => {
    for (const phi of [true, false])
      expect(arrival(before, getHeartbeatEdges(before, after, own, phi))).toBe(nameOf(after))
  },
)

test('every edge is reachable by some state change', () => {
  const ways = [true, false]
  const taken = new Set([
    ...later.flatMap(([before, after]) => ways.flatMap((own) => getSwimEdges(before, after, own))),
    ...heartbeatTransitions.flatMap(([before, after, own]) =>
      ways.flatMap((phi) => getHeartbeatEdges(before, after, own, phi)),
    ),
  ])
  expect([...taken].sort()).toEqual([...memberMachine.partNames].sort())
})

test.each<[number, number, boolean, string]>([
  [ALIVE, SUSPECT, false, 'quiets'],
  [ALIVE, DEAD, false, 'quiets expires'],
  [ALIVE, DEAD, true, 'convicts'],
  [SUSPECT, DEAD, true, 'expires'],
])('an observer’s own timer from state %i to %i, with phi %s, takes the edges %s', (before, after, phi, edges) => {
  expect(getHeartbeatEdges(before, after, true, phi).join(' ')).toBe(edges)
})

test.each([
  [ALIVE, 'drops'],
  [SUSPECT, 'confirms'],
])('a death from state %i is “%s” if the observer declares it, and “condemns” if it is told', (before, edge) => {
  expect([true, false].flatMap((own) => getSwimEdges(before, DEAD, own))).toEqual([edge, 'condemns'])
})

test.each(memberMachine.partKeys)(
  'the edge %s records the member, the observer and every value of its texts',
  (key) => {
    const { numbers = [], rule = '', message = '', reason = '' } = memberMachine.partText(key)
    const used = [...`${rule} ${message} ${reason}`.matchAll(/\{(\w+)\}/g)].map(([, name]) => name)
    expect(numbers.slice(0, 2)).toEqual(['member', 'observer'])
    // The threshold is a parameter of the lab.
    expect([...numbers.map((each) => each.split(':')[0]), 'phiThreshold']).toEqual(expect.arrayContaining(used))
  },
)

test.each([
  ['fine', 'refutes beats rejoins joins'],
  ['suspect', 'suspects accuses quiets'],
  ['failed', 'confirms condemns drops expires convicts'],
  ['idle', 'leaves forgets'],
])('the tone %s marks the edges %s', (tone, edges) => {
  expect(
    memberMachine.partNames
      .filter((_, at) => memberMachine.partText(memberMachine.partKeys[at]!).tone === tone)
      .join(' '),
  ).toBe(edges)
})

/** Follows a sequence of edges and returns the final state. */
const arrival = (from: number, edges: readonly MemberEdge[]): string =>
  edges.reduce<string>((state, edge) => memberMachine.next(state as never, edge), nameOf(from))

const nameOf = (belief: number) => (belief === UNKNOWN ? 'unknown' : (memberStates[stateOf(belief)] ?? 'alive'))
