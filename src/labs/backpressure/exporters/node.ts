import { pressureThreshold, rejectThreshold } from '../../../engines/backpressure/watermarks.ts'
import { fileText, formatComments } from '../../../formats/export.ts'
import type { QueueExportSettings } from './settings.ts'

/** Exports a Node writable stream, where `write` signals backpressure and `drain` ends it. */
export function exportNodeStream({ queue, consumers }: QueueExportSettings): string {
  const { overflow } = queue
  return fileText([
    ...formatComments('//', [
      'highWaterMark is advisory and never rejects a write, so send() enforces the capacity.',
      queue.rule === 'drain' ? undefined : 'There is no low watermark: drain fires when the stream is empty.',
      consumers > 1
        ? `A stream processes one item at a time, so ${consumers} consumers need ${consumers} streams.`
        : undefined,
      'writableLength includes the item being processed.',
    ]),
    "import { once } from 'node:events'",
    "import { Writable } from 'node:stream'",
    '',
    `const CAPACITY = ${rejectThreshold(queue)}`,
    '',
    'export function createQueue(work) {',
    '  const queue = new Writable({',
    '    objectMode: true, // counts items; without it, bytes',
    `    highWaterMark: ${pressureThreshold(queue)}, // write() returns false at this length`,
    '    write: (item, _encoding, done) => void work(item).then(() => done(), done),',
    '  })',
    '',
    '  return {',
    '    queue,',
    '    // Resolves when the producer may send again. Await it to respect backpressure.',
    '    async send(item) {',
    ...(overflow === 'block'
      ? ["      while (queue.writableLength >= CAPACITY) await once(queue, 'drain')"]
      : ["      if (queue.writableLength >= CAPACITY) throw new Error('queue full')"]),
    "      if (!queue.write(item)) await once(queue, 'drain')",
    '    },',
    '  }',
    '}',
  ])
}
