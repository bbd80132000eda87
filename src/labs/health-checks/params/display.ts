import { choice, durationParam, group, numberParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

/** Dashboard polling and state diagram selection. */
export const displayParams = group('mechanism', {
  watchPeriod: durationParam(
    5000,
    'Dashboard poll interval',
    'How often a dashboard polls /health/detailed on each pod. ' +
      'It does not affect routing or restarts. 0 disables it.',
    { min: 0, max: 60_000, step: 500, advanced: true },
  ),
  follow: choice(
    'all',
    'Check shown in diagrams',
    'Whether the state diagrams show totals for all pods, or one check on one pod.',
    {
      all: ['All', 'How many checks and pods are in each state.'],
      process: ['The process check', 'Shows this check on the selected pod.'],
      db: ['The DB check', 'Shows this check on the selected pod.'],
      api: ['The API check', 'Shows this check on the selected pod.'],
      cache: ['The cache check', 'Shows this check on the selected pod.'],
      queue: ['The queue check', 'Shows this check on the selected pod.'],
    },
    { as: 'menu', advanced: true },
  ),
  followReplica: numberParam(
    0,
    '',
    'Pod shown',
    'The pod’s number on the dashboard. If it is out of range, the last pod is shown.',
    { min: 0, max: 23, advanced: true, shownWhen: (params: ParamValues) => params['follow'] !== 'all' },
  ),
  probesShown: choice(
    'ready',
    'Probes shown',
    'The kind of probe whose traffic the “Check architecture” diagram shows.',
    {
      ready: ['Readiness', 'Readiness probes and the load balancer’s checks, which decide whether a pod gets traffic.'],
      live: ['Liveness', 'Liveness probes, which decide whether a container is restarted.'],
      startup: ['Startup', 'Startup probes, which run until a container has started.'],
      detailed: ['Dashboard', 'The dashboard’s polls, which read every check and change nothing.'],
    },
    { advanced: true, replays: true },
  ),
})
