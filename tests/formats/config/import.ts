import type { Params } from '../../../src/contract/param.ts'
import type { Importer } from '../../../src/contract/tools.ts'
import { importers as gateway } from '../../../src/labs/api-gateway/importers.ts'
import { importers as scaling } from '../../../src/labs/autoscaling/importers/index.ts'
import { importers as queue } from '../../../src/labs/backpressure/importers/index.ts'
import { importers as timeouts } from '../../../src/labs/cascading-timeouts/importers.ts'
import { importers as breaker } from '../../../src/labs/circuit-breaker/importers/index.ts'
import { importers as release } from '../../../src/labs/deployment-controller/importers.ts'
import { importers as lock } from '../../../src/labs/distributed-lock/importers/index.ts'
import { importers as gossip } from '../../../src/labs/gossip/importers/index.ts'
import { importers as health } from '../../../src/labs/health-checks/importers/index.ts'
import { importers as limit } from '../../../src/labs/rate-limiting/importers/index.ts'
import { importers as cluster } from '../../../src/labs/split-brain/importers.ts'
import { importers as caching } from '../../../src/labs/thundering-herd/importers.ts'
import { importers as shaper } from '../../../src/labs/traffic-shaper/importers.ts'

const importers = {
  gateway: gateway[0],
  aws: scaling.find(({ key }) => key === 'aws'),
  hpa: scaling.find(({ key }) => key === 'hpa'),
  queue: queue[0],
  timeouts: timeouts[0],
  breaker: breaker[0],
  release: release[0],
  probes: health[0],
  checks: health[1],
  limit: limit[0],
  caching: caching[0],
  lock: lock[0],
  gossip: gossip[0],
  cluster: cluster[0],
  shaper: shaper[0],
}

export type ImporterName = keyof typeof importers

/** Runs an importer. `gateway#api` selects the entry named `api`. */
export function importText(target: ImporterName | `${ImporterName}#${string}`, text: string) {
  const [name, wanted] = target.split('#')
  return (importers[name as ImporterName] as unknown as Importer<Params>).read(text, wanted)
}
