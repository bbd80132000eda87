import { choice, durationParam, group, ratioParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

const names = ['db', 'api', 'cache', 'queue']
const someIs =
  (state: string) =>
  (params: ParamValues): boolean =>
    names.some((name) => params[name] === state)

const dependency = (label: string) =>
  choice(
    'up',
    label,
    `State of the ${label.toLowerCase()} for all services.`,
    {
      up: ['Up', 'Responds with normal latency.', 'fine'],
      slow: ['Slow', 'Responds successfully, but with the slow response time set below.', 'caution'],
      down: ['Down', 'Refuses connections or does not respond.', 'failed'],
    },
    { as: 'segments' },
  )

export const faultParams = group('faults', {
  hungShare: ratioParam(
    0,
    'Hung pods',
    'Percentage of pods that hang, rounded up. They hang again at each restart until you lower it.',
    { step: 0.05 },
  ),
  db: { ...dependency('Database'), label: 'Database' },
  api: { ...dependency('API'), help: 'State of the API for all services.' },
  cache: dependency('Cache'),
  queue: dependency('Queue'),
  slowLatency: durationParam(6000, 'Slow response time', 'Fixed latency of a slow dependency.', {
    min: 50,
    max: 30_000,
    step: 50,
    shownWhen: someIs('slow'),
  }),
  downKind: choice(
    'refusing',
    'Outage mode',
    'How calls fail when a dependency is down.',
    {
      refusing: ['Connection refused', 'A connection error within milliseconds.'],
      silent: ['No response', 'Callers wait until they time out.'],
    },
    { advanced: true },
  ),
  probeLoss: ratioParam(0, 'Probe loss', 'Percentage of orchestrator and load balancer probes that are dropped.', {
    step: 0.005,
  }),
  checkErrors: ratioParam(0, 'Flaky API check', 'Percentage of API checks that fail although the API is healthy.'),
  startTime: durationParam(
    6000,
    'Startup time',
    'How long a process needs after each restart before it can serve requests.',
    { min: 100, max: 1_800_000, step: 100 },
  ),
  starting: choice(
    'silent',
    'Behavior during startup',
    'How a process responds to probes before it has finished starting.',
    {
      silent: ['Not listening', 'All connections are refused, so the liveness probe can kill the process.'],
      says: ['Reports not ready', 'Returns 503 to readiness and startup probes, and 200 to liveness probes.'],
    },
    { advanced: true },
  ),
  latency: durationParam(
    20,
    'Dependency latency',
    'Mean response time of a healthy dependency. Each call varies by up to ±50%.',
    { min: 1, max: 2000, advanced: true },
  ),
  checkCost: durationParam(
    5,
    'Dependency time per check',
    'How long each check occupies its dependency. Other checks and user requests queue for up to 30 s.',
    { min: 0, max: 500, advanced: true },
  ),
})
