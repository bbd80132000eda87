import { filterOrders, limitsInPhase } from '../../../engines/gateway/limits.ts'
import { type AttemptFailure, isRetryable } from '../../../engines/gateway/retry.ts'
import { applicable } from '../../../formats/export.ts'
import { type GatewayParams, params, usesBackendWeights } from '../params/index.ts'
import { allLimits, isWholePer, kongLimits, textIf } from './settings.ts'

// The settings that each export target cannot express.

const approximationNote = ({ balance }: GatewayParams, ...exact: GatewayParams['balance'][]) =>
  textIf(
    !exact.includes(balance),
    `"${params.balance.options[balance].label}" is not supported, so the closest algorithm is used.`,
  )

const connectionLimitation = ({ longLived }: GatewayParams, system: string) =>
  longLived && `In this file ${system} balances each request, so users are not pinned to a backend as in the lab.`

const backupLimitation = ({ backups }: GatewayParams) =>
  backups > 0 && 'The backups are ordinary backends in this file, so they always get a share of the requests.'

/** Whether a policy retries some but not all of the failures that a system's condition combines. */
const splits = (values: GatewayParams, ...failures: AttemptFailure[]): boolean =>
  values.tries > 1 && new Set(failures.map((failure) => isRetryable(values, failure))).size > 1

export const envoyLimitations = (values: GatewayParams): readonly string[] =>
  applicable(
    approximationNote(values, 'roundRobin', 'random', 'leastRequest', 'twoChoices'),
    connectionLimitation(values, 'Envoy'),
    backupLimitation(values),
    (isRetryable(values, 'reset') || isRetryable(values, 'timeout')) &&
      splits(values, 'refused', 'reset', 'timeout') &&
      'Envoy’s reset condition retries failed connections, resets and per-try timeouts alike.',
    values.tries > 1 &&
      values.budget === 'finagle' &&
      'Envoy’s retry budget limits concurrent retries rather than retries per 10 s. ' +
        'Recent versions can count over a period: see budget_interval.',
    filterOrders[values.gateOrder].commit === 'together' &&
      limitsInPhase(values, 'after').length > 1 &&
      'Each Envoy filter charges its limit even if a later filter rejects the request.',
  )

/** Kong is built on NGINX and shares these restrictions. */
const proxyLimitations = (values: GatewayParams, system: string): readonly string[] =>
  applicable(
    connectionLimitation(values, system),
    values.tries > 1 &&
      values.budget !== 'none' &&
      `${system} has no retry budget, so this file does not prevent a retry storm.`,
    values.tries > 1 && values.retryBackoff > 0 && `${system} retries immediately, without backoff.`,
    splits(values, 'refused', 'reset') &&
      `${system} retries failed connections and resets alike, so a poison request can spread.`,
  )

export function nginxLimitations(values: GatewayParams): readonly string[] {
  const { backends, guard, tries } = values
  const countsEvery5xx = guard === 'breaker' || guard === 'outlier'
  return applicable(
    countsEvery5xx &&
      (tries === 1 || !isRetryable(values, 'error')) &&
      'NGINX up to 1.31.11 counts a 5xx toward max_fails only when it retries it, so this file never ejects a backend that ' +
        'returns 500. Allow at least 2 attempts and retry on any 5xx.',
    countsEvery5xx && backends === 1 && 'NGINX ignores max_fails when an upstream has only one server.',
    allLimits(values).some((limit) => !isWholePer(values[`${limit}Rate`], 60)) &&
      'NGINX needs a whole number of requests per minute, and at least one, so a rate was rounded.',
    allLimits(values).includes('user') &&
      'NGINX keys the user limit by the unverified token, so each token, even a forged one, gets its own bucket.',
    approximationNote(values, 'roundRobin', 'random', 'leastConnections', 'twoChoices', 'leastRequest'),
    // NGINX does not allow `backup` servers with its random balancing methods.
    !usesBackendWeights(values) && backupLimitation(values),
    ...proxyLimitations(values, 'NGINX'),
  )
}

export function kongLimitations(values: GatewayParams): readonly string[] {
  const omitted = kongLimits(values).slice(1)
  return applicable(
    omitted.length > 0 &&
      `Kong runs one rate-limiting plugin per request. Omitted: the ${omitted.join(' and ')} limit.`,
    limitsInPhase(values, 'before').length > 0 &&
      'Kong applies limits after authentication, so they do not stop a flood of forged tokens.',
    values.tries > 1 &&
      (isRetryable(values, 'error') || isRetryable(values, 'full')) &&
      'Kong does not retry 5xx responses.',
    values.tries > 1 &&
      !(isRetryable(values, 'refused') && isRetryable(values, 'timeout')) &&
      'Kong always retries failed connections and timeouts.',
    values.tries > 1 && values.retryPosts && 'Kong does not retry a POST that reached a backend.',
    approximationNote(values, 'roundRobin', 'leastConnections', 'latency'),
    backupLimitation(values),
    ...proxyLimitations(values, 'Kong'),
  )
}
