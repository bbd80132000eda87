import { describe, expect, test } from 'vitest'
import { crashNode, joinCluster } from '../../../src/engines/gossip/lifecycle.ts'
import { ALIVE, DEAD, encodeBelief } from '../../../src/engines/gossip/member.ts'
import { STREAM_ACK, STREAM_PING } from '../../../src/engines/gossip/message-pool.ts'
import { informedRatio, viewOf } from '../../../src/engines/gossip/swim.ts'
import { mergeUpdate } from '../../../src/engines/gossip/updates.ts'
import { healNetwork, partitionNetwork } from '../../../src/kits/network.ts'
import { flushOutbox, math, runCluster } from '../../../src/labs/gossip/theory/cluster.ts'
import { scheduleAction } from './inspection.ts'
import { group, named, views } from './swim-harness.ts'

const SINCE = 20_000
const clusterWithDeadMember = (config: Parameters<typeof group>[1] = {}) => {
  const watched = group(8, { ...config, config: { forgetAfter: SINCE, ...config.config } })
  scheduleAction(watched, 5000, ({ swim }) => crashNode(swim, 7))
  return watched
}

describe('a dead member', () => {
  test('is reaped by every node at the end of a probe round after the retention period', () => {
    const watched = clusterWithDeadMember()
    runCluster(watched, 60_000)
    const at = (state: string) =>
      [0, 1, 2, 3, 4, 5, 6].map((observer) => {
        const change = watched.changes.filter((one) => one.observer === observer && one.after.startsWith(state))
        expect(change).toHaveLength(1)
        return change[0]?.at as number
      })
    const died = at('dead')
    at('unknown').forEach((time, observer) => {
      expect(time - (died[observer] as number)).toBeGreaterThan(SINCE - 1000)
      expect(time - (died[observer] as number)).toBeLessThan(SINCE + 10_000)
    })
    expect(views(watched, 7)).toEqual(['unknown'])
    expect([watched.swim.members, watched.swim.updates.used]).toEqual([7, 0])
  })

  test('is retained when reaping is disabled', () => {
    const watched = clusterWithDeadMember({ config: { forgetAfter: 0 } })
    runCluster(watched, 300_000)
    expect(views(watched, 7)).toEqual(['dead 0'])
    expect(watched.swim.members).toBe(8)
  })

  test('is revived by a stale alive update only on nodes that reaped it', () => {
    const watched = clusterWithDeadMember()
    const { swim, config } = watched
    while (views(watched, 7).length < 2 || watched.now < SINCE) runCluster(watched, watched.now + 100)
    const knows = (node: number) => viewOf(swim, node, 7) >= 0
    const mindful = [0, 1, 2, 3, 4, 5, 6].filter(knows)
    const oblivious = [0, 1, 2, 3, 4, 5, 6].filter((node) => !knows(node))
    expect(oblivious.length * mindful.length).toBeGreaterThan(0)
    expect(informedRatio(swim, 7)).toBe(1)
    for (const node of [...oblivious, ...mindful]) {
      mergeUpdate(swim, config, node, 7, encodeBelief(DEAD, 0), 1, watched.now)
      mergeUpdate(swim, config, node, 7, encodeBelief(ALIVE, 0), 7, watched.now)
    }
    for (const node of oblivious) expect(named(viewOf(swim, node, 7))).toBe('alive 0')
    for (const node of mindful) expect(named(viewOf(swim, node, 7))).toBe('dead 0')
    expect(informedRatio(swim, 7)).toBeCloseTo(mindful.length / 7)
  })

  test('rejoins as a new member at its initial incarnation', () => {
    const watched = clusterWithDeadMember()
    scheduleAction(watched, 60_000, (world) => {
      joinCluster(world.swim, world.config, math, 7, 0, world.now, world.random)
      flushOutbox(world)
    })
    runCluster(watched, 90_000)
    expect(views(watched, 7)).toEqual(['alive 0'])
    expect(watched.swim.members).toBe(8)
  })

  test('is also reaped with random probe order', () => {
    const watched = clusterWithDeadMember({ config: { probeOrder: 'random' } })
    runCluster(watched, 60_000)
    expect(views(watched, 7)).toEqual(['unknown'])
  })
})

test('partitioned sides that reaped each other never reconnect', () => {
  const apart = (forgetAfter: number) => {
    const world = group(10, { config: { forgetAfter, reconnects: true, exchangeInterval: 5000 } })
    scheduleAction(world, 2000, ({ network }) => {
      network.side.fill(1, 0, 4)
      partitionNetwork(network)
    })
    scheduleAction(world, 150_000, ({ network }) => healNetwork(network))
    runCluster(world, 400_000)
    return views(world, 0)
  }
  expect(apart(SINCE)).toEqual(['alive 0', 'unknown'])
  expect(apart(0)).toEqual([expect.stringMatching(/^alive [1-9]/)])
})

test('TCP fallback prevents suspicions from packet loss and still detects a crash', () => {
  const suspicions = (streamProbe: boolean) => {
    const world = group(20, { config: { streamProbe }, links: { loss: 0.3 } })
    runCluster(world, 60_000)
    return { world, count: world.changes.filter(({ after }) => after.startsWith('suspect')).length }
  }
  const { world, count } = suspicions(true)
  expect(suspicions(false).count).toBeGreaterThan(100)
  expect(count).toBe(0)
  expect(world.swim.sent[STREAM_PING]).toBeGreaterThan(100)
  expect(world.swim.sent[STREAM_ACK]).toBe(world.swim.sent[STREAM_PING])
  crashNode(world.swim, 3)
  runCluster(world, 120_000)
  expect(views(world, 3)).toEqual(['dead 0'])
})
