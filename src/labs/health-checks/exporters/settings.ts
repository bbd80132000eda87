import type { Millis } from '../../../base/units.ts'
import type { ProbeConfig, ProbeKind } from '../../../engines/health/container.ts'
import type { EndpointRules, ServiceCheck } from '../../../engines/health/endpoint.ts'
import type { OutlierConfig } from '../../../engines/health/outlier.ts'

/** The settings of one health check that exporters need. */
export interface ExportedCheck extends Pick<ServiceCheck, 'name' | 'critical' | 'remote'> {
  readonly interval: Millis
  readonly timeout: Millis
  readonly rise: number
  readonly fall: number
  /** Lifetime of a cached result. 0 disables expiry. */
  readonly staleAfter: Millis
}

/** The active checks of the load balancer. */
export interface ExportedBalancer {
  readonly interval: Millis
  /** Maximum random deviation from the interval, as a fraction from 0 to 1. */
  readonly jitter: number
  readonly timeout: Millis
  readonly rise: number
  readonly fall: number
  /** Below this fraction of available hosts, traffic goes to all hosts. 0 disables panic mode. */
  readonly panicThreshold: number
  /** Absent when outlier detection is off. */
  readonly outliers?: OutlierConfig
}

/** Input to the health check exporters. */
export interface HealthSettings {
  readonly service: string
  /** Contains only the enabled probes. */
  readonly probes: Readonly<Partial<Record<ProbeKind, ProbeConfig>>>
  /** For how long after a container starts each kind of probe fails. */
  readonly failsDuringStartup?: Readonly<Partial<Record<ProbeKind, Millis>>>
  /** Termination grace period. If absent, the target system's default applies. */
  readonly grace?: Millis
  readonly checks: readonly ExportedCheck[]
  readonly rules: EndpointRules
  readonly balancer: ExportedBalancer
}

export const roundToThousandths = (value: number): number => Number(value.toFixed(3))

/** Converts a name to an identifier that needs no quoting in configuration files. */
export const slugify = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '') || 'check'

export const joinNames = (names: readonly string[]): string => names.join(', ')
