import { describe, expect, test } from 'vitest'
import {
  allocateMessage,
  appendUpdate,
  createMessagePool,
  releaseCopy,
  setCopiesInFlight,
} from '../../../src/engines/gossip/message-pool.ts'
import { createOutbox, queueMessage, queueTimer, recordChange } from '../../../src/engines/gossip/outbox.ts'
import { closeRelay, createRelays, openRelay, recordRelayAck } from '../../../src/engines/gossip/relay.ts'
import { countMessagesInFlight } from './inspection.ts'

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
