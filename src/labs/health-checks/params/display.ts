import { choice, durationParam, group, numberParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

/** Dashboard polling and state diagram selection. */
export const displayParams = group('mechanism', {
  watchPeriod: durationParam(
    5000,
    'Dashboard poll interval',
    'How often a dashboard polls /health/detailed on each replica. ' +
      'It does not affect routing or restarts. 0 disables it.',
    { min: 0, max: 60_000, step: 500, advanced: true },
  ),
  follow: choice(
    'all',
    'Check shown in diagrams',
    'Whether the state diagrams show totals for all replicas, or one check on one replica.',
    {
      all: ['All', 'How many checks and containers are in each state.'],
      process: ['The process check', 'Shows this check on the selected replica.'],
      db: ['The DB check', 'Shows this check on the selected replica.'],
      api: ['The API check', 'Shows this check on the selected replica.'],
      cache: ['The cache check', 'Shows this check on the selected replica.'],
      queue: ['The queue check', 'Shows this check on the selected replica.'],
    },
    { as: 'menu', advanced: true },
  ),
  followReplica: numberParam(
    0,
    '',
    'Replica shown',
    'The replica’s number on the dashboard. If it is out of range, the last replica is shown.',
    { min: 0, max: 23, advanced: true, shownWhen: (params: ParamValues) => params['follow'] !== 'all' },
  ),
})
