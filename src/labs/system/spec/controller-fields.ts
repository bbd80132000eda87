import { defaultControllerFlags } from '../../../engines/autoscaling/hpa/spec.ts'
import { probeDefaults } from '../../../engines/health/container.ts'
import { duration, type Field, flag, integer, oneOf, ratio, type Section } from './field.ts'
import { MAX_REPLICAS } from './limits.ts'

const replicas = { unit: 'instances', max: MAX_REPLICAS } as const

const autoscaler: Section = {
  label: 'Autoscaler',
  help: 'A Kubernetes Horizontal Pod Autoscaler (HPA) sets the number of replicas.',
  fields: {
    min: integer('Minimum replicas', 'The autoscaler never goes below this number. Defaults to `replicas`.', {
      ...replicas,
      realKey: 'minReplicas',
    }),
    max: integer('Maximum replicas', 'The autoscaler never goes above this number.', {
      ...replicas,
      required: true,
      realKey: 'maxReplicas',
    }),
    metric: oneOf('Scaling metric', 'The utilisation that the autoscaler keeps near its target.', {
      cpu: [
        'CPU',
        'CPU time used, relative to the CPU request or limit. A worker that waits for another service uses none.',
      ],
      workers: ['Busy workers', 'The percentage of workers that hold a request, including those that are waiting.'],
    }),
    target: ratio('Target utilisation', 'The autoscaler adds replicas above this utilisation and removes them below.', {
      default: 0.6,
      min: 0.01,
      realKey: 'averageUtilization',
    }),
    period: duration('Sync period', 'The time between evaluations. Utilisation is averaged over this period.', {
      default: defaultControllerFlags.syncPeriod,
      min: 1000,
      advanced: true,
      realKey: '--horizontal-pod-autoscaler-sync-period',
    }),
    scaleDownWindow: duration(
      'Scale-down stabilization',
      'The autoscaler keeps the highest replica count that it has recommended within this time.',
      { default: defaultControllerFlags.downscaleStabilization, max: 3_600_000, realKey: 'stabilizationWindowSeconds' },
    ),
  },
}

const probe = (label: string, help: string, extraFields: Section['fields'] = {}): Section => ({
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

const amount = (label: string, help: string, realKey: string): Field => ({
  kind: 'amount',
  label,
  help,
  realKey,
  default: { value: 0.25, percent: true },
})

/** The mechanisms of a service that act on its replicas. */
export const controllerSections = {
  autoscaler,
  readinessProbe: probe(
    'Readiness probe',
    'A replica that fails this probe receives no traffic until it passes again.',
    { successThreshold },
  ),
  livenessProbe: probe('Liveness probe', 'A replica that fails this probe is restarted.'),
  rollingUpdate: {
    label: 'Rolling update',
    help: 'A release replaces the replicas gradually, as a Kubernetes Deployment does.',
    fields: {
      maxSurge: amount('Maximum surge', 'Extra replicas allowed during an update.', 'maxSurge'),
      maxUnavailable: amount('Maximum unavailable', 'Replicas that may be missing during an update.', 'maxUnavailable'),
    },
  },
} as const satisfies Readonly<Record<string, Section>>
