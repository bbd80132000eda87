import { formatDuration } from '../../../base/units.ts'
import { probeDefaults } from '../../../engines/health/container.ts'
import { usesCpu } from '../../format/cpu.ts'
import { duration, flag, integer, type Section } from '../../format/field.ts'
import { UNLIMITED } from '../../format/limits.ts'
import { listCheckedCalls } from '../../format/operations.ts'
import type { FaultSpec, ProbeSpec, ServiceSpec } from '../../format/types.ts'
import type { Finding } from '../../format/warnings/finding.ts'
import type { ServiceFormat } from '../format.ts'

const probe = <Extra extends Section['fields']>(
  label: string,
  help: string,
  extraFields: Extra,
  mostFailures = 10,
) => ({
  label,
  help,
  fields: {
    period: duration(`${label} period`, 'The time between probes.', {
      default: probeDefaults.period,
      min: 1000,
      usual: [2000, 30_000],
      realKey: 'periodSeconds',
    }),
    timeout: duration(`${label} timeout`, 'A probe fails if it has no response after this time.', {
      default: probeDefaults.timeout,
      min: 1,
      usual: [1000, 10_000],
      realKey: 'timeoutSeconds',
    }),
    failureThreshold: integer(`${label} failure threshold`, 'Consecutive failed probes before Kubernetes acts.', {
      default: probeDefaults.failureThreshold,
      usual: [2, mostFailures],
      realKey: 'failureThreshold',
    }),
    ...extraFields,
    initialDelay: duration(`${label} initial delay`, 'How long after a container starts the probe is suspended.', {
      default: probeDefaults.initialDelay,
      advanced: true,
      usual: [0, 300_000],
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
    usual: [1, 3],
    realKey: 'successThreshold',
  },
)

type ProbeKey = 'startupProbe' | 'readinessProbe' | 'livenessProbe'

/** Warns about a probe that can reach its failure threshold while the process is still starting. */
function checkStartupKill({ startupTime, ...service }: ServiceSpec, key: ProbeKey): Finding {
  const probe = service[key]
  if (!probe || key !== (service.startupProbe === false ? 'livenessProbe' : 'startupProbe')) return undefined
  const earliest = probe.initialDelay + (probe.failureThreshold - 1) * probe.period
  const outcome =
    earliest + probe.period <= startupTime ? 'No new or restarted replica can start' : 'Some replicas cannot start'
  const fix = key === 'startupProbe' ? 'Raise its “failureThreshold”.' : 'Add a “startupProbe”.'
  return (
    earliest < startupTime && [
      key,
      `${outcome}: this probe kills a container after ${formatDuration(earliest)} to ` +
        `${formatDuration(earliest + probe.period)}, but startup takes ${formatDuration(startupTime)}. ${fix}`,
      { kind: 'killsStartup', keys: ['startupProbe'] },
    ]
  )
}

/** Warns if the startup probe that an omitted key stands for protects a release that would fail in Kubernetes. */
export function checkAssumedStartupProbe(service: ServiceSpec, faults: readonly FaultSpec[]): Finding {
  const { name, readinessProbe, rollingUpdate, startupProbe, startupTime } = service
  const isReleased = faults.some((fault) => fault.service === name && ['deploy', 'badRelease'].includes(fault.kind))
  if (startupProbe !== undefined || startupTime === 0 || !(isReleased || rollingUpdate)) return undefined
  const isKilled = checkStartupKill({ ...service, startupProbe: false }, 'livenessProbe')
  if (readinessProbe && !isKilled) return undefined
  const outcome = isKilled ? 'the liveness probe can kill a new replica' : 'a new replica gets requests'
  return [
    'startupTime',
    `A startup probe is assumed. Without one, ${outcome} during its startup of ${formatDuration(startupTime)}. ` +
      'Declare “startupProbe”, or set it to false if there is none.',
    { kind: 'assumesStartupProbe', keys: [] },
  ]
}

function findIneffective(service: ServiceSpec, key: ProbeKey): Finding[] {
  const calls = listCheckedCalls(service)
  const { cores, startupProbe, startupTime, workers, [key]: probe } = service
  const { checkDependencies, initialDelay, separatePort } = probe as ProbeSpec
  const canFail =
    (startupProbe === false && startupTime > initialDelay) ||
    workers < UNLIMITED ||
    (cores !== undefined && usesCpu(service)) ||
    (checkDependencies && calls.length > 0)
  return [
    checkStartupKill(service, key),
    // Only liveness probes get this warning, because a bad release can always fail a readiness probe.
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
      startupProbe !== false &&
      key !== 'startupProbe' &&
      initialDelay <= startupTime && [
        `${key}.initialDelay`,
        `“initialDelay” has no effect in the simulation, ` +
          `which suspends probes for the startup time of ${formatDuration(startupTime)}.`,
      ],
  ]
}

export const startupFormat: ServiceFormat<Omit<ProbeSpec, 'successThreshold'>> = {
  section: {
    ...probe(
      'Startup probe',
      'The other probes wait until this one passes, and a replica that fails it is restarted. ' +
        'If `startupProbe` is omitted, they wait for exactly the startup time.',
      {},
      // The threshold must cover the whole startup.
      1000,
    ),
    whenFalse: 'There is no startup probe, so the other probes run while a replica starts, as in Kubernetes.',
  },
  warnings: (service, { getsMessages }) => [
    ...findIneffective(service, 'startupProbe'),
    // The port does matter if work can arrive before the probe passes: a consumer takes messages as soon as it listens,
    // and a stale endpoint can send requests to a restarted replica.
    (service.startupProbe as ProbeSpec).separatePort &&
      service.workers < UNLIMITED &&
      !getsMessages &&
      !service.endpointDelay && [
        'startupProbe.separatePort',
        '“separatePort” has no effect: a replica gets no requests until its startup probe passes, so its workers are free.',
      ],
  ],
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
