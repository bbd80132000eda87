import type { CheckVerdict } from './check.ts'

/** Overall health of a service. */
export type HealthStatus = 'healthy' | 'degraded' | 'unhealthy'

/**
 * How a check with a missing or stale result affects overall health. It counts as failed (`fails`), degrades the
 * service even if critical (`degrades`), or is ignored as in Spring Boot (`passes`).
 */
export type UnknownCheckPolicy = 'fails' | 'degrades' | 'passes'

/** The fields of a check that aggregation needs. */
export interface CheckSummary {
  readonly verdict: CheckVerdict
  readonly critical: boolean
}

/** Overall health and the check counts behind it. */
export interface AggregateHealth {
  readonly status: HealthStatus
  /** Number of critical checks. The failing counts include unknown checks only under the `fails` policy. */
  readonly critical: number
  readonly criticalFailing: number
  readonly others: number
  readonly othersFailing: number
  /** Number of checks with a missing or stale result. */
  readonly unknown: number
}

/**
 * A service is unhealthy if a critical check fails, degraded if only non-critical checks fail, and otherwise healthy.
 */
export function aggregateHealth(checks: readonly CheckSummary[], unknownRule: UnknownCheckPolicy): AggregateHealth {
  const counts = {
    status: 'healthy' as HealthStatus,
    critical: 0,
    criticalFailing: 0,
    others: 0,
    othersFailing: 0,
    unknown: 0,
  }
  for (const { verdict, critical } of checks) {
    const failing = verdict === 'fail' || (verdict === 'unknown' && unknownRule === 'fails')
    if (verdict === 'unknown') counts.unknown += 1
    if (critical) {
      counts.critical += 1
      if (failing) counts.criticalFailing += 1
    } else {
      counts.others += 1
      if (failing) counts.othersFailing += 1
    }
  }
  counts.status = statusOf(counts, unknownRule)
  return counts
}

function statusOf(counts: Omit<AggregateHealth, 'status'>, unknownRule: UnknownCheckPolicy): HealthStatus {
  if (counts.criticalFailing > 0) return 'unhealthy'
  if (counts.othersFailing > 0) return 'degraded'
  return counts.unknown > 0 && unknownRule === 'degrades' ? 'degraded' : 'healthy'
}

/** HTTP status codes. Degraded returns 200, so load balancers treat it as healthy. */
export const httpStatus: Readonly<Record<HealthStatus, number>> = { healthy: 200, degraded: 200, unhealthy: 503 }

/** Status labels shown on the dashboard. */
export const statusLabels: Readonly<Record<HealthStatus, string>> = {
  healthy: 'OK',
  degraded: 'DEGRADED',
  unhealthy: 'FAIL',
}
