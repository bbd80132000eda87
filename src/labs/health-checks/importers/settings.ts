import type { ImportInput, ImportResult } from '../../../contract/tools.ts'
import type { ProbeConfig, ProbeKind } from '../../../engines/health/container.ts'
import { ImportedSettings } from '../../../formats/config/settings.ts'
import { reportNotices } from '../../../formats/syntax/notice.ts'
import { deriveOrigins } from '../../../formats/syntax/origins.ts'
import { type HealthParams, params } from '../params/index.ts'
import type { ImportedProbe, ImportedProbes } from './probes.ts'
import { readProbes } from './probes.ts'

type HealthSettings = ImportedSettings<typeof params>
type NumberName = { [K in keyof HealthParams]: HealthParams[K] extends number ? K : never }[keyof HealthParams]

/** Maps each probe field to its lab parameter. */
const names: Readonly<Record<ProbeKind, Readonly<Record<Exclude<keyof ProbeConfig, 'successThreshold'>, NumberName>>>> =
  {
    startup: {
      initialDelay: 'startupDelay',
      period: 'startupPeriod',
      timeout: 'startupTimeout',
      failureThreshold: 'startupFall',
    },
    liveness: { initialDelay: 'liveDelay', period: 'livePeriod', timeout: 'liveTimeout', failureThreshold: 'liveFall' },
    readiness: {
      initialDelay: 'readyDelay',
      period: 'readyPeriod',
      timeout: 'readyTimeout',
      failureThreshold: 'readyFall',
    },
  }

/** The values of `ImportedProbes` that each parameter is derived from. */
const SOURCES = {
  startupProbe: 'startup',
  liveReads: 'liveness',
  readyReads: 'readiness',
  shallowProbes: 'liveness readiness',
  readyRise: 'readiness.successThreshold',
  grace: 'grace',
  replicas: 'replicas',
  ...Object.fromEntries(
    Object.entries(names).flatMap(([kind, own]) =>
      Object.entries(own).map(([field, name]) => [name, `${kind}.${field}`]),
    ),
  ),
}

/** Sets the lab's parameters for an imported probe. A field that could not be read leaves its parameter unset. */
function putProbe(settings: HealthSettings, kind: ProbeKind, probe: ImportedProbe): void {
  for (const [field, name] of Object.entries(names[kind])) {
    const value = probe[field as keyof ImportedProbe]
    if (value !== undefined) settings.put(name, value)
  }
}

/** Converts probes to lab settings. Routing follows readiness, as in Kubernetes. */
function imported({
  assumed = [],
  candidates,
  grace,
  workload,
  names: choices,
  notices,
  origins,
  probes,
  replicas,
  shallow = [],
}: ImportedProbes): ImportResult<typeof params> {
  const settings = new ImportedSettings(params)
  const { liveness, readiness, startup } = probes
  settings.put('rotationBy', 'readiness')
  settings.put('startupProbe', startup !== undefined)
  settings.put('liveReads', liveness ? 'own' : 'none')
  const isLivenessShallow = shallow.includes('liveness')
  const isReadinessShallow = shallow.includes('readiness')
  settings.put('readyReads', isReadinessShallow ? 'own' : readiness ? 'critical' : 'none')
  if (shallow[0]) settings.put('shallowProbes', shallow[1] ? 'both' : isLivenessShallow ? 'liveness' : 'readiness')
  if (startup) putProbe(settings, 'startup', startup)
  if (liveness) {
    putProbe(settings, 'liveness', liveness)
    if (!isLivenessShallow)
      settings.addNotice(
        'Manifests do not specify which checks an endpoint includes. The lab assumes that liveness checks only the ' +
          'process. If it queries a dependency, set Liveness scope and Check execution.',
      )
  }
  if (readiness) {
    putProbe(settings, 'readiness', readiness)
    if (!isReadinessShallow)
      settings.addNotice('The lab assumes that readiness checks the database. If yours does not, set Readiness scope.')
    if (readiness.successThreshold) settings.put('readyRise', readiness.successThreshold)
  }
  if (grace !== undefined) {
    settings.put('grace', grace)
    settings.addNotice(
      'terminationGracePeriodSeconds is an upper limit, but in the lab every shutdown takes the full period.',
    )
  } else if (liveness ?? startup)
    settings.addNotice(
      'Without terminationGracePeriodSeconds, Kubernetes gives a killed process 30 s to exit. The lab assumes that it ' +
        'exits sooner. If yours ignores SIGTERM, set Shutdown time to 30 s.',
    )
  if (replicas === 0) settings.addNotice('The workload has 0 replicas, so a replica count is assumed.')
  else if (replicas !== undefined) settings.put('replicas', replicas)
  return (
    settings.failure ?? {
      set: settings.set,
      origins: deriveOrigins(origins, SOURCES),
      assumed: [
        ...(liveness && !isLivenessShallow ? ['liveReads'] : []),
        ...(readiness && !isReadinessShallow ? ['readyReads'] : []),
        ...assumed.map(([kind, field]) => names[kind][field]),
      ],
      ...reportNotices([...notices, ...settings.notices]),
      ...(workload && { workload }),
      ...(choices && { names: choices }),
      ...(candidates && { candidates }),
    }
  )
}

/** Imports Kubernetes probes as lab settings. Invalid input returns an error instead of throwing. */
export async function read(input: ImportInput, wanted?: string): Promise<ImportResult<typeof params>> {
  const probes = await readProbes(input, wanted)
  return 'failed' in probes ? probes : imported(probes)
}
