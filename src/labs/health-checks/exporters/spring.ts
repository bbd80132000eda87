import { type CheckScope, endpointPath } from '../../../engines/health/endpoint.ts'
import { fileText, formatComments, wholeDuration } from '../../../formats/export.ts'
import { type ExportedCheck, type HealthSettings, joinNames, slugify } from './settings.ts'

/** Exports Spring Boot Actuator health groups and their HTTP status mapping. */
export function exportSpring(settings: HealthSettings): string {
  const { checks, rules } = settings
  const ttl = shortestInterval(checks)
  return fileText([
    '# application.yml, Spring Boot 3 with Actuator',
    ...formatComments('#', notesOf(settings)),
    'management:',
    '  endpoint:',
    '    health:',
    '      show-components: when-authorized',
    '      show-details: when-authorized',
    ...(ttl === undefined ? [] : ['      cache:', `        time-to-live: ${wholeDuration(ttl)}`]),
    '      probes:',
    '        enabled: true',
    '      status:',
    '        order: down, out-of-service, degraded, up, unknown',
    '        http-mapping:',
    '          down: 503',
    '          out-of-service: 503',
    '          degraded: 200',
    '      group:',
    '        liveness:',
    `          include: ${joinNames(['livenessState', ...contributors(checks, rules.live)])}`,
    '        readiness:',
    `          include: ${joinNames(['readinessState', ...contributors(checks, rules.ready)])}`,
  ])
}

const shortestInterval = (checks: readonly ExportedCheck[]): number | undefined =>
  checks.length === 0 ? undefined : Math.min(...checks.map(({ interval }) => interval))

const contributors = (checks: readonly ExportedCheck[], reads: CheckScope): readonly string[] =>
  checks
    .filter(({ critical, remote }) => reads === 'all' || !remote || (reads === 'critical' && critical))
    .map(({ name }) => slugify(name))

function notesOf({ checks, rules }: HealthSettings): readonly (string | undefined)[] {
  const others = checks.filter(({ critical }) => !critical).map(({ name }) => slugify(name))
  return [
    'Group members must match the names of your HealthIndicator beans.',
    others.length > 0
      ? `To degrade instead of failing, the indicators of ${joinNames(others)} return the status DEGRADED, ` +
        'which is not built in.'
      : undefined,
    'Checks run sequentially on request. Only /actuator/health is cached: each probe of a group runs its checks.',
    checks.length > 0
      ? 'Timeouts are set in the clients of each dependency: ' +
        `${joinNames(checks.map(({ name, timeout }) => `${slugify(name)} ${wholeDuration(timeout)}`))}.`
      : undefined,
    checks.some(({ rise, fall }) => rise > 1 || fall > 1)
      ? 'Consecutive success and failure thresholds are not supported. Every result applies immediately.'
      : undefined,
    rules.unknown === 'passes' ? undefined : 'Spring Boot returns 200 for UNKNOWN, regardless of the lab setting.',
    `/actuator/health/liveness and /actuator/health/readiness correspond to ${endpointPath.live} and ` +
      `${endpointPath.ready}.`,
  ]
}
