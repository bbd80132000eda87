import { capitalize, formatDuration, type Millis } from '../../../base/units.ts'
import type { CellAnswer, TableDeclaration, TableRow } from '../../../course/model/table-task.ts'
import { verdictAt } from '../../../engines/health/check.ts'
import { type EndpointResponse, endpointPath, evaluateEndpoint } from '../../../engines/health/endpoint.ts'
import { toEndpointService } from '../model/responses.ts'
import { API, CACHE, checkLabels, dependencies, getHostId, serviceNames } from '../model/topology.ts'
import type { HealthWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

const AUTH = serviceNames.indexOf('Auth')
const ORDERS = serviceNames.indexOf('Orders')
const SEARCH = serviceNames.indexOf('Search')
const FIRST_LOOK: Millis = 10_000
const SECOND_LOOK: Millis = 20_000

function explainStatus({ counts }: EndpointResponse): string {
  if (counts.criticalFailing > 0) return 'A critical check fails. One is enough, whatever the other checks report.'
  return counts.othersFailing > 0
    ? 'Only non-critical checks fail. However many do, the service can still work, with reduced function.'
    : 'Every check passes, and a service’s status depends only on its own checks.'
}

const explainReadiness = ({ counts }: EndpointResponse): string =>
  counts.criticalFailing > 0
    ? 'A critical check fails, so the pod cannot serve requests and asks to leave the rotation.'
    : 'No critical check fails, so the pod can still serve requests and stays in rotation.'

const explainLiveness = ({ counts }: EndpointResponse): string =>
  counts.criticalFailing > 0
    ? 'The process check itself fails, which is the one fault that a restart can repair.'
    : 'Liveness reads only the process check, which passes. A restart would not repair a dependency.'

const httpAnswer = (response: EndpointResponse, host: number, explain: typeof explainStatus): CellAnswer => ({
  value: String(response.http),
  explanation: explain(response),
  selects: { host, endpoint: response.endpoint },
})

const serviceAt = (index: number, at: Millis): TableRow<typeof params, HealthWorld> => ({
  key: `${serviceNames[index]!.toLowerCase()}${at / 1000}`,
  label: `${serviceNames[index]} at ${formatDuration(at)}`,
  readings: [
    {
      at,
      read: ({ world: { replicas, rules }, now }) => {
        const host = getHostId(index, 0)
        const service = toEndpointService(replicas[host]!, rules, now)
        const call = (endpoint: EndpointResponse['endpoint']) =>
          evaluateEndpoint(endpoint, service, rules.endpoints, now)
        const verdicts = service.checks.map(({ check, config }) => verdictAt(check, config, now))
        const detailed = call('detailed')
        return {
          failing: checkLabels.filter((_, source) => verdicts[source] !== 'pass').join(', ') || 'None',
          status: { ...httpAnswer(detailed, host, explainStatus), value: capitalize(detailed.status) },
          ready: httpAnswer(call('ready'), host, explainReadiness),
          live: httpAnswer(call('live'), host, explainLiveness),
        }
      },
    },
  ],
})

const cut = (at: Millis, service: number, dependency: number) => ({ at, do: 'cut', with: { service, dependency } })

/** The status and the probe responses of three services as they lose dependencies. */
export const dashboardTable: TableDeclaration<typeof params, HealthWorld> = {
  caption: 'Service health matrix',
  facts: [
    'The Process, DB and API checks are critical. The Cache and Queue checks are not.',
    `${endpointPath.detailed} reports the status of all checks. ${endpointPath.ready} reads the critical checks, and ` +
      `${endpointPath.live} only the process.`,
    'An endpoint responds with 200 (OK) or 503 (Service Unavailable).',
  ],
  rowHeading: 'Service',
  columns: [
    { kind: 'given', key: 'failing', label: 'Failing checks' },
    { kind: 'choice', key: 'status', label: endpointPath.detailed, options: ['Healthy', 'Degraded', 'Unhealthy'] },
    { kind: 'choice', key: 'ready', label: endpointPath.ready, options: ['200', '503'] },
    { kind: 'choice', key: 'live', label: endpointPath.live, options: ['200', '503'] },
  ],
  scenario: {
    preset: 'cache-down',
    set: { replicas: 1, readyReads: 'critical', liveReads: 'own' },
    keepActs: false,
    acts: [
      cut(2000, ORDERS, API),
      cut(2000, SEARCH, CACHE),
      cut(12_000, SEARCH, dependencies.indexOf('queue')),
      { at: 14_000, do: 'leak', with: { replica: getHostId(AUTH, 0) } },
    ],
  },
  until: SECOND_LOOK,
  rows: [
    ...[AUTH, ORDERS, SEARCH].map((service) => serviceAt(service, FIRST_LOOK)),
    ...[AUTH, SEARCH].map((service) => serviceAt(service, SECOND_LOOK)),
  ],
}
