import { formatDuration, type Millis } from '../../../base/units.ts'
import type { EdgePlan } from '../../model/plan.ts'
import { edgeSpec } from '../../model/topology.ts'
import { linkName } from '../names.ts'
import {
  adjustable,
  duration,
  isCall,
  type Proposals,
  type Remedies,
  type RemedyEvidence,
  safeTimeout,
  tidy,
  usualLatency,
} from '../remedy.ts'

/** The budget of Google's SRE book. */
const BUDGET = '10%'
const MIN_BACKOFF: Millis = 50

const listRetrying = ({ edges, incident }: RemedyEvidence): readonly EdgePlan[] =>
  edges.filter(({ key }) => incident.total(`${key}.retries`) > 0)

const setAll = (edges: readonly EdgePlan[], key: string, value: string | null) =>
  Object.fromEntries(edges.map((edge) => [`${edge.key}.${key}`, value]))

function proposeForLayers(evidence: RemedyEvidence): Proposals {
  const retrying = listRetrying(evidence)
  const [nearest, ...others] = retrying
  if (!nearest || others.length === 0) return []
  return [
    {
      label: `Retry only ${linkName(evidence.plan, nearest)}`,
      reason: 'Retries in several layers multiply. The layer nearest to the cause is enough to hide occasional errors.',
      set: setAll(others, 'retry', null),
    },
    {
      label: `Add a retry budget of ${BUDGET} to the ${retrying.length} calls that retry`,
      reason: 'With a budget in every layer, retries can add only a little load, however many attempts fail.',
      set: setAll(retrying, 'retry.budget', BUDGET),
    },
  ]
}

function proposeRetries(evidence: RemedyEvidence, edge: EdgePlan): Proposals {
  const { incident, plan } = evidence
  const { key } = edge
  const link = linkName(plan, edge)
  const { retry } = edgeSpec(plan.spec, edge)
  const backoff = tidy(Math.max(MIN_BACKOFF, 2 * usualLatency(evidence, edge)))
  const hasRetried = incident.total(`${key}.retries`) > 0
  const hasFailed = incident.total(`${key}.failed`) + incident.total(`${key}.rejected`) > 0 && !edge.optional
  return [
    hasRetried &&
      (retry?.budget ?? 1) > 0.1 && {
        label: `Add a retry budget of ${BUDGET} ${link}`,
        reason: 'Retries can then add only a tenth to the load, however many attempts fail.',
        set: { [`${key}.retry.budget`]: BUDGET },
      },
    hasRetried &&
      adjustable(
        Math.max(4 * backoff, 2 * (retry?.backoff ?? 0)),
        tidy,
        (delay) =>
          delay > (retry?.backoff ?? 0) && {
            label: `Back off for ${formatDuration(delay)} with jitter ${link}`,
            reason: 'Retries that wait, each for a different time, give the service a chance to recover.',
            set: { [`${key}.retry.backoff`]: duration(delay), [`${key}.retry.jitter`]: 'full' },
          },
      ),
    hasRetried &&
      evidence.isSaturated(plan.services[edge.to]!) && {
        label: `Stop retrying ${link}`,
        reason: 'Each retry adds to the load of a service that is already overloaded.',
        set: { [`${key}.retry`]: null },
      },
    hasFailed &&
      isCall(edge) &&
      edge.attempts === 1 && {
        label: `Make up to 3 attempts ${link}`,
        reason: 'Another attempt can succeed or reach another replica. This is safe only if the call is idempotent.',
        set: { [`${key}.retry`]: { attempts: 3, backoff: duration(backoff), jitter: 'full' } },
      },
  ]
}

/** The clients' own timeout defines what a failure is, so no remedy changes it. */
function proposeTimeouts(evidence: RemedyEvidence, edge: EdgePlan): Proposals {
  const { key, timeout } = edge
  const link = linkName(evidence.plan, edge)
  const safe = safeTimeout(evidence, edge)
  const usual = formatDuration(tidy(usualLatency(evidence, edge)))
  return [
    adjustable(
      safe,
      tidy,
      (shorter) =>
        shorter >= safe / 2 &&
        shorter < timeout && {
          label: `Time out after ${formatDuration(shorter)} ${link}`,
          reason: `The call usually takes ${usual}. A timeout frees the caller’s worker when it takes far longer.`,
          set: { [`${key}.timeout`]: duration(shorter) },
        },
    ),
  ]
}

export const retryRemedies: Remedies = {
  path: proposeForLayers,
  edge: (evidence, edge) => [
    ...proposeRetries(evidence, edge),
    ...(isCall(edge) ? proposeTimeouts(evidence, edge) : []),
  ],
}
