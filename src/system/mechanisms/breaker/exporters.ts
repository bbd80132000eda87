import { defaultBreakerOptions } from '../../../engines/circuit-breaker/profile.ts'
import { applicable } from '../../../formats/export.ts'
import { breakerExporters } from '../../../kits/exporters/breaker/index.ts'
import type { BreakerExportSettings } from '../../../kits/exporters/breaker/translation.ts'
import { bindExporters, type SystemExporter } from '../../export/bind.ts'
import { attemptRate, nominalRate, replicasOf } from '../../export/load.ts'
import { clusterScopeOf } from '../../export/scope.ts'
import { trafficKey } from '../../format/settings.ts'
import type { CallSpec } from '../../format/types.ts'
import type { Plan } from '../../model/plan.ts'
import type { System } from '../../model/system.ts'
import { type Edge, edgeSpec } from '../../model/topology.ts'
import { loadSetting } from '../closed-loop/settings.ts'
import { attemptTimeout, failsOnRateLimit, isMesh, routingLimitations } from '../retry/exporters.ts'
import { breakerOptionsOf, breakerSettingsOf } from './settings.ts'

function settingsOf(plan: Plan, edge: Edge): BreakerExportSettings {
  const call = edgeSpec(plan.spec, edge) as CallSpec
  const breaker = call.breaker!
  const callers = replicasOf(plan.spec.services[edge.from]!)
  return {
    ...breakerSettingsOf(breaker),
    ...defaultBreakerOptions,
    ...breakerOptionsOf(breaker),
    profile: breaker.profile,
    callTimeout: attemptTimeout(call),
    arrivalRate: Number((nominalRate(plan, edge) / callers).toPrecision(3)),
    attemptRate: Number((attemptRate(plan, edge) / callers).toPrecision(3)),
    callers,
    hosts: replicasOf(plan.spec.services[edge.to]!),
    balancer: call.balancer,
    cluster: clusterScopeOf(plan, edge),
    fallback: call.optional,
    clientErrors: 0,
    countsConnectionErrors: true,
    countsTimeouts: true,
    countsServerErrors: true,
    countsClientErrors: false,
    countsRateLimited: failsOnRateLimit(plan, edge),
  }
}

function listExpressed({ profile, window }: BreakerExportSettings, format: string): readonly string[] {
  const common = ['breaker.profile', 'breaker.failures', 'breaker.openWait']
  if (format === 'istio') return [...common, 'balancer']
  const rule = [...common, 'breaker.failureRate']
  if (format === 'envoy') return [...rule, 'balancer']
  // When a count-based window is exported as a time-based one, `minimumCalls` is capped at half the window size.
  const keepsMinimum = format === 'resilience4j' || profile !== 'resilience4j' || window === 'time'
  return applicable(
    ...rule,
    'breaker.window',
    'breaker.windowCalls',
    'timeout',
    'rateLimitResponse',
    keepsMinimum && 'breaker.minimumCalls',
    format === 'resilience4j' && 'breaker.probes',
    format === 'opossum' && 'optional',
  )
}

/** Exports a call's circuit breaker. Each calling replica runs its own copy of the file. */
export function createBreakerExporters(system: System, edge: Edge): readonly SystemExporter[] {
  const { services, traffic } = system.spec
  const { breaker, to } = edgeSpec(system.spec, edge) as CallSpec
  const load = [
    ...traffic.map((source, index) => `${trafficKey(index)}.${loadSetting(source)}`),
    `${services[edge.from]!.name}.replicas`,
  ]
  const convertsWindow = breaker!.window === undefined
  return bindExporters(system, breakerExporters, {
    owner: edge,
    service: to,
    path: `${edge.key}.breaker`,
    title: `${edge.title} breaker`,
    settingsOf: (plan) => settingsOf(plan, edge),
    expresses: listExpressed,
    sizedBy(format) {
      if (isMesh(format)) return [...load, `${to}.replicas`]
      return convertsWindow && format !== 'resilience4j' ? load : []
    },
    limitations: (plan, format) => (isMesh(format) ? routingLimitations(plan, edge, format) : []),
  })
}
