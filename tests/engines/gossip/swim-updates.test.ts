import { describe, expect, test } from 'vitest'
import { deliverMessage } from '../../../src/engines/gossip/delivery.ts'
import { crashNode } from '../../../src/engines/gossip/lifecycle.ts'
import {
  ALIVE,
  DEAD,
  encodeBelief,
  type MemberState,
  memberStates,
  SUSPECT,
} from '../../../src/engines/gossip/member.ts'
import {
  ACK,
  GOSSIP_MESSAGE,
  NACK,
  PING,
  PING_REQUEST,
  PUSH_PULL,
  STREAM_ACK,
  STREAM_PING,
  setCopiesInFlight,
} from '../../../src/engines/gossip/message-pool.ts'
import { clearOutbox, PROBE_TIMEOUT, PROBE_TIMER, SUSPICION_TIMER } from '../../../src/engines/gossip/outbox.ts'
import { handleTimer, sendMessage } from '../../../src/engines/gossip/protocol.ts'
import { type Swim, viewOf } from '../../../src/engines/gossip/swim.ts'
import { type SwimConfig, swimProfiles } from '../../../src/engines/gossip/swim-config.ts'
import { adjustHealthScore, mergeUpdate } from '../../../src/engines/gossip/updates.ts'
import { runCluster } from '../../../src/labs/gossip/theory/cluster.ts'
import { countMessagesInFlight, scheduleAction } from './inspection.ts'
import { group, named } from './swim-harness.ts'

const config: SwimConfig = { ...swimProfiles.lan, gossipInterval: 0, exchangeInterval: 0 }
const still = (members: number, change: Partial<SwimConfig> = {}) =>
  group(members, { config: { ...config, ...change } }).swim

/** Delivers suspicions of consecutive members, starting at member 1, to `node`. */
const suspectMany = (swim: Swim, node: number, members: readonly number[]) => {
  for (const member of members) mergeUpdate(swim, config, node, member, encodeBelief(SUSPECT, 0), 9, 0)
}

/** Returns the members whose updates are piggybacked on a message, in order. */
function carried(swim: Swim, from: number, to: number, settings = config, kind = GOSSIP_MESSAGE): readonly number[] {
  clearOutbox(swim.out)
  sendMessage(swim, settings, kind, from, to, 0, 0, 0)
  const slot = swim.out.message[0] as number
  const { stride, count, member } = swim.messages
  const found = [...member.subarray(slot * stride, slot * stride + (count[slot] as number))]
  setCopiesInFlight(swim.messages, slot, 0)
  return found
}

describe('piggybacking', () => {
  test('prefers the least-transmitted and newest updates, up to capacity', () => {
    const swim = still(20, { piggyback: 2 })
    const settings = { ...config, piggyback: 2 }
    suspectMany(swim, 0, [1, 2, 3])
    expect(carried(swim, 0, 15, settings)).toEqual([3, 2])
    expect(carried(swim, 0, 15, settings)).toEqual([1, 3])
    suspectMany(swim, 0, [4])
    expect(carried(swim, 0, 15, settings)).toEqual([4, 2])
    expect(carried(swim, 0, 15, settings)).toEqual([4, 1])
  })

  test('stops at the retransmit limit, which a newer update resets', () => {
    const swim = still(9)
    suspectMany(swim, 0, [1])
    expect([1, 2, 3, 4, 5].map(() => carried(swim, 0, 5).length)).toEqual([1, 1, 1, 1, 0])
    mergeUpdate(swim, config, 0, 1, encodeBelief(DEAD, 0), 9, 0)
    expect([1, 2, 3, 4, 5].map(() => carried(swim, 0, 5).length)).toEqual([1, 1, 1, 1, 0])
    expect(swim.updates.used).toBe(1)
  })

  test('memberlist, probeNode: a ping to a suspect carries only the prober’s suspicion', () => {
    const swim = still(9)
    suspectMany(swim, 0, [1, 2, 3])
    expect(carried(swim, 0, 1, config, PING)).toEqual([1])
    expect(swim.messages.accuser[0]).toBe(0)
    expect(carried(swim, 0, 1, { ...config, buddy: false }, PING)).toEqual([3, 2, 1])
    expect(carried(swim, 0, 4, config, PING)).toEqual([3, 2, 1])
  })

  test('memberlist, sendAndReceiveState: TCP messages carry no piggybacked updates', () => {
    const swim = still(9)
    suspectMany(swim, 0, [1])
    for (const kind of [PUSH_PULL, STREAM_PING, STREAM_ACK]) expect(carried(swim, 0, 5, config, kind)).toEqual([])
    for (const kind of [PING, ACK, NACK, GOSSIP_MESSAGE]) expect(carried(swim, 0, 5, config, kind)).toEqual([1])
  })

  test('delivers updates to a running node and frees the message', () => {
    const swim = still(9)
    suspectMany(swim, 0, [1, 2])
    clearOutbox(swim.out)
    sendMessage(swim, config, GOSSIP_MESSAGE, 0, 5, 0, 0, 0)
    const slot = swim.out.message[0] as number
    setCopiesInFlight(swim.messages, slot, 2)
    deliverMessage(swim, config, slot, 10)
    expect([1, 2, 3].map((member) => named(viewOf(swim, 5, member)))).toEqual(['suspect 0', 'suspect 0', 'alive 0'])
    expect(swim.out.changes).toBe(2)
    deliverMessage(swim, config, slot, 11)
    expect([swim.out.changes, countMessagesInFlight(swim.messages)]).toEqual([0, 0])
  })
})

/** Encodes text such as "dead 3" as a belief. */
const belief = (text: string) => {
  const [state = '', incarnation] = text.split(' ')
  return encodeBelief(memberStates.indexOf(state as MemberState), Number(incarnation))
}

describe('memberlist, state.go: update precedence', () => {
  test.each([
    ['aliveNode: an equal incarnation is old', 'alive 3', 'alive 3', 'alive 3'],
    ['aliveNode: a higher one is news', 'alive 3', 'alive 4', 'alive 4'],
    ['aliveNode: an equal one refutes no suspicion', 'suspect 3', 'alive 3', 'suspect 3'],
    ['aliveNode: a higher one does', 'suspect 3', 'alive 4', 'alive 4'],
    ['aliveNode: a higher one ends a death', 'dead 3', 'alive 4', 'alive 4'],
    ['aliveNode: an equal one does not', 'dead 3', 'alive 3', 'dead 3'],
    ['aliveNode: who left comes back by a higher one', 'left 3', 'alive 4', 'alive 4'],
    ['suspectNode: an equal incarnation counts', 'alive 3', 'suspect 3', 'suspect 3'],
    ['suspectNode: an old one does not', 'alive 3', 'suspect 2', 'alive 3'],
    ['suspectNode: a suspicion stays the one that it is', 'suspect 3', 'suspect 4', 'suspect 3'],
    ['suspectNode: non-alive nodes are ignored', 'dead 3', 'suspect 4', 'dead 3'],
    ['suspectNode: and so are those that left', 'left 3', 'suspect 4', 'left 3'],
    ['deadNode: an equal incarnation counts', 'alive 3', 'dead 3', 'dead 3'],
    ['deadNode: an old one does not', 'suspect 3', 'dead 2', 'suspect 3'],
    ['deadNode: ends a suspicion', 'suspect 3', 'dead 4', 'dead 4'],
    ['deadNode: who is dead already is ignored', 'dead 3', 'dead 4', 'dead 3'],
    ['deadNode: a farewell of a dead one too', 'dead 3', 'left 4', 'dead 3'],
    ['deadNode: a farewell is no failure', 'alive 3', 'left 3', 'left 3'],
    ['deadNode: and stays one', 'left 3', 'dead 4', 'left 3'],
  ])('%s: %s, %s: %s', (_, start, heard, result) => {
    const swim = still(6)
    mergeUpdate(swim, config, 0, 1, belief(start), 4, 0)
    clearOutbox(swim.out)
    mergeUpdate(swim, config, 0, 1, belief(heard), 4, 0)
    expect(named(viewOf(swim, 0, 1))).toBe(result)
    expect(swim.out.changes).toBe(start === result ? 0 : 1)
  })
})

test('memberlist, refute: a member raises its incarnation above the claim and worsens its health score', () => {
  const swim = still(6)
  for (const [claim, answer, health] of [
    ['suspect 0', 1, 1],
    ['suspect 0', 1, 1],
    ['dead 5', 6, 2],
    ['alive 9', 10, 3],
    ['alive 10', 10, 3],
  ] as const) {
    mergeUpdate(swim, config, 1, 1, belief(claim), 4, 0)
    expect([swim.incarnation[1], swim.health[1]]).toEqual([answer, health])
  }
})

describe('a suspicion', () => {
  /** Returns the suspicion deadlines set by accusations one second apart. */
  const timers = (swim: Swim, accusers: readonly number[]) =>
    accusers.map((accuser, i) => {
      clearOutbox(swim.out)
      mergeUpdate(swim, config, 0, 1, encodeBelief(SUSPECT, 0), accuser, i * 1000)
      return swim.out.timers === 1 && swim.out.kind[0] === SUSPICION_TIMER
        ? Math.round(swim.out.due[0] as number)
        : undefined
    })

  test('expires sooner with each independent confirmation, up to two', () => {
    const due = timers(still(10), [5, 5, 6, 5, 7, 8])
    expect(due).toEqual([24_000, undefined, 11_381, undefined, 4000, undefined])
  })

  test('uses the minimum timeout in a cluster too small for confirmations', () => {
    expect(timers(still(3), [2, 0])).toEqual([4000, undefined])
  })

  test('is rebroadcast with the new accuser when confirmed', () => {
    const swim = still(9)
    mergeUpdate(swim, config, 0, 1, encodeBelief(SUSPECT, 0), 5, 0)
    for (let i = 0; i < 5; i += 1) carried(swim, 0, 3)
    mergeUpdate(swim, config, 0, 1, encodeBelief(SUSPECT, 0), 6, 0)
    expect(carried(swim, 0, 3)).toEqual([1])
    expect(swim.messages.accuser[0]).toBe(6)
  })
})

describe('Lifeguard local health', () => {
  test('awareness_test.go: stays between 0 and 7 whatever is added', () => {
    const swim = still(3)
    for (const [by, score] of [
      [0, 0],
      [-1, 0],
      [-10, 0],
      [1, 1],
      [-1, 0],
      [10, 7],
      [-1, 6],
      [-1, 5],
    ] as const) {
      adjustHealthScore(swim, config, 0, by)
      expect(swim.health[0]).toBe(score)
    }
  })

  test.each([0, 1, 3, 7])('ScaleTimeout: a score of %i adds that many periods to a probe', (score) => {
    const swim = still(2)
    const random = group(2).random
    crashNode(swim, 1)
    adjustHealthScore(swim, config, 0, score)
    let periods = -1
    for (; viewOf(swim, 0, 1) === encodeBelief(ALIVE, 0); periods += 1) {
      handleTimer(swim, config, PROBE_TIMER, 0, -1, 0, periods * 1000, random)
    }
    expect(periods).toBe(score + 1)
  })

  test.each([
    ['nobody could be asked: one worse', 2, 0, 1],
    ['all helpers say that they failed too: no worse', 5, 3, 0],
    ['one helper says nothing: one worse', 5, 2, 1],
    ['no helper says anything: as many worse', 5, 0, 3],
  ])('probeNode: %s', (_, members, nacks, health) => {
    const { swim, random } = group(members, { config })
    handleTimer(swim, config, PROBE_TIMER, 0, -1, 0, 0, random)
    handleTimer(swim, config, PROBE_TIMEOUT, 0, -1, 0, 500, random)
    swim.nacks[0] = nacks
    handleTimer(swim, config, PROBE_TIMER, 0, -1, 0, 1000, random)
    expect(swim.health[0]).toBe(health)
  })

  test('worsens with missing nacks and refutations, and improves with acks', () => {
    const cut = group(10, { config: { ...config, probeOrder: 'random' } })
    const { swim, network } = cut
    network.side[0] = 1
    network.blocked[network.sides] = 1
    runCluster(cut, 3000)
    expect(swim.health[0]).toBeGreaterThanOrEqual(3)
    runCluster(cut, 30_000)
    expect(swim.health[0]).toBe(7)
    const probes = swim.probe[0] as number
    runCluster(cut, 62_000)
    expect((swim.probe[0] as number) - probes).toBeLessThanOrEqual(5)
    network.blocked.fill(0)
    runCluster(cut, 200_000)
    expect(swim.health[0]).toBe(0)
  })

  test('is unchanged when all nacks arrive', () => {
    const dead = group(10, { config })
    scheduleAction(dead, 100, ({ swim }) => crashNode(swim, 4))
    runCluster(dead, 60_000)
    expect(dead.swim.sent[NACK]).toBe(dead.swim.sent[PING_REQUEST])
    expect([...dead.swim.health].every((score) => score === 0)).toBe(true)
  })

  test('stays 0 and sends no nacks when disabled', () => {
    const cut = group(10, { config: { ...config, localHealth: false } })
    cut.network.side[0] = 1
    cut.network.blocked[1] = 1
    runCluster(cut, 30_000)
    expect(cut.swim.sent[PING_REQUEST]).toBeGreaterThan(0)
    expect([cut.swim.sent[NACK], cut.swim.health[0]]).toEqual([0, 0])
  })
})
