import type { Params } from '../../contract/param.ts'
import type { Preset } from '../../contract/preset.ts'
import { incidentPresets } from './incidents/index.ts'

export const presets: readonly Preset<Params>[] = [
  {
    key: 'shop',
    title: 'Online shop',
    watch: 'Slow down the database and watch the failure spread to the clients.',
    description: 'A web tier calls an order service and a cached catalog, which share one database.',
    params: {},
    acts: [],
    seed: 1,
    fault: ['database.slow', 'database.recover'],
    shows: { by: 5000, parts: { 'web-request.completes': 1, 'web-catalog-call.hit': 1 } },
  },
  ...incidentPresets,
]
