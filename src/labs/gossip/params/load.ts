import { durationParam, group, numberParam, toggle } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

/** Cluster size and rumor workload. */
export const loadParams = group('load', {
  nodes: numberParam(
    1000,
    '',
    'Nodes',
    'Initial cluster size. Heartbeats and phi accrual support up to 128 nodes. Changing it restarts the run.',
    {
      min: 5,
      max: 10_000,
      limits: { min: 2, max: 50_000, reason: 'a node needs a peer, and every node is simulated' },
      scale: 'log',
      restarts: true,
    },
  ),
  rumors: toggle(
    true,
    'Automatic rumors',
    'Spreads rumors in addition to membership updates. ' +
      'When off, rumors start only manually and their charts are hidden.',
    { restarts: true },
  ),
  rumorEvery: durationParam(
    10_000,
    'Rumor interval',
    'How often a random node starts a new rumor, replacing the previous one. 0 disables periodic rumors.',
    {
      valueNames: { 0: 'Off' },
      min: 0,
      max: 3_600_000,
      step: 500,
      shownWhen: (params: ParamValues) => params['rumors'] === true && params['rumorRate'] === 0,
    },
  ),
  rumorRate: numberParam(
    0,
    '',
    'Rumors per minute',
    'Rumors spread independently, and the picture follows one at a time to its end. At 0, the rumor interval applies.',
    {
      min: 0,
      rateUnit: '/min',
      max: 60,
      limits: { max: 6000, reason: 'every rumor has a state on all nodes' },
      shownWhen: (params: ParamValues) => params['rumors'] === true,
    },
  ),
})
