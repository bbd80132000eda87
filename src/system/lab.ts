import { specOf } from '../contract/derive.ts'
import type { ParamValues } from '../contract/param.ts'
import { defineDerivedLab } from '../contract/system/lab-family.ts'
import { compileText } from './compile.ts'
import { example } from './examples/example.ts'
import { incidentChallenges } from './examples/incidents/index.ts'
import { presets } from './examples/presets.ts'
import { newSystem, scratch } from './examples/scratch.ts'
import { withoutComments } from './format/comments.ts'

const allPresets = [...presets, newSystem, scratch]

const builtInTexts = new Set([
  example,
  ...allPresets.flatMap(({ baseline, params }) => [params, baseline?.set].map((set) => specOf(set as ParamValues))),
])

/** A graph of services and mechanisms that the user describes in YAML. */
export const system = defineDerivedLab({
  id: 'system',
  number: 20,
  title: 'System builder',
  question: 'How do timeouts, retries, breakers and autoscalers interact in your own architecture?',
  semantics: 9,
  example,
  compile: compileText,
  withoutComments: (text) => (builtInTexts.has(text) ? text : withoutComments(text)),
  importSpec: async (files, options) => {
    const [{ importFiles }, { checkImport }] = await Promise.all([
      import('./import/index.ts'),
      import('./import-check.ts'),
    ])
    return importFiles(files, options, checkImport)
  },
  presets: allPresets,
  challenges: incidentChallenges,
  omissions: [
    'A call’s cache is shared by all replicas of the caller, and all clients of a traffic source share one retry budget.',
    'Operations share one FIFO queue per replica. Each attempt draws its calls again, independently of other services.',
    'Threads share their replica’s cores equally. There is no switching cost, garbage collection or noisy neighbour.',
    'All requests of a service hold the same memory, and none leaks. Outlier detection counts only consecutive errors.',
    'Networks have a fixed latency and no bandwidth limit or packet loss.',
    'Opening a connection takes no time, and one whose attempt timed out stops counting towards the server’s limit at once.',
    'A replica starts even if its pool gets no connection. Connections have no maximum age, and transactions take no locks.',
    'Cached data never changes, so there are no stale cache entries and no invalidation. Entries are never evicted.',
    'Storing an entry in a cache server is not a call, and lookups are not retried.',
    'A warm-up ends abruptly after a fixed time, whatever the traffic. Load balancers have no slow start.',
    'All callers learn of an endpoint change at the same time, and a replica that has gone refuses connections at once.',
    'A broker never fails and adds no latency. It has no prefetch, batching, retention limit, heartbeats or order within a key.',
    'A full message queue rejects new messages. It never drops the oldest, as RabbitMQ does by default.',
    'There are no zones or replicated data.',
  ],
})
