import { describe, expect, test } from 'vitest'
import { createNetwork, type NetworkConfig, sendDatagram } from '../../src/kits/network.ts'
import {
  createMessageTraceLog,
  DELIVERED,
  DUPLICATE,
  LOST,
  messagesBetween,
  postponeArrival,
  SENT,
  setDeliveryStatus,
  setPayload,
  traceDelivery,
  traceMessage,
} from '../../src/kits/tracing.ts'
import {
  createMessageFaults,
  queueMessageFault,
  takeMessageFault,
} from '../../src/labs/distributed-lock/model/message-faults.ts'
import { deepCopy } from '../../src/sim/copy.ts'
import { Random, seededStreams } from '../../src/sim/random.ts'

const plain: NetworkConfig = {
  latencyDistribution: 'constant',
  latency: 10,
  latencyVariation: 1,
  jitter: 0,
  loss: 0,
  duplication: 0,
}

/** One message from 0 to 1 of kind 3 about 42, sent at 100. */
function sent(config: Partial<NetworkConfig>, late = 0) {
  const tracing = createMessageTraceLog(8)
  const random = new Random(seededStreams(4, ['network']), 0)
  const network = createNetwork(2)
  traceMessage(tracing, 0, 1, 3, 100)
  const copies = traceDelivery(tracing, network, sendDatagram(network, { ...plain, ...config }, 0, 1, random), late)
  setPayload(tracing, copies, 42, 0)
  return { tracing, copies, next: random.uniform(), messages: messagesBetween(tracing, 0, Infinity) }
}

describe('a message that is sent', () => {
  test('is recorded with its endpoints, payload and times', () => {
    expect(sent({}).messages).toEqual([
      { number: 0, from: 0, to: 1, kind: 3, about: 42, detail: 0, sentAt: 100, arrivesAt: 110, fate: SENT },
    ])
  })

  test('and lost records its intended arrival time', () => {
    const { copies, messages } = sent({ loss: 1 })
    expect(copies).toBe(0)
    expect(messages).toMatchObject([{ arrivesAt: 110, fate: LOST }])
  })

  test('twice is recorded twice', () => {
    const { copies, messages } = sent({ duplication: 1, jitter: 5 })
    expect(copies).toBe(2)
    expect(messages.map(({ fate }) => fate)).toEqual([SENT, DUPLICATE])
  })

  test('with an injected fault is delayed or dropped without changing the random draws', () => {
    const late = sent({ jitter: 5 }, 30)
    const onTime = sent({ jitter: 5 })
    expect(late.messages[0]?.arrivesAt).toBeCloseTo((onTime.messages[0]?.arrivesAt ?? 0) + 30, 9)
    const never = sent({ jitter: 5 }, Infinity)
    expect([never.copies, never.messages[0]?.fate]).toEqual([0, LOST])
    expect([late.next, never.next]).toEqual([onTime.next, onTime.next])
  })
})

test('retains only the newest messages and ignores updates to older ones', () => {
  const tracing = createMessageTraceLog(4)
  for (let i = 0; i < 6; i += 1) expect(traceMessage(tracing, i, 9, 0, i)).toBe(i)
  setDeliveryStatus(tracing, 1, LOST)
  setDeliveryStatus(tracing, 4, LOST)
  const kept = messagesBetween(tracing, 0, 100)
  expect(kept.map(({ number, fate }) => [number, fate])).toEqual([
    [2, DELIVERED],
    [3, DELIVERED],
    [4, LOST],
    [5, DELIVERED],
  ])
})

test('messagesBetween returns the messages in flight during the interval', () => {
  const tracing = createMessageTraceLog()
  for (const [from, at, until] of [
    [0, 0, 10],
    [1, 5, 15],
    [2, 20, 30],
    [3, 12, 40],
  ] as const)
    postponeArrival(tracing, traceMessage(tracing, from, 9, 0, at), until)
  expect(messagesBetween(tracing, 11, 15).map(({ from }) => from)).toEqual([1, 3])
  expect(messagesBetween(tracing, 15, 20).map(({ from }) => from)).toEqual([1, 2, 3])
  expect(messagesBetween(tracing, 0, 100, 2).map(({ from }) => from)).toEqual([2, 3])
})

test('a tracing is plain data', () => {
  const { tracing } = sent({ duplication: 1 })
  expect(deepCopy(tracing)).toEqual(tracing)
  expect(structuredClone(tracing)).toEqual(tracing)
})

test('an injected fault affects only the next message of its kind and sender', () => {
  const faults = createMessageFaults()
  queueMessageFault(faults, { kind: 2, from: 1, delay: Infinity })
  queueMessageFault(faults, { kind: 2, from: -1, delay: 30 })
  expect(takeMessageFault(faults, 1, 1)).toBe(0)
  expect(takeMessageFault(faults, 2, 0)).toBe(30)
  expect(takeMessageFault(faults, 2, 0)).toBe(0)
  expect(takeMessageFault(faults, 2, 1)).toBe(Infinity)
  expect(faults.planned).toEqual([])
})
