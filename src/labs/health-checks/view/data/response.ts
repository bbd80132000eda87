import { buildHealthBody, formatHealthBody, healthMediaType } from '../../../../engines/health/body.ts'
import { type Endpoint, endpointPath, evaluateEndpoint } from '../../../../engines/health/endpoint.ts'
import type { Dashboard, ReplicaRow } from './dashboard.ts'

/** An endpoint response formatted for display. */
export interface DisplayedResponse {
  readonly request: string
  /** HTTP status line or connection error. */
  readonly line: string
  readonly tone: 'fine' | 'caution' | 'failed' | 'suspect'
  /** Content type. Absent, like the body, if there is no response. */
  readonly type?: string
  readonly body?: string
}

const reasons: Readonly<Record<number, string>> = { 200: 'OK', 503: 'Service Unavailable' }
const tones = { healthy: 'fine', degraded: 'caution', unhealthy: 'failed' } as const

/** Evaluates a replica's endpoint against the dashboard snapshot. */
export function callEndpoint(
  { now, rules }: Dashboard,
  { name, reach, service }: ReplicaRow,
  endpoint: Endpoint,
): DisplayedResponse {
  const request = `GET ${name}${endpointPath[endpoint]}`
  if (reach === 'refused') return { request, line: 'connection refused: no process is listening', tone: 'failed' }
  if (reach === 'silent') return { request, line: 'no response: the process is hung', tone: 'suspect' }
  const response = evaluateEndpoint(endpoint, service, rules, now)
  return {
    request,
    line: `${response.http} ${reasons[response.http] ?? ''}`,
    tone: tones[response.status],
    type: healthMediaType,
    body: formatHealthBody(buildHealthBody(response, service, rules, now)),
  }
}
