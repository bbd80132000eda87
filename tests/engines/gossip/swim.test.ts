import { describe, expect, test } from 'vitest'
import { crashNode, joinCluster, leaveCluster } from '../../../src/engines/gossip/lifecycle.ts'
import { DEAD, encodeBelief, SUSPECT } from '../../../src/engines/gossip/member.ts'
import { ACK, GOSSIP_MESSAGE, NACK, PING, PING_REQUEST, PUSH_PULL } from '../../../src/engines/gossip/message-pool.ts'
import { PROBE_TIMEOUT, PROBE_TIMER, PUSH_PULL_TIMER } from '../../../src/engines/gossip/outbox.ts'
import { handleTimer } from '../../../src/engines/gossip/protocol.ts'
import { informedRatio } from '../../../src/engines/gossip/swim.ts'
import { mergeUpdate } from '../../../src/engines/gossip/updates.ts'
import { blockDirection, healNetwork, partitionNetwork } from '../../../src/kits/network.ts'
import { flushOutbox, math, runCluster } from '../../../src/labs/gossip/theory/cluster.ts'
import { scheduleAction } from './inspection.ts'
import { group, views } from './swim-harness.ts'

const quiet = { exchangeInterval: 0 }

test('a healthy cluster has no state changes and sends one ping and ack per member per period', () => {
  const healthy = group(20, { config: quiet })
  runCluster(healthy, 60_000)
  const { sent, health } = healthy.swim
  expect(healthy.changes).toEqual([])
  expect([sent[PING_REQUEST], sent[NACK], sent[GOSSIP_MESSAGE], sent[PUSH_PULL]]).toEqual([0, 0, 0, 0])
  expect(sent[PING]).toBe(20 * 60)
  expect(Math.abs((sent[ACK] as number) - 20 * 60)).toBeLessThanOrEqual(20)
  expect([...health].every((score) => score === 0)).toBe(true)
})

describe('a member that crashes', () => {
  test('is suspected, then declared dead by every node', () => {
    const watched = group(30)
    scheduleAction(watched, 5000, ({ swim }) => crashNode(swim, 7))
    runCluster(watched, 60_000)
    expect(views(watched, 7)).toEqual(['dead 0'])
    const first = watched.changes.find(({ after }) => after === 'suspect 0')
    expect(first?.member).toBe(7)
    expect(first?.at).toBeGreaterThanOrEqual(6000)
    const firstDead = watched.changes.find(({ after }) => after === 'dead 0')
    expect((firstDead?.at ?? 0) - (first?.at ?? 0)).toBeGreaterThan(5907.9)
    expect(watched.changes.every(({ member }) => member === 7)).toBe(true)
    expect(watched.swim.updates.used).toBe(0)
  })

  test('is detected by each node within 2n periods with round-robin probes and no gossip', () => {
    const deaf = group(12, { config: { ...quiet, piggyback: 0, gossipInterval: 0, localHealth: false } })
    scheduleAction(deaf, 0, ({ swim }) => crashNode(swim, 3))
    runCluster(deaf, 24_000)
    const found = new Set(deaf.changes.filter(({ after }) => after === 'suspect 0').map(({ observer }) => observer))
    expect(found.size).toBe(11)
  })

  test('is dead at once when suspicion is off', () => {
    const hasty = group(10, { config: { suspicion: false } })
    scheduleAction(hasty, 5000, ({ swim }) => crashNode(swim, 2))
    runCluster(hasty, 20_000)
    expect(views(hasty, 2)).toEqual(['dead 0'])
    expect(hasty.changes.filter(({ after }) => after.startsWith('suspect'))).toEqual([])
  })

  test('refutes its earlier death after a restart', () => {
    const returning = group(10)
    scheduleAction(returning, 1000, ({ swim }) => crashNode(swim, 2))
    scheduleAction(returning, 30_000, (world) => {
      joinCluster(world.swim, world.config, math, 2, 5, world.now, world.random)
      flushOutbox(world)
    })
    runCluster(returning, 29_999)
    expect(views(returning, 2)).toEqual(['dead 0'])
    runCluster(returning, 45_000)
    expect(views(returning, 2)).toEqual(['alive 1'])
  })
})

describe('a partitioned member', () => {
  const cut = (until: number) => {
    const isolated = group(20, { config: { reconnects: true } })
    isolated.network.side[4] = 1
    scheduleAction(isolated, 2000, ({ network }) => partitionNetwork(network))
    scheduleAction(isolated, until, ({ network }) => healNetwork(network))
    return isolated
  }

  test('refutes the suspicion after a short partition', () => {
    const isolated = cut(6000)
    runCluster(isolated, 30_000)
    const ofIt = isolated.changes.filter(({ member, observer }) => member === 4 && observer !== 4)
    expect(ofIt.some(({ after }) => after.startsWith('suspect'))).toBe(true)
    expect(ofIt.some(({ after }) => after.startsWith('dead'))).toBe(false)
    expect(views(isolated, 4)).toHaveLength(1)
    expect(views(isolated, 4)[0]).toMatch(/^alive [1-9]/)
  })

  test('is declared dead in a long partition and recovers after a push/pull sync', () => {
    const isolated = cut(120_000)
    runCluster(isolated, 119_999)
    expect(views(isolated, 4)).toEqual(expect.arrayContaining([expect.stringMatching(/^dead/)]))
    runCluster(isolated, 400_000)
    for (let member = 0; member < 20; member += 1) {
      expect(views(isolated, member)).toEqual([expect.stringMatching(/^alive/)])
    }
  })

  test('is unreachable in a one-way partition and causes no lasting false positives', () => {
    const mute = group(20)
    mute.network.side[4] = 1
    scheduleAction(mute, 2000, ({ network }) => blockDirection(network, 1, 0))
    runCluster(mute, 60_000)
    expect(views(mute, 4)).toContain('dead 0')
    const others = mute.changes.filter(({ member, observer, after }) => {
      return member !== 4 && observer !== 4 && !after.startsWith('alive')
    })
    expect(others).toEqual([])
  })
})

test('a member that died during a partition does not become suspect when it heals', () => {
  const world = group(10, { config: { reconnects: true, exchangeInterval: 5000 } })
  world.network.side.fill(1, 0, 4)
  scheduleAction(world, 2000, ({ network }) => partitionNetwork(network))
  scheduleAction(world, 40_000, (at) => {
    mergeUpdate(at.swim, at.config, 9, 9, encodeBelief(SUSPECT, 0), 8, at.now)
    flushOutbox(at)
  })
  scheduleAction(world, 50_000, ({ swim }) => crashNode(swim, 9))
  scheduleAction(world, 120_000, ({ network }) => healNetwork(network))
  runCluster(world, 119_999)
  expect(views(world, 9).toSorted()).toEqual(['dead 0', 'dead 1'])
  expect(informedRatio(world.swim, 9)).toBe(1)
  runCluster(world, 300_000)
  expect(world.changes.filter(({ at, member }) => member === 9 && at > 120_000)).toEqual([])
  for (let member = 0; member < 9; member += 1) expect(views(world, member)).toEqual([expect.stringMatching(/^alive/)])
})

test('memberlist, kRandomNodes: indirect probers and push/pull partners must be alive', () => {
  const world = group(8, { config: { gossipInterval: 0, exchangeInterval: 1000, suspicionMultiplier: 1000 } })
  const { swim, config } = world
  for (const member of [1, 2, 3]) mergeUpdate(swim, config, 0, member, encodeBelief(SUSPECT, 0), 9, 0)
  for (const member of [4, 5]) mergeUpdate(swim, config, 0, member, encodeBelief(DEAD, 0), 9, 0)
  const asked = new Set<number>()
  for (let probe = 0; probe < 20; probe += 1) {
    for (const kind of [PROBE_TIMER, PROBE_TIMEOUT, PUSH_PULL_TIMER]) {
      handleTimer(swim, config, kind, 0, -1, 0, 0, world.random)
      for (const slot of swim.out.message.subarray(0, swim.out.messages)) {
        if (swim.messages.kind[slot] === PING_REQUEST || swim.messages.kind[slot] === PUSH_PULL) {
          asked.add(swim.messages.to[slot] as number)
        }
      }
    }
  }
  expect([...asked].toSorted()).toEqual([6, 7])
})

test('memberlist: TCP syncs and probes need both directions of a link', () => {
  for (const [from, to] of [
    [0, 1],
    [1, 0],
  ] as const) {
    const world = group(6, { config: { streamProbe: true, reconnects: true, exchangeInterval: 2000 } })
    world.network.side[4] = 1
    scheduleAction(world, 2000, ({ network }) => blockDirection(network, from, to))
    runCluster(world, 200_000)
    expect(views(world, 4).toSorted()).toEqual([expect.stringMatching(/^alive/), 'dead 0'])
  }
})

describe('joining and leaving', () => {
  test('a graceful leave is marked left and never suspected', () => {
    const parting = group(15)
    scheduleAction(parting, 3000, (world) => {
      leaveCluster(world.swim, world.config, math, 6, world.now, world.random)
      flushOutbox(world)
    })
    scheduleAction(parting, 6000, ({ swim }) => crashNode(swim, 6))
    runCluster(parting, 40_000)
    expect(views(parting, 6)).toEqual(['left 0'])
    expect(parting.changes.every(({ after }) => after === 'left 0')).toBe(true)
    expect(parting.swim.members).toBe(14)
  })

  test('a joining node is discovered and probed by all', () => {
    const growing = group(9, { nodes: 10 })
    runCluster(growing, 2000)
    expect(views(growing, 9)).toEqual(['unknown'])
    scheduleAction(growing, 2000, (world) => {
      joinCluster(world.swim, world.config, math, 9, 0, world.now, world.random)
      flushOutbox(world)
    })
    runCluster(growing, 2050)
    expect(informedRatio(growing.swim, 9)).toBeLessThan(1)
    runCluster(growing, 10_000)
    expect(views(growing, 9)).toEqual(['alive 0'])
    expect(informedRatio(growing.swim, 9)).toBe(1)
    scheduleAction(growing, 10_000, ({ swim }) => crashNode(swim, 9))
    runCluster(growing, 40_000)
    expect(views(growing, 9)).toEqual(['dead 0'])
  })
})

test('a member that rejoins gets a higher incarnation and is counted again', () => {
  const coming = group(8)
  scheduleAction(coming, 1000, (world) => {
    leaveCluster(world.swim, world.config, math, 3, world.now, world.random)
    flushOutbox(world)
  })
  scheduleAction(coming, 5000, ({ swim }) => crashNode(swim, 3))
  scheduleAction(coming, 20_000, (world) => {
    joinCluster(world.swim, world.config, math, 3, 1, world.now, world.random)
    flushOutbox(world)
  })
  runCluster(coming, 30_000)
  expect(views(coming, 3)).toEqual(['alive 1'])
  expect(coming.swim.members).toBe(8)
})
