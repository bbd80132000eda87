import type { Remedy } from '../../contract/system/remedies.ts'
import { autoscalerRemedies } from './autoscaler/remedies.ts'
import { balancerRemedies } from './balancer/remedies.ts'
import { breakerRemedies } from './breaker/remedies.ts'
import { cacheRemedies } from './cache/remedies.ts'
import { closedLoopRemedies } from './closed-loop/remedies.ts'
import { deadlineRemedies } from './deadline/remedies.ts'
import { probeRemedies } from './health-probes/remedies.ts'
import { memoryRemedies } from './memory/remedies.ts'
import { outlierRemedies } from './outlier-detection/remedies.ts'
import { poolRemedies } from './pool/remedies.ts'
import { queueRemedies } from './queue/remedies.ts'
import { rateLimitRemedies } from './rate-limit/remedies.ts'
import type { Remedies, RemedyEvidence, TradeOff } from './remedy.ts'
import { capacityRemedies } from './replicas/remedies.ts'
import { retryRemedies } from './retry/remedies.ts'
import { rollingUpdateRemedies } from './rolling-update/remedies.ts'
import { sheddingRemedies } from './shedding/remedies.ts'
import { terminationRemedies } from './termination/remedies.ts'
import { transactionRemedies } from './transaction/remedies.ts'

// Remedies are loaded on demand, so they are listed separately from the mechanisms in `index.ts`. If two remedies are
// equally good, the earlier one wins.
const protections: readonly Remedies[] = [
  probeRemedies,
  terminationRemedies,
  queueRemedies,
  closedLoopRemedies,
  memoryRemedies,
  retryRemedies,
  sheddingRemedies,
  poolRemedies,
  transactionRemedies,
  rateLimitRemedies,
  deadlineRemedies,
  rollingUpdateRemedies,
  cacheRemedies,
  outlierRemedies,
  balancerRemedies,
  breakerRemedies,
]

const capacities: readonly Remedies[] = [autoscalerRemedies, capacityRemedies]

export const tradeOffs: readonly TradeOff[] = [...protections, ...capacities].flatMap((remedies) => remedies.tradeOffs)

/** Lists the remedies for the whole path, and then those of each service and its callers, from the cause outwards. */
function listRemedies(all: readonly Remedies[], evidence: RemedyEvidence): readonly Remedy[] {
  const local = evidence.services.flatMap((node) => [
    ...all.flatMap(({ service }) => service?.(evidence, node) ?? []),
    ...evidence.edges
      .filter(({ to }) => to === node.index)
      .flatMap((inbound) => all.flatMap(({ edge }) => edge?.(evidence, inbound) ?? [])),
  ])
  return [...all.flatMap(({ path }) => path?.(evidence) ?? []), ...local].filter((remedy) => remedy !== false)
}

export const listProtections = (evidence: RemedyEvidence): readonly Remedy[] => listRemedies(protections, evidence)

export const listCapacityRemedies = (evidence: RemedyEvidence): readonly Remedy[] => listRemedies(capacities, evidence)
