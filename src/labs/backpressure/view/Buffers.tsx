import { formatNumber } from '../../../base/units.ts'
import { Queue, QueueKey } from '../../../view/system/Queue.tsx'
import type { QueueViewData } from './data.ts'

/** Shows the application, TCP and OS buffers in data-flow order. */
export function Buffers({ view: { buffers, lostAtBuffers, networkRate, system } }: { readonly view: QueueViewData }) {
  return (
    <section className="queue-buffers" aria-label="Buffers">
      <p>
        {system === 'outbound'
          ? `Sending side: consumer → buffers → network at ${formatNumber(networkRate)}/s`
          : 'Receiving side: producers → buffers → queue'}
      </p>
      {buffers.map(({ name, backpressured, capacity, size }, index) => (
        <div key={name} data-tone={backpressured ? 'caution' : 'plain'}>
          <Queue
            label={`${name}: ${formatNumber(size)} of ${formatNumber(capacity)}`}
            groups={[['waiting', size]]}
            capacity={capacity}
            tone={backpressured ? 'caution' : undefined}
            object="buffers"
          />
          {backpressured ? 'backpressure' : 'accepting'}{' '}
          {index === 0 && (
            <QueueKey look="expired" count={lostAtBuffers}>
              lost
            </QueueKey>
          )}
        </div>
      ))}
    </section>
  )
}
