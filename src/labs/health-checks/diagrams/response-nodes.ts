import type { FlowNode } from '../../../machine/flow.ts'

export const responseGroups = {
  checks: { label: 'Health checks' },
  aggregator: { label: 'Aggregator' },
} as const

/** Flowchart nodes: checks, aggregation, responses and resulting actions. */
export const responseNodes = {
  process: {
    label: 'Process check<br/>critical',
    description: 'Checks the process itself, without calling any dependency.',
    shape: 'start',
    group: 'checks',
  },
  db: {
    label: 'DB check<br/>critical',
    description: 'Checks that the database responds.',
    shape: 'start',
    group: 'checks',
  },
  api: {
    label: 'API check<br/>critical',
    description: 'Checks that the API responds.',
    shape: 'start',
    group: 'checks',
  },
  cache: {
    label: 'Cache check<br/>not critical',
    description: 'Checks that the cache responds.',
    shape: 'start',
    group: 'checks',
  },
  queue: {
    label: 'Queue check<br/>not critical',
    description: 'Checks that the queue responds.',
    shape: 'start',
    group: 'checks',
  },
  all: {
    label: 'All results',
    description: 'The results of the endpoint’s checks. They are cached, unless each probe runs the checks itself.',
    shape: 'step',
    group: 'aggregator',
  },
  evaluate: {
    label: 'Evaluate',
    description:
      'A critical failure means unhealthy. Any other failure means degraded. Otherwise the service is healthy.',
    shape: 'question',
    group: 'aggregator',
  },
  unhealthy: {
    label: '503 unhealthy',
    description: 'A critical check fails, or the process is starting or stopping.',
    shape: 'step',
    tone: 'failed',
  },
  degraded: {
    label: '200 degraded',
    description: 'Only non-critical checks are failing. The status code is the same as for a healthy service.',
    shape: 'step',
    tone: 'caution',
  },
  healthy: { label: '200 healthy', description: 'No check is failing.', shape: 'step', tone: 'fine' },
  nothing: {
    label: 'No response',
    description: 'The probe was lost, the connection was refused, or the process is hung.',
    shape: 'start',
    tone: 'suspect',
  },
  counts: {
    label: 'Threshold reached?',
    description: 'The orchestrator and load balancer act only after enough consecutive successes or failures.',
    shape: 'question',
  },
  users: {
    label: 'Responses<br/>to users',
    description: 'Outlier detection judges pods by their responses to real requests.',
    shape: 'start',
  },
  same: { label: 'No change', description: 'The pod keeps its current status.', shape: 'end', tone: 'idle' },
  joins: { label: 'In rotation', description: 'The pod gets traffic.', shape: 'end', tone: 'fine' },
  leaves: {
    label: 'Out of rotation',
    endsStep: true,
    description: 'The pod keeps running but receives no traffic.',
    shape: 'step',
    tone: 'refused',
  },
  restarts: {
    label: 'Restarted',
    description: 'The pod is killed and restarted. It cannot serve requests until startup completes.',
    shape: 'end',
    tone: 'failed',
  },
  panic: {
    label: 'Panic',
    endsStep: true,
    description: 'Too few pods are healthy, so the load balancer ignores health status and routes to all of them.',
    shape: 'step',
    tone: 'caution',
  },
} as const satisfies Readonly<Record<string, FlowNode & { readonly group?: keyof typeof responseGroups }>>

export type ResponseNode = keyof typeof responseNodes
