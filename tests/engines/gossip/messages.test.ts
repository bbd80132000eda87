import { describe, expect, test } from 'vitest'
import { deliverMessage } from '../../../src/engines/gossip/delivery.ts'
import { crashNode, joinCluster, leaveCluster, startNode } from '../../../src/engines/gossip/lifecycle.ts'
import { DEAD, encodeBelief, type MemberState, memberStates, SUSPECT } from '../../../src/engines/gossip/member.ts'
import {
  allocateMessage,
  appendUpdate,
  createMessagePool,
  PUSH_PULL,
  releaseCopy,
  setCopiesInFlight,
} from '../../../src/engines/gossip/message-pool.ts'
import {
  clearOutbox,
  createOutbox,
  queueMessage,
  queueTimer,
  recordChange,
} from '../../../src/engines/gossip/outbox.ts'
import {
  handleTimer,
  markSuspectOrDead,
  sendMessage,
  unresponsiveProbeTarget,
} from '../../../src/engines/gossip/protocol.ts'
import { reapDeadMembers } from '../../../src/engines/gossip/reaping.ts'
import { closeRelay, createRelays, openRelay, recordRelayAck } from '../../../src/engines/gossip/relay.ts'
import { createSwim, informedRatio, viewOf } from '../../../src/engines/gossip/swim.ts'
import { type SwimConfig, swimProfiles } from '../../../src/engines/gossip/swim-config.ts'
import { nextTarget, selectedMembers, selectReconnectTargets } from '../../../src/engines/gossip/target.ts'
import { mergeUpdate } from '../../../src/engines/gossip/updates.ts'
import type { Rng } from '../../../src/engines/rng.ts'
import { exp, log } from '../../../src/sim/exact.ts'
import { countMessagesInFlight } from './inspection.ts'
import { named } from './swim-harness.ts'

const math = { exp, log }
const MESSAGES = ['ping', 'ack', 'ping-req', 'nack', 'gossip', 'sync', 'tcp-ping', 'tcp-ack']
const TIMERS = ['probe', 'timeout', 'suspicion', 'gossip', 'sync', 'relay']

/** Its draws from a range count upwards, so that members are chosen in turn. */
function createCountingRng(uniform = 0.25): Rng {
  let draws = 0
  return { uniform: () => uniform, bernoulli: (chance) => uniform < chance, below: (limit) => draws++ % limit }
}

/** A cluster whose messages and timers wait for the test. Each operation returns its effects as text. */
function createDriver(members: number, changes: Partial<SwimConfig> = {}, nodes = members) {
  const config: SwimConfig = { ...swimProfiles.lan, gossipInterval: 0, probeOrder: 'random', ...changes }
  const swim = createSwim(nodes, members, config, math, createCountingRng())
  const pending = new Map<string, (now: number) => void>()
  const { out } = swim

  function listEffects(operation: (rng: Rng) => void): string {
    clearOutbox(out)
    operation(createCountingRng())
    const effects: string[] = []
    for (let i = 0; i < out.changes; i += 1)
      effects.push(`${out.observer[i]} sees ${out.member[i]} ${named(out.after[i]!)}`)
    for (const slot of out.message.slice(0, out.messages)) {
      const name = `${MESSAGES[swim.messages.kind[slot]!]} ${swim.messages.from[slot]}>${swim.messages.to[slot]}`
      pending.set(name, (now) => deliverMessage(swim, config, slot, now))
      effects.push(name)
    }
    for (let i = 0; i < out.timers; i += 1) {
      const timer = [out.kind[i]!, out.node[i]!, out.about[i]!, out.generation[i]!] as const
      const name = `${TIMERS[timer[0]]} ${timer[1]}`
      pending.set(name, (now) => handleTimer(swim, config, ...timer, now, createCountingRng()))
      effects.push(`${name} at ${out.due[i]}`)
    }
    return effects.join(', ')
  }

  const merge = (node: number, member: number, state: string, incarnation: number, now: number) =>
    mergeUpdate(
      swim,
      config,
      node,
      member,
      encodeBelief(memberStates.indexOf(state as MemberState), incarnation),
      node,
      now,
    )
  const commands: Record<string, (node: number, now: number, rng: Rng, ...words: string[]) => void> = {
    start: (node, now, rng) => startNode(swim, config, node, now, rng),
    crash: (node) => crashNode(swim, node),
    join: (node, now, rng, contact) => joinCluster(swim, config, math, node, Number(contact ?? node), now, rng),
    leave: (node, now, rng) => leaveCluster(swim, config, math, node, now, rng),
    reap: (node, now) => reapDeadMembers(swim, config, node, now),
    learn: (node, now, _, member, state, incarnation) => merge(node, Number(member), state!, Number(incarnation), now),
    dial: (node, _, __, partner) => sendMessage(swim, config, PUSH_PULL, node, Number(partner), 0, 0, 0),
  }

  /** Delivers the message or fires the timer of this name, or runs a command such as `learn 0 2 dead 1`. */
  function run(event: string, now: number): string {
    const [command = '', node, ...words] = event.split(' ')
    return listEffects((rng) =>
      command in commands ? commands[command]!(Number(node), now, rng, ...words) : pending.get(event)!(now),
    )
  }

  /** Each row is a time, an event and its effects. */
  function expectEffects(rows: readonly (readonly [number, string, string])[]): void {
    expect(rows.map(([now, event]) => [now, event, run(event, now)])).toEqual(rows)
  }
  return { config, swim, run, expectEffects }
}

describe('a probe of member 1 by node 0', () => {
  function createProber(changes: Partial<SwimConfig> = {}) {
    const driver = createDriver(3, changes)
    driver.run('start 0', 750)
    return { ...driver, effects: driver.run('probe 0', 1000) }
  }

  test.each([
    [{}, 'timeout 0 at 1500', 'ping-req 0>2, tcp-ping 0>1'],
    [{ streamProbe: false }, 'timeout 0 at 1500', 'ping-req 0>2'],
    [{ indirectProbes: 0, probeTimeout: 5000 }, 'timeout 0 at 2000', 'tcp-ping 0>1'],
  ])('with %j has its %s, and then sends %s', (changes, timeout, messages) => {
    const { effects, run } = createProber(changes)
    expect([effects, run('timeout 0', 1500)]).toEqual([`ping 0>1, probe 0 at 2000, ${timeout}`, messages])
  })

  test('has no timeout if there is nothing else to try', () => {
    expect(createProber({ indirectProbes: 0, streamProbe: false }).effects).toBe('ping 0>1, probe 0 at 2000')
  })

  test.each([
    [
      'directly',
      [
        [1010, 'ping 0>1', 'ack 1>0'],
        [1020, 'ack 1>0', ''],
        [1500, 'timeout 0', ''],
      ],
    ],
    [
      'over TCP',
      [
        [1500, 'timeout 0', 'ping-req 0>2, tcp-ping 0>1'],
        [1510, 'tcp-ping 0>1', 'tcp-ack 1>0'],
        [1520, 'tcp-ack 1>0', ''],
      ],
    ],
    [
      'through a helper',
      [
        [1500, 'timeout 0', 'ping-req 0>2, tcp-ping 0>1'],
        [1510, 'ping-req 0>2', 'ping 2>1, relay 2 at 2010'],
        [1520, 'ping 2>1', 'ack 1>2'],
        [1530, 'ack 1>2', 'ack 2>0'],
        [1540, 'ack 2>0', ''],
        [2010, 'relay 2', ''],
      ],
    ],
  ] as const)('succeeds %s', (_, rows) => {
    const { swim, expectEffects } = createProber()
    expect(unresponsiveProbeTarget(swim, 0)).toBe(1)
    expectEffects(rows)
    expect(unresponsiveProbeTarget(swim, 0)).toBe(-1)
    expectEffects([[2000, 'probe 0', 'ping 0>1, probe 0 at 3000, timeout 0 at 2500']])
  })

  test.each([
    ['a nack arrives', ['relay 2', 'nack 2>0'], 'nack 2>0', 0],
    ['the helper crashes', ['crash 2', 'relay 2'], '', 1],
  ])('that fails worsens Lifeguard’s health score only without a nack: %s', (_, events, effects, score) => {
    const { swim, run } = createProber({ probeTimeout: 100 })
    expect(
      ['timeout 0', 'ping-req 0>2', ...events]
        .map((event) => run(event, 1300))
        .slice(2)
        .join(''),
    ).toBe(effects)
    expect(run('probe 0', 2000)).toBe(
      '0 sees 1 suspect 0, ping 0>1, probe 0 at 3000, suspicion 0 at 6000, timeout 0 at 2100',
    )
    expect([swim.health[0], unresponsiveProbeTarget(swim, 0)]).toEqual(score ? [1, -1] : [0, 1])
  })

  test('ignores the ack and the nack of an earlier probe', () => {
    const { swim, run } = createProber({ probeTimeout: 100 })
    for (const event of ['ping 0>1', 'timeout 0', 'ping-req 0>2', 'relay 2']) run(event, 1300)
    for (const event of ['probe 0', 'ack 1>0', 'nack 2>0']) run(event, 2000)
    expect([swim.acked[0], swim.nacks[0]]).toEqual([0, 0])
  })

  test.each([
    ['suspect 0', 1],
    ['dead 0', -1],
    ['alive 1', -1],
  ])('after the news that it is %s would blame %i', (news, blamed) => {
    const { swim, run } = createProber()
    run(`learn 0 1 ${news}`, 1100)
    expect(unresponsiveProbeTarget(swim, 0)).toBe(blamed)
  })

  test('ends with the node, even if that restarts', () => {
    createProber().expectEffects([
      [1100, 'crash 0', ''],
      [1500, 'timeout 0', ''],
      [1600, 'join 0', 'probe 0 at 1850, sync 0 at 9100'],
      [1700, 'timeout 0', ''],
    ])
  })
})

test.each(['random', 'roundRobin'] as const)(
  'a node that probes in %s order probes a suspect, but no dead member',
  (probeOrder) => {
    const { config, swim, run, expectEffects } = createDriver(2, { probeOrder })
    run('learn 0 1 suspect 3', 0)
    expect([nextTarget(swim, config, 0, createCountingRng()), swim.targetIncarnation[0]]).toEqual([1, 3])
    markSuspectOrDead(swim, config, 0, 1, DEAD, 0)
    expect(named(viewOf(swim, 0, 1))).toBe('dead 3')
    expectEffects([
      [0, 'start 0', 'probe 0 at 250, sync 0 at 7500'],
      [250, 'probe 0', 'probe 0 at 1250'],
      [1250, 'probe 0', 'probe 0 at 2250'],
      [7500, 'sync 0', 'sync 0 at 37500'],
    ])
    expect([unresponsiveProbeTarget(swim, 0), swim.health[0]]).toEqual([-1, 0])
  },
)

test('a node gossips until its updates have reached the retransmit limit', () => {
  const { swim, expectEffects } = createDriver(4, { gossipInterval: 200, exchangeInterval: 0 })
  expectEffects([
    [0, 'start 0', 'probe 0 at 250'],
    [100, 'learn 0 3 alive 1', '0 sees 3 alive 1, gossip 0 at 300'],
    [150, 'learn 0 2 alive 1', '0 sees 2 alive 1'],
    [300, 'gossip 0', 'gossip 0>1, gossip 0>2, gossip 0>3, gossip 0 at 500'],
    [310, 'gossip 0>1', '1 sees 2 alive 1, 1 sees 3 alive 1, gossip 1 at 510'],
    [500, 'gossip 0', 'gossip 0>1, gossip 0 at 700'],
    [700, 'gossip 0', ''],
    [800, 'learn 0 2 alive 2', '0 sees 2 alive 2, gossip 0 at 1000'],
  ])
  expect([swim.sent[MESSAGES.indexOf('gossip')], swim.piggybacked]).toEqual([4, 8])
})

test('a node joins and leaves only once, and the cluster’s size follows', () => {
  const { swim, expectEffects } = createDriver(4, { exchangeInterval: 0, gossipFanout: 1 }, 5)
  expectEffects([
    [0, 'learn 0 3 dead 0', '0 sees 3 dead 0'],
    [100, 'join 4 0', '4 sees 4 alive 0, sync 4>0, probe 4 at 350'],
    [110, 'join 4 0', ''],
    [120, 'sync 4>0', '0 sees 4 alive 0, 4 sees 3 dead 0'],
  ])
  expect([swim.members, swim.running]).toEqual([5, 5])
  expectEffects([
    [200, 'leave 1', '1 sees 1 left 0, gossip 1>0, gossip 1>2, gossip 1>3'],
    [210, 'leave 1', ''],
    [220, 'learn 1 1 dead 5', ''],
    [230, 'crash 1', ''],
    [240, 'crash 1', ''],
    [250, 'gossip 1>0', '0 sees 1 left 0'],
  ])
  expect([swim.members, swim.running]).toEqual([4, 4])
})

test.each([
  ['a reaped member that the partner knows', ['learn 0 2 dead 0', 'reap 0'], '0 sees 2 alive 0'],
  ['a claim about the partner', ['learn 0 1 dead 0'], '1 sees 1 alive 1'],
  ['nothing if its sender has crashed', ['learn 0 2 alive 1', 'crash 0'], ''],
])('a sync of node 0 with node 1 settles %s', (_, events, effects) => {
  const { run } = createDriver(3)
  run('dial 0 1', 0)
  for (const [index, event] of events.entries()) run(event, 40_000 * index)
  expect(run('sync 0>1', 90_000).split(', ')[0]).toBe(effects)
})

describe('what three nodes know about member 3, which has crashed', () => {
  const ALL_DEAD = '0 dead 0, 1 dead 0, 2 dead 0'

  // An event is a node and what it learns or does. Dead and left states count as one, and so does reaping after a death.
  test.each([
    ['0 dead 0', 'dead 0, alive 0, alive 0', 1 / 3],
    ['0 suspect 0, 1 dead 0', 'suspect 0, dead 0, alive 0', 1 / 3],
    ['0 dead 0, 1 dead 1', 'dead 0, dead 1, alive 0', 2 / 3],
    ['0 dead 1, 1 dead 0', 'dead 1, dead 0, alive 0', 2 / 3],
    ['0 dead 0, 1 left 0', 'dead 0, left 0, alive 0', 2 / 3],
    ['0 dead 0, 1 alive 1, 2 dead 1', 'dead 0, alive 1, dead 1', 2 / 3],
    ['0 suspect 0, 0 reap', 'suspect 0, alive 0, alive 0', 1 / 3],
    ['0 dead 0, 0 reap', 'unknown, alive 0, alive 0', 2 / 3],
    ['0 dead 0, 0 reap, 0 dead 1', 'unknown, alive 0, alive 0', 2 / 3],
    ['0 dead 0, 1 dead 0, 0 reap', 'unknown, dead 0, alive 0', 2 / 3],
    ['0 dead 0, 1 dead 1, 0 reap', 'unknown, dead 1, alive 0', 2 / 3],
    ['0 dead 0, 1 dead 1, 1 reap', 'dead 0, unknown, alive 0', 2 / 3],
    ['0 dead 0, 1 alive 1, 0 reap', 'unknown, alive 1, alive 0', 1 / 3],
    ['0 dead 0, 1 dead 0, 0 reap, 1 reap', 'unknown, unknown, alive 0', 1 / 3],
    [`${ALL_DEAD}, 0 reap, 0 alive 0`, 'alive 0, dead 0, dead 0', 2 / 3],
    [`${ALL_DEAD}, 0 reap, 0 crash`, 'dead 0, dead 0', 1],
    [`${ALL_DEAD}, 0 reap, 1 crash, 1 join`, 'unknown, unknown, dead 0', 1],
    [`${ALL_DEAD}, 0 reap, 1 reap, 2 reap`, 'unknown, unknown, unknown', 1],
    ['0 dead 0, 0 crash', 'alive 0, alive 0', 1],
    ['0 dead 0, 1 dead 0, 0 crash', 'dead 0, alive 0', 1 / 2],
    ['0 suspect 0, 1 dead 0, 0 crash', 'dead 0, alive 0', 1 / 2],
    ['0 dead 0, 1 dead 1, 0 crash, 0 join', 'alive 0, dead 1, alive 0', 1 / 3],
  ])('after %s', (events, views, informed) => {
    const { swim, run } = createDriver(4)
    run('crash 3', 0)
    for (const [index, event] of events.split(', ').entries()) {
      const [node, verb, incarnation] = event.split(' ')
      run(incarnation ? `learn ${node} 3 ${verb} ${incarnation}` : `${verb} ${node}`, 40_000 * index)
    }
    const running = [0, 1, 2].filter((node) => swim.up[node])
    expect(running.map((node) => named(viewOf(swim, node, 3))).join(', ')).toBe(views)
    expect([informedRatio(swim, 3), swim.members]).toEqual([informed, /alive|dead/.test(views) ? 4 : 3])
  })
})

test.each([
  [[4], 0.25, 1, [4]],
  [[4], 0.26, 1, []],
  [[2, 4], 0.6, 1, [2]],
  [[2, 4], 0.6, 3, [2, 4]],
  [[], 0, 1, []],
])('Serf: with %j dead of 5 and a draw of %d, %i intervals reconnect to %j', (dead, draw, intervals, targets) => {
  const { config, swim } = createDriver(5)
  markSuspectOrDead(swim, config, 0, 1, SUSPECT, 0)
  for (const member of dead) markSuspectOrDead(swim, config, 0, member, DEAD, 0)
  const count = selectReconnectTargets(swim, 0, intervals, createCountingRng(draw))
  expect([...selectedMembers.slice(0, count)]).toEqual(targets)
})

test.each([
  [false, 'sync 0>1, sync 0 at 37500'],
  [true, 'sync 0>1, sync 0>2, sync 0 at 37500'],
])('with reconnects %s, a sync sends %s', (reconnects, effects) => {
  const { run } = createDriver(3, { reconnects })
  for (const event of ['start 0', 'learn 0 2 dead 0']) run(event, 0)
  expect(run('sync 0', 7500)).toBe(effects)
})

test('a node with 128 updates drops those about other members, but still refutes', () => {
  const { swim, run, expectEffects } = createDriver(131)
  for (let member = 1; member <= 128; member += 1) run(`learn 0 ${member} alive 1`, 0)
  expectEffects([
    [0, 'learn 0 129 alive 1', ''],
    [0, 'learn 0 128 dead 1', '0 sees 128 dead 1'],
    [0, 'learn 0 0 dead 0', '0 sees 0 alive 1'],
    [40_000, 'reap 0', '0 sees 128 unknown'],
  ])
  expect(swim.droppedUpdates).toBe(1)
})

describe('the pools', () => {
  const hundred = Array.from({ length: 100 }, (_, index) => index)

  test('keep every message while they grow, until its last copy arrives', () => {
    const pool = createMessagePool(2)
    const slots = hundred.map((index) => allocateMessage(pool, 0, index, 0, 0, 0, 0))
    for (const slot of slots) for (const member of [0, slot]) appendUpdate(pool, slot, member, member, member)
    expect([slots, slots.map((slot) => pool.from[slot])]).toEqual([hundred, hundred])
    for (const column of [pool.member, pool.belief, pool.accuser]) expect(column[199]).toBe(99)
    setCopiesInFlight(pool, 0, 2)
    releaseCopy(pool, 0)
    expect(countMessagesInFlight(pool)).toBe(100)
    releaseCopy(pool, 0)
    expect(countMessagesInFlight(pool)).toBe(99)
  })

  test('accept a relayed ack only for the same helper, origin and probe', () => {
    const relays = createRelays()
    expect(hundred.map(() => openRelay(relays, 1, 2, 3))).toEqual(hundred)
    const acks = [
      [1, 2, 3],
      [9, 2, 3],
      [1, 9, 3],
      [1, 2, 9],
    ] as const
    for (const [slot, ack] of acks.entries()) recordRelayAck(relays, slot, ...ack)
    expect(acks.map((_, slot) => closeRelay(relays, slot))).toEqual([false, true, true, true])
    expect(openRelay(relays, 1, 2, 3)).toBe(3)
  })

  test.each([
    [64, 'messages', (out) => queueMessage(out, 0)],
    [512, 'timers', (out) => queueTimer(out, 0, 0, 0, 0, 0)],
    [512, 'changes', (out) => recordChange(out, 0, 0, 0, 0, 0)],
  ] as [number, string, (out: ReturnType<typeof createOutbox>) => void][])(
    'hold %i %s of one operation',
    (limit, what, add) => {
      const out = createOutbox()
      for (let count = 0; count < limit; count += 1) add(out)
      expect(() => add(out)).toThrow(`more than ${limit} ${what}`)
    },
  )
})
