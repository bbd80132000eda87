import { formatDuration, type Millis } from '../../base/units.ts'
import { type ProbeConfig, type ProbeKind, probeKinds } from '../../engines/health/container.ts'
import { type EndpointRules, endpointPath } from '../../engines/health/endpoint.ts'
import { fileText, formatComments } from '../../formats/export.ts'
import { indentLines } from './format.ts'

export interface DeploymentSettings {
  /** A valid Kubernetes name. */
  readonly name: string
  /** Contains only the enabled probes. */
  readonly probes: Readonly<Partial<Record<ProbeKind, ProbeConfig>>>
  /** The probes that use `MANAGEMENT_PORT` instead of the port that serves requests. */
  readonly separatePorts?: Readonly<Partial<Record<ProbeKind, boolean | undefined>>>
  /** For how long after a container starts each kind of probe fails. */
  readonly failsDuringStartup?: Readonly<Partial<Record<ProbeKind, Millis>>>
  /** Termination grace period. If absent, Kubernetes' default applies. */
  readonly grace?: Millis
  readonly rules: Pick<EndpointRules, 'live'>
  /** Further lines of YAML for the Deployment's `spec` and for its container, without indentation. */
  readonly specLines?: readonly string[]
  readonly containerLines?: readonly string[]
}

const MAIN_PORT = 8080
export const MANAGEMENT_PORT = 8081

const pathOf: Readonly<Record<ProbeKind, string>> = {
  startup: endpointPath.startup,
  liveness: endpointPath.live,
  readiness: endpointPath.ready,
}

const inSeconds = (time: Millis, min: number): number => Math.max(min, Math.ceil(time / 1000 - 1e-9))

/** Exports a Kubernetes Deployment with the configured probes. */
export function exportDeployment(settings: DeploymentSettings): string {
  const { containerLines = [], grace, name, probes, separatePorts = {}, specLines = [] } = settings
  return fileText([
    ...formatComments('#', notesOf(settings)),
    'apiVersion: apps/v1',
    'kind: Deployment',
    'metadata:',
    `  name: ${name}`,
    'spec:',
    ...indentLines(specLines, 2),
    '  selector:',
    `    matchLabels: { app: ${name} }`,
    '  template:',
    '    metadata:',
    `      labels: { app: ${name} }`,
    '    spec:',
    grace === undefined ? undefined : `      terminationGracePeriodSeconds: ${inSeconds(grace, 0)}`,
    '      containers:',
    `        - name: ${name}`,
    `          image: ${name}`,
    ...indentLines(containerLines, 10),
    ...probeKinds.flatMap((kind) => probeLines(kind, probes[kind], separatePorts[kind] ? MANAGEMENT_PORT : MAIN_PORT)),
  ])
}

function probeLines(kind: ProbeKind, probe: ProbeConfig | undefined, port: number): readonly string[] {
  if (!probe) return []
  const { initialDelay, period, timeout, successThreshold, failureThreshold } = probe
  const fields = [
    `httpGet: { path: ${pathOf[kind]}, port: ${port} }`,
    `initialDelaySeconds: ${inSeconds(initialDelay, 0)}`,
    `periodSeconds: ${inSeconds(period, 1)}`,
    `timeoutSeconds: ${inSeconds(timeout, 1)}`,
    ...(kind === 'readiness' ? [`successThreshold: ${successThreshold}`] : []),
    `failureThreshold: ${failureThreshold}`,
  ]
  return [`          ${kind}Probe:`, ...fields.map((field) => `            ${field}`)]
}

/** Warns if the probe that runs first can reach its failure threshold before the process has started. */
function startupWarning({ failsDuringStartup = {}, probes }: DeploymentSettings): string | undefined {
  const kind = probes.startup ? 'startup' : 'liveness'
  const probe = probes[kind]
  const startupTime = failsDuringStartup[kind]
  if (!probe || startupTime === undefined) return undefined
  const earliest = 1000 * (inSeconds(probe.initialDelay, 0) + (probe.failureThreshold - 1) * inSeconds(probe.period, 1))
  if (earliest >= startupTime) return undefined
  const outcome = earliest + probe.period < startupTime ? 'no pod will start' : 'some pods will not start'
  return (
    `Warning: the ${kind} probe can kill a container after ${formatDuration(earliest)}, but startup takes ` +
    `${formatDuration(startupTime)}, so ${outcome}. ${probes.startup ? 'Raise its failureThreshold' : 'Add a startupProbe'}.`
  )
}

function notesOf(settings: DeploymentSettings): readonly (string | undefined)[] {
  const { probes, rules } = settings
  const all = probeKinds.flatMap((kind) => probes[kind] ?? [])
  const hasFractions = all.some(({ initialDelay, period, timeout }) =>
    [initialDelay, period, timeout].some((time) => time % 1000 !== 0),
  )
  const { startup, liveness } = probes
  return [
    startupWarning(settings),
    all.length === 0
      ? 'No probes: the container counts as ready as soon as it runs, and only a crash restarts it.'
      : undefined,
    hasFractions ? 'Times are rounded up because Kubernetes accepts only whole seconds.' : undefined,
    (liveness?.successThreshold ?? 1) > 1 || (startup?.successThreshold ?? 1) > 1
      ? 'The success threshold is omitted for liveness and startup probes because it must be 1.'
      : undefined,
    rules.live === 'own'
      ? undefined
      : `${endpointPath.live} checks dependencies, so a dependency outage restarts every replica.`,
  ]
}
