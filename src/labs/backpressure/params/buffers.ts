import { choice, group, numberParam, toggle } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

const hasBuffers = (params: ParamValues): boolean => params['system'] !== 'queue'

/** Settings for the application, TCP and OS buffers. */
export const bufferParams = group('mechanism', {
  system: choice(
    'queue',
    'Network buffers',
    'Adds application, TCP and OS buffers before or after the queue.',
    {
      queue: ['Queue only', 'Producers send directly to one queue.'],
      outbound: [
        'Sending side (after the queue)',
        'Consumers write to a network. A slow network fills the OS, TCP and application buffers, then the queue.',
      ],
      inbound: [
        'Receiving side (before the queue)',
        'Items pass through the OS, TCP and application buffers. A backed-up queue closes the TCP window.',
      ],
    },
    { as: 'menu', restarts: true },
  ),
  bufferSize: numberParam(
    20,
    '',
    'Buffer capacity',
    'Items per buffer. Backpressure starts above 70% (application), 85% (TCP) and 95% (OS).',
    { min: 1, max: 200, scale: 'log', restarts: true, shownWhen: hasBuffers },
  ),
  obeys: toggle(
    true,
    'Propagate backpressure',
    'Each layer stops forwarding when the next one signals backpressure. When off, it forwards until the next buffer is full.',
    {
      shownWhen: hasBuffers,
    },
  ),
  answers: toggle(
    false,
    '429 and 503 responses',
    'Returns 429 at the per-client limit and 503 on overload. When off, the application just stops accepting data.',
    { restarts: true, shownWhen: hasBuffers },
  ),
  ownLimit: numberParam(
    6,
    '',
    'Per-client limit',
    'A producer with this many items in the application buffer gets a 429.',
    {
      min: 1,
      max: 200,
      scale: 'log',
      shownWhen: (params: ParamValues) => hasBuffers(params) && params['answers'] === true,
    },
  ),
})
