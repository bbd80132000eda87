import { formatCount, type Millis } from '../../../../base/units.ts'
import { bars, counter, series } from '../../../../contract/declare.ts'
import type { Curves, SideEffect } from '../../../../contract/fault-response.ts'
import type { Plan, ServicePlan } from '../../model/plan.ts'
import type { ProbeSpec } from '../../spec/types.ts'
import { plainTitle } from '../../titles.ts'
import { CYCLES, last } from '../curves.ts'
import type { ServiceMechanism } from '../mechanism.ts'

const detectionTime = (probe: ProbeSpec | undefined): Millis =>
  probe ? probe.initialDelay + probe.period * probe.failureThreshold + probe.timeout : 0

function sideEffects(_: Plan, service: ServicePlan): readonly SideEffect[] {
  const { livenessProbe, readinessProbe } = service.spec
  const name = plainTitle(service)
  const restarts = `${service.name}.restarts`
  const ready = `${service.name}.ready`
  const probeFailures = `${service.name}.probeFailures`
  const failedProbes = (run: Curves, baseline: Curves): boolean =>
    last(run(probeFailures)) > last(baseline(probeFailures))
  const restarting: SideEffect = {
    probes: [restarts, probeFailures],
    describe(run, baseline) {
      const count = last(run(restarts)) - last(baseline(restarts))
      return count > 0 && failedProbes(run, baseline)
        ? `Probes of ${name} failed, and it had ${formatCount(count, 'restarts')}.`
        : undefined
    },
  }
  const unready: SideEffect = {
    probes: [ready, probeFailures],
    describe: (run, baseline) =>
      failedProbes(run, baseline) && run(ready).includes(0) && !baseline(ready).includes(0)
        ? `Failed probes left ${name} without a ready replica.`
        : undefined,
  }
  return [...(livenessProbe ? [restarting] : []), ...(readinessProbe ? [unready] : [])]
}

export const healthProbes: ServiceMechanism = {
  isIn: ({ livenessProbe, readinessProbe }) => (livenessProbe ?? readinessProbe) !== undefined,
  probes: (_, { index, title }) => ({
    probeFailures: counter(`${title}: failed probes`, '', ({ services }) => services[index]!.workload.probeFailures),
  }),
  charts: (_, { name }) => [
    bars(
      `${name}.health`,
      'Health probes',
      'per second',
      'No probe has failed.',
      [series(`${name}.probeFailures`, 'failed probes', 'caution'), series(`${name}.restarts`, 'restarts', 'failed')],
      { floor: 1 },
    ),
  ],
  reactions(_, service) {
    const { livenessProbe, readinessProbe, startupTime } = service.spec
    const name = plainTitle(service)
    return [
      [CYCLES * detectionTime(readinessProbe), `the readiness probe of ${name}`],
      [livenessProbe ? CYCLES * detectionTime(livenessProbe) + startupTime : 0, `the liveness probe of ${name}`],
    ]
  },
  sideEffects,
}
