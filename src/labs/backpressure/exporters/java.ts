import { replenishThreshold } from '../../../engines/backpressure/credit.ts'
import type { OverflowPolicy } from '../../../engines/backpressure/queue.ts'
import { pressureThreshold, rejectThreshold, resumeThreshold } from '../../../engines/backpressure/watermarks.ts'
import { fileText, formatComments } from '../../../formats/export.ts'
import type { QueueExportSettings } from './settings.ts'

const strategies: Readonly<Record<OverflowPolicy, string | undefined>> = {
  reject: 'DROP_LATEST',
  dropOldest: 'DROP_OLDEST',
  block: undefined,
  codel: 'DROP_LATEST',
}

/** Exports a Reactor pipeline with a bounded buffer and a credit-based subscriber. */
export function exportReactiveStreams({ queue, credit, consumers }: QueueExportSettings): string {
  const strategy = strategies[queue.overflow]
  const refill = replenishThreshold(credit)
  return fileText([
    ...formatComments('//', [
      'Requested, in-flight and queued items together never exceed the prefetch.',
      'A compliant publisher never overflows. The buffer is for sources that cannot wait.',
      strategy === undefined ? 'A source that can wait needs no buffer, because it sends only on demand.' : undefined,
      consumers > 1 ? undefined : 'limitRate(prefetch, refill) does what the subscriber below does by hand.',
    ]),
    'source',
    strategy === undefined
      ? undefined
      : `    .onBackpressureBuffer(${rejectThreshold(queue)}, item -> lost.increment(), ` +
        `BufferOverflowStrategy.${strategy})`,
    consumers > 1 ? `    .limitRate(${credit.prefetch}, ${refill})` : undefined,
    consumers > 1 ? `    .flatMap(item -> work(item), ${consumers}) // concurrency` : undefined,
    ...(consumers > 1 ? ['    .subscribe();'] : subscriber(credit.prefetch, refill)),
  ])
}

const subscriber = (prefetch: number, refill: number): readonly string[] => [
  '    .subscribe(new BaseSubscriber<Item>() {',
  '        private int used;',
  '',
  '        @Override',
  '        protected void hookOnSubscribe(Subscription subscription) {',
  `            request(${prefetch}); // initial credit`,
  '        }',
  '',
  '        @Override',
  '        protected void hookOnNext(Item item) {',
  '            work(item);',
  `            if (++used < ${refill}) return;`,
  '            request(used); // more than 0, or the stream ends with an error',
  '            used = 0;',
  '        }',
  '    });',
]

const overflowActions: Readonly<Record<OverflowPolicy, string>> = {
  reject: 'reject new ones',
  dropOldest: 'drop the oldest that it has not written yet',
  block: 'wait until the channel is writable',
  codel: 'reject new ones and drop those that have waited too long',
}

/** Exports Netty write buffer watermarks. */
export function exportNetty({ queue }: QueueExportSettings): string {
  const high = pressureThreshold(queue) - 1
  const low = resumeThreshold(queue) + 1
  return fileText([
    ...formatComments('//', [
      'Netty counts bytes, including a per-message overhead. Set ITEM_BYTES to your measured size.',
      'The channel is unwritable above the high watermark and writable below the low one, as in the simulation.',
      low > high ? 'The simulation uses a single threshold; Netty requires low ≤ high.' : undefined,
      `Netty never rejects writes. At ${rejectThreshold(queue)} items the caller must ${overflowActions[queue.overflow]}.`,
    ]),
    'static final int ITEM_BYTES = 1024;',
    '',
    'bootstrap.childOption(',
    '    ChannelOption.WRITE_BUFFER_WATER_MARK,',
    `    new WriteBufferWaterMark(${Math.min(low, high)} * ITEM_BYTES, ${high} * ITEM_BYTES));`,
    '',
    '// In the handler that feeds the channel:',
    '@Override',
    'public void channelWritabilityChanged(ChannelHandlerContext context) throws Exception {',
    '    boolean mayWrite = context.channel().isWritable();',
    '    source.config().setAutoRead(mayWrite); // pause the source; TCP propagates the backpressure',
    '    super.channelWritabilityChanged(context);',
    '}',
  ])
}
