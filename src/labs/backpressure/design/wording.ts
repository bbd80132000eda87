import type { DesignWording } from '../../../contract/design/design-wording.ts'

/** The queue's vocabulary in plain words. */
export const wording: DesignWording = {
  triggers: {
    item: 'an item enters or leaves',
  },
  conditions: {
    'size > {50}': 'the queue holds {} [item|items]',
    'size >= capacity': 'the queue is full',
    'size < capacity': 'the queue is not full',
    'size > high mark': 'the queue is above its high watermark',
    'size < low mark': 'the queue is below its low watermark',
    'waited > {500 ms}': 'the last item waited {}',
  },
  actions: {
    green: 'signal green',
    yellow: 'signal yellow',
    red: 'signal red',
  },
}
