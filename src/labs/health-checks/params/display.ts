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
})
