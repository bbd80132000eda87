import { breakerMachine } from '../../../engines/circuit-breaker/machine.ts'
import { defineFlow } from '../../../machine/flow.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { admissionEdges } from './admission-edges.ts'
import { requestNodes } from './request-nodes.ts'
import { resultEdges } from './result-edges.ts'
import { threadFlow } from './thread-flow.ts'

/**
 * The path of one call. The call that ends Open is the first probe, rejected calls get the fallback, half-open limits
 * probes with permits, and an ignored result releases its permit.
 */
const requestFlow = defineFlow({
  title: 'Request flow',
  rows: {
    tall: [
      '. . . call',
      '. execute . state . . permit',
      '. . . timer refuse',
      '. . . toHalfOpen fallback rejection',
      '. result . probe',
      'success failure ignored probeResult . . reopened',
      '. threshold . probeSuccess',
      'error opened closed enough . . stays',
    ],
    narrow: [
      '. call',
      '. state permit',
      'execute timer refuse',
      '. toHalfOpen fallback',
      '. probe rejection',
      '. probeResult reopened',
      '.',
      '. probeSuccess enough',
      '.',
      '. stays closed',
      '. ignored',
      'result',
      'failure success',
      'threshold error',
      'opened',
    ],
  },
  direction: 'TB',
  subject: 'Call',
  nodes: requestNodes,
  edges: { ...admissionEdges, ...resultEdges },
})

/** Assigns a number to every diagram edge in this lab. */
export const partRegistry = createPartRegistry({ machine: breakerMachine, flow: requestFlow, threads: threadFlow })
