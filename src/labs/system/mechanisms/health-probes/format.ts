import { formatDuration } from '../../../../base/units.ts'
import { probeDefaults } from '../../../../engines/health/container.ts'
import { usesCpu } from '../../spec/cpu.ts'
import { duration, flag, integer, type Section } from '../../spec/field.ts'
import { UNLIMITED } from '../../spec/limits.ts'
import { listCheckedCalls } from '../../spec/operations.ts'
import type { ProbeSpec, ServiceSpec } from '../../spec/types.ts'
import type { Finding } from '../../spec/warnings/finding.ts'
import type { ServiceFormat } from '../format.ts'

const probe = <Extra extends Section['fields']>(label: string, help: string, extraFields: Extra) => ({
  label,
  help,
  fields: {
    period: duration(`${label} period`, 'The time between probes.', {
      default: probeDefaults.period,
      min: 1000,
      realKey: 'periodSeconds',
    }),
    timeout: duration(`${label} timeout`, 'A probe fails if it has no response after this time.', {
      default: probeDefaults.timeout,
      min: 1,
      realKey: 'timeoutSeconds',
    }),
    failureThreshold: integer(`${label} failure threshold`, 'Consecutive failed probes before Kubernetes acts.', {
      default: probeDefaults.failureThreshold,
      realKey: 'failureThreshold',
    }),
    ...extraFields,
    initialDelay: duration(`${label} initial delay`, 'How long after a container starts the probe is suspended.', {
      default: probeDefaults.initialDelay,
      advanced: true,
      realKey: 'initialDelaySeconds',
    }),
    checkDependencies: flag(
      `${label} checks dependencies`,
      'The health endpoint makes the same calls as a request, and fails if a required one fails.',
    ),
    separatePort: flag(
      `${label} on a separate port`,
      'The health endpoint has its own thread, so the probe needs no worker. It still needs CPU.',
      { realKey: 'management.server.port' },
    ),
  },
})

const successThreshold = integer(
  'Readiness probe success threshold',
  'Consecutive passed probes before a replica is ready.',
  {
    default: probeDefaults.successThreshold,
    max: 100,
    advanced: true,
    realKey: 'successThreshold',
  },
)

function findIneffective(service: ServiceSpec, key: 'readinessProbe' | 'livenessProbe'): Finding[] {
  const calls = listCheckedCalls(service)
  const { cores, startupTime, workers, [key]: probe } = service
  const { checkDependencies, initialDelay, separatePort } = probe!
  const canFail =
    workers < UNLIMITED || (cores !== undefined && usesCpu(service)) || (checkDependencies && calls.length > 0)
  return [
    // A bad release can fail a readiness probe.
    key === 'livenessProbe' &&
      !canFail && [
        key,
        'The liveness probe cannot fail: it waits for no worker, core or call. Set “workers” or “cores”.',
      ],
    checkDependencies &&
      calls.length === 0 && [
        `${key}.checkDependencies`,
        '“checkDependencies” has no effect: the service makes no calls.',
      ],
    separatePort &&
      workers === UNLIMITED && [
        `${key}.separatePort`,
        '“separatePort” has no effect: with unlimited workers, the probe never waits for one.',
      ],
    initialDelay > 0 &&
      initialDelay <= startupTime && [
        `${key}.initialDelay`,
        `“initialDelay” has no effect in the simulation, ` +
          `which suspends probes for the startup time of ${formatDuration(startupTime)}.`,
      ],
  ]
}

export const readinessFormat: ServiceFormat<ProbeSpec> = {
  section: probe('Readiness probe', 'A replica that fails this probe receives no traffic until it passes again.', {
    successThreshold,
  }),
  warnings: (service) => findIneffective(service, 'readinessProbe'),
}

export const livenessFormat: ServiceFormat<Omit<ProbeSpec, 'successThreshold'>> = {
  section: probe('Liveness probe', 'A replica that fails this probe is restarted.', {}),
  warnings: (service) => findIneffective(service, 'livenessProbe'),
}
