import { type Returns, returns } from '../../../contract/code-slot.ts'
import type { CodeBinding } from '../../../design/code/binding.ts'
import { indexOfItem } from '../../../engines/backpressure/timed-queue.ts'
import type { PressureWorld } from '../model/world.ts'
import type { PressureParams } from '../params/index.ts'

const signals = { accepting: 'green', pressuring: 'yellow', rejecting: 'red' } as const

const queueState = returns.oneOf('accepting', 'pressuring', 'rejecting')

const queuedItem = ({ queue }: PressureWorld): Returns<number> => ({
  description: 'an item that offer() has accepted and that is still queued',
  accepts: (value): value is number => typeof value === 'number' && indexOfItem(queue.fifo, value) >= 0,
})

/**
 * Runs a user's `BoundedQueue`. The slot has one event, so its detail selects the operation: `offered` holds an arriving
 * item, `isTake` asks for the next one, and otherwise the state is read. An operation leaves its `result` in the memory.
 */
export const code: CodeBinding<PressureWorld, PressureParams> = {
  className: 'BoundedQueue',
  config: (_, { config: { capacity, high, low } }) => ({ capacity, highWatermark: high, lowWatermark: low }),
  answerNames: Object.fromEntries(Object.entries(signals).map(([state, signal]) => [signal, state])),
  diagram: {
    states: {
      accepting: { label: 'Accepting', answers: ['green'] },
      pressuring: { label: 'Pressuring', answers: ['yellow'] },
      rejecting: { label: 'Rejecting', answers: ['red'] },
    },
    // The labels say what the code reports, because only it knows why its state changed.
    arrows: [
      ['accepting', 'pressuring', 'Pressure on'],
      ['pressuring', 'rejecting', 'Full'],
      ['rejecting', 'pressuring', 'Has space'],
      ['pressuring', 'accepting', 'Pressure off'],
      ['accepting', 'rejecting', 'Full'],
      ['rejecting', 'accepting', 'Pressure off'],
    ],
  },
  on: {
    item(event) {
      const { detail, memory, object, world } = event
      const { isTake, offered } = detail
      if (offered !== undefined) memory['result'] = Number(object.call('offer', [offered], returns.boolean))
      else if (isTake) memory['result'] = indexOfItem(world.queue.fifo, object.call('take', [], queuedItem(world)))
      else {
        const state = object.read('state', queueState)
        event.enter(state)
        event.decide(signals[state])
      }
    },
  },
}
