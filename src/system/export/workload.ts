import type { Millis } from '../../base/units.ts'
import { defaultControllerFlags } from '../../engines/autoscaling/hpa/spec.ts'
import { type ProbeConfig, probeDefaults } from '../../engines/health/container.ts'
import { DEFAULT_GRACE_PERIOD } from '../../engines/rollout/termination.ts'
import { applicable, kubernetesName } from '../../formats/export.ts'
import { apiServer } from '../../formats/export-evidence.ts'
import { exportDeployment, MANAGEMENT_PORT } from '../../kits/exporters/deployment.ts'
import type { SharedExporter } from '../../kits/exporters/exporter.ts'
import { formatDecimal } from '../../kits/exporters/format.ts'
import { formatHpa } from '../../kits/exporters/hpa.ts'
import { filterGuessed } from '../format/guesses.ts'
import type { Amount, ServiceSpec } from '../format/types.ts'
import { hpaSpec } from '../model/controllers/autoscaler.ts'
import type { System } from '../model/system.ts'
import type { ServiceNode } from '../model/topology.ts'
import { bindExporters, type SystemExporter } from './bind.ts'

/** The settings of a Deployment that an import can guess. */
const guessable = ['replicas', 'cores', 'startupTime'] as const

interface ExportedWorkload {
  readonly service: ServiceSpec
  /** Settings that are still guessed. Applying them would resize the real workload, so they are left out. */
  readonly guessed: readonly (typeof guessable)[number][]
}

const coresOf = ({ guessed, service }: ExportedWorkload): number | undefined =>
  guessed.includes('cores') ? undefined : service.cores

/** Kubernetes accepts only whole percentages, and rejects a strategy in which both amounts are 0. */
const formatAmount = ({ percent, value }: Amount): string =>
  percent ? `${value && Math.max(1, Math.round(100 * value))}%` : String(value)

/** Probes every second, so that a pod is ready as soon as in the simulation, and allows twice the startup time. */
const assumedStartupProbe = (startupTime: Millis): ProbeConfig => ({
  ...probeDefaults,
  period: 1000,
  failureThreshold: Math.max(10, Math.ceil((2 * startupTime) / 1000)),
})

const formatCpu = (cores: number): string => `cpu: ${Math.ceil(Number(formatDecimal(1000 * cores)))}m`

/** Kubernetes rejects a CPU request above the limit. Returns the factor by which the exports lower it, or 1. */
const excessRequestOf = (workload: ExportedWorkload): number =>
  Math.max(1, (workload.service.cpuRequest ?? 0) / (coresOf(workload) ?? Infinity))

const LOWERED_REQUEST =
  'The CPU request is lowered to the limit, which it may not exceed. An HPA’s target is raised to match.'

/** Kubernetes rejects a sleep beyond the grace period. The simulation cuts it short at the same time. */
function preStopLines({
  preStop = 0,
  terminationGracePeriod: grace = DEFAULT_GRACE_PERIOD,
}: ServiceSpec): readonly string[] {
  const seconds = Math.ceil(Math.min(preStop, grace) / 1000)
  return applicable(
    preStop > grace &&
      '# The preStop sleep is cut to the grace period, which leaves no time to shut down. Raise that period.',
    seconds > 0 && `lifecycle: { preStop: { sleep: { seconds: ${seconds} } } }`,
  )
}

function hpaText(workload: ExportedWorkload, name = ''): string {
  const autoscaler = workload.service.autoscaler!
  const factor = autoscaler.metric === 'cpu' ? excessRequestOf(workload) : 1
  const spec = hpaSpec({ ...autoscaler, target: factor * autoscaler.target })
  return formatHpa(spec, applicable(factor > 1 && LOWERED_REQUEST), name, 'busy_workers_ratio')
}

function deploymentText(workload: ExportedWorkload, name = ''): string {
  const { guessed, service } = workload
  const { autoscaler, livenessProbe, readinessProbe, replicas, rollingUpdate, startupProbe } = service
  const grace = service.terminationGracePeriod
  const startupTime = guessed.includes('startupTime') ? 0 : service.startupTime
  const cores = coresOf(workload)
  const isLowered = excessRequestOf(workload) > 1
  const request = isLowered ? cores : (service.cpuRequest ?? cores)
  const isBlocked = rollingUpdate?.maxSurge.value === 0 && rollingUpdate.maxUnavailable.value === 0
  const memory = service.memory && `memory: ${Math.ceil(service.memory.limit)}Mi`
  const limits = applicable(cores !== undefined && formatCpu(cores), memory)
  const resources = applicable(
    request !== undefined && `requests: { ${formatCpu(request)} }`,
    limits.length > 0 && `limits: { ${limits.join(', ')} }`,
  )
  return exportDeployment({
    name: kubernetesName(name),
    probes: {
      ...(startupProbe === undefined && startupTime > 0 && { startup: assumedStartupProbe(startupTime) }),
      ...(startupProbe && { startup: { ...probeDefaults, ...startupProbe } }),
      ...(readinessProbe && { readiness: { ...probeDefaults, ...readinessProbe } }),
      ...(livenessProbe && { liveness: { ...probeDefaults, ...livenessProbe } }),
    },
    failsDuringStartup: { startup: startupTime, liveness: startupTime },
    ...(grace !== undefined && { grace }),
    separatePorts: {
      startup: (startupProbe || undefined)?.separatePort,
      readiness: readinessProbe?.separatePort,
      liveness: livenessProbe?.separatePort,
    },
    rules: { live: livenessProbe?.checkDependencies ? 'critical' : 'own' },
    specLines: applicable(
      autoscaler
        ? '# replicas is omitted so that applying this file does not override the HPA.'
        : !guessed.includes('replicas') && `replicas: ${replicas}`,
      rollingUpdate && 'strategy:',
      rollingUpdate && '  rollingUpdate:',
      rollingUpdate && `    maxSurge: ${formatAmount(rollingUpdate.maxSurge)}`,
      rollingUpdate && `    maxUnavailable: ${isBlocked ? 1 : formatAmount(rollingUpdate.maxUnavailable)}`,
    ),
    containerLines: applicable(
      '# Replace the image, and the paths and ports of any probes, with your own.',
      resources.length > 0 && `resources: { ${resources.join(', ')} }`,
      isLowered && `# ${LOWERED_REQUEST}`,
      cores !== undefined &&
        service.cpuRequest === undefined &&
        '# The CPU request equals the limit, as simulated. Compare the resources with your own before you apply them.',
      autoscaler?.metric === 'backlog' &&
        '# Add RABBITMQ_URL to env. The KEDA export reads the address of the management API from it.',
      ...preStopLines(service),
    ),
  })
}

const deployment: SharedExporter<ExportedWorkload> = {
  key: 'deployment',
  label: 'Kubernetes Deployment',
  evidence: apiServer,
  language: 'yaml',
  text: deploymentText,
  limitations({ guessed, service: { livenessProbe, readinessProbe, startupProbe } }) {
    const probes = [startupProbe || undefined, readinessProbe, livenessProbe]
    return applicable(
      probes.some((probe) => probe?.checkDependencies) &&
        'The application must implement the health endpoint’s dependency checks.',
      probes.some((probe) => probe?.separatePort) &&
        `The application must serve the health endpoint on port ${MANAGEMENT_PORT}, with its own thread. ` +
          'Such a probe can pass while the main port is broken.',
      guessed.length > 0 && `Guessed values are left out. Set ${guessed.join(', ')} and export again.`,
    )
  },
}

const hpa: SharedExporter<ExportedWorkload> = {
  key: 'hpa',
  label: 'Kubernetes HPA',
  evidence: apiServer,
  language: 'yaml',
  text: hpaText,
  limitations(workload) {
    const { metric, period } = workload.service.autoscaler!
    return applicable(
      period !== defaultControllerFlags.syncPeriod &&
        'The sync period is a controller flag, which a manifest cannot set.',
      metric === 'cpu' &&
        (workload.service.cpuRequest ?? coresOf(workload)) === undefined &&
        'Kubernetes measures CPU against the container’s request. Declare cpuRequest or cores to simulate and export one.',
    )
  },
}

const probeKeys = ['period', 'timeout', 'failureThreshold', 'successThreshold', 'initialDelay', 'separatePort']

function listExpressed({ guessed, service }: ExportedWorkload, format: string): readonly string[] {
  if (format === 'hpa') return ['min', 'max', 'metric', 'target', 'scaleDownWindow'].map((key) => `autoscaler.${key}`)
  const isLeftOut = { replicas: service.autoscaler, cores: false, startupTime: service.startupProbe !== undefined }
  return [
    ...guessable.filter((key) => !guessed.includes(key) && !isLeftOut[key]),
    ...applicable(excessRequestOf({ guessed, service }) === 1 && 'cpuRequest'),
    'memory.limit',
    'preStop',
    'terminationGracePeriod',
    'rollingUpdate',
    ...probeKeys.flatMap((key) => [`startupProbe.${key}`, `readinessProbe.${key}`, `livenessProbe.${key}`]),
  ]
}

/** Whether to export an HPA. A backlog autoscaler is exported separately, as a KEDA ScaledObject. */
const hasHpa = ({ autoscaler }: ServiceSpec): boolean => autoscaler !== undefined && autoscaler.metric !== 'backlog'

/** Exports a service's Deployment, and its autoscaler if it has one. */
export const createWorkloadExporters = (system: System, { index, name }: ServiceNode): readonly SystemExporter[] =>
  bindExporters(system, hasHpa(system.spec.services[index]!) ? [deployment, hpa] : [deployment], {
    owner: { key: name, scope: name },
    service: name,
    path: name,
    title: name,
    settingsOf({ spec }, _, params) {
      const keys = guessable.map((key) => `${name}.${key}`)
      const found = filterGuessed(system.spec, params, keys)
      return { service: spec.services[index]!, guessed: guessable.filter((key) => found.includes(`${name}.${key}`)) }
    },
    expresses: listExpressed,
  })
