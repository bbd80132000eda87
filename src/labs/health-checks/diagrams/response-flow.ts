import { defineFlow, type FlowEdge } from '../../../machine/flow.ts'
import { actionEdges } from './action-edges.ts'
import { type ResponseNode, responseGroups, responseNodes } from './response-nodes.ts'

const read = (from: ResponseNode, what: string) =>
  ({
    from,
    to: 'all',
    description: `The endpoint reads the latest result of ${what}.`,
    numbers: ['answer', 'passes', 'age:ms'],
    rule: 'passes: {passes} (1 yes, 0 no); the result is {age} old',
    quiet: true,
  }) as const satisfies FlowEdge<ResponseNode>

const counted = ['answer', 'replica', 'critical', 'others'] as const

const readingEdges = {
  readsProcess: read('process', 'the process check'),
  readsDb: read('db', 'the database check'),
  readsApi: read('api', 'the API check'),
  readsCache: read('cache', 'the cache check'),
  readsQueue: read('queue', 'the queue check'),
  asks: {
    from: 'all',
    to: 'evaluate',
    description: 'The aggregator evaluates the results, critical checks first.',
    numbers: counted,
    rule: 'failing checks: {critical} critical, {others} non-critical',
    quiet: true,
  },
  fails: {
    from: 'evaluate',
    to: 'unhealthy',
    label: 'a critical<br/>check fails',
    description: 'A critical check is failing, or the service is starting or stopping.',
    numbers: counted,
    rule: 'failing critical checks {critical} ≥ 1, or the service is starting or stopping',
    tone: 'failed',
    quiet: true,
  },
  degrades: {
    from: 'evaluate',
    to: 'degraded',
    label: 'a non-critical<br/>check fails',
    description: 'All critical checks pass, but a non-critical check is failing.',
    numbers: counted,
    rule: 'failing critical checks {critical} = 0; non-critical {others} ≥ 1',
    tone: 'caution',
    quiet: true,
  },
  passes: {
    from: 'evaluate',
    to: 'healthy',
    label: 'all pass',
    description: 'None of the checks included in this endpoint is failing.',
    numbers: counted,
    rule: 'failing critical checks {critical} = 0; non-critical {others} = 0',
    tone: 'fine',
    quiet: true,
  },
} as const satisfies Readonly<Record<string, FlowEdge<ResponseNode>>>

/**
 * Flowchart from cached check results to the endpoint's response and the resulting action. Critical failures take
 * precedence.
 */
export const responseFlow = defineFlow({
  title: 'Checks, aggregator, response',
  rows: {
    tall: [
      '. checks',
      '. aggregator',
      'unhealthy degraded healthy',
      'nothing counts same',
      'joins leaves restarts',
      'users panic',
    ],
    narrow: [
      '. checks',
      '. aggregator',
      'unhealthy degraded healthy',
      '. counts',
      'nothing . same',
      '.',
      'joins leaves restarts',
      'users panic',
      'process . db . api',
      '. cache . queue',
    ],
  },
  direction: 'TB',
  subject: 'Response',
  outcomes: ['unhealthy', 'degraded', 'healthy', 'nothing'],
  groups: responseGroups,
  nodes: responseNodes,
  edges: { ...readingEdges, ...actionEdges },
})
