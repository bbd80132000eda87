import { choice, durationParam, group, notBelow, numberParam, toggle } from '../../../contract/declare.ts'
import type { Params, ParamValues } from '../../../contract/param.ts'
import { successThresholdLimits } from './limits.ts'

/** Whether routing is based on an enabled readiness probe. */
export const usesReadinessProbe = (params: ParamValues): boolean =>
  params['rotationBy'] === 'readiness' && params['readyReads'] !== 'none'
const hasLivenessProbe = (params: ParamValues): boolean => params['liveReads'] !== 'none'
const hasStartupProbe = (params: ParamValues): boolean => params['startupProbe'] === true

const MINUTE = 60_000

// The ranges cover real configurations: 15-minute startups, a threshold of 184 failures, and periods of several
// minutes.
const period = (what: string) =>
  durationParam(10_000, `${what} period`, `Time between ${what.toLowerCase()} probes (periodSeconds).`, {
    min: 500,
    max: 10 * MINUTE,
    step: 100,
  })

const timeout = (what: string) =>
  durationParam(
    1000,
    `${what} timeout`,
    `A ${what.toLowerCase()} probe fails if the response takes this long or longer (timeoutSeconds).`,
    { min: 100, max: 5 * MINUTE, step: 100, advanced: true },
  )

const failures = (what: string, effect: string, max = 20) =>
  numberParam(
    3,
    '',
    `${what} failure threshold`,
    `Consecutive ${what.toLowerCase()} probe failures that ${effect} (failureThreshold).`,
    { min: 1, max, scale: 'log' },
  )

const delay = (what: string) =>
  durationParam(
    0,
    `${what} delay`,
    `Time from pod start until ${what.toLowerCase()} probes begin (initialDelaySeconds).`,
    { min: 0, max: 30 * MINUTE, step: 500, advanced: true },
  )

const readiness = group(
  'mechanism',
  {
    readyPeriod: period('Readiness'),
    readyFall: failures('Readiness', 'take a pod out of rotation'),
    readyRise: numberParam(
      1,
      '',
      'Readiness success threshold',
      'Consecutive readiness probe successes that return a pod to rotation (successThreshold).',
      { min: 1, max: 100, scale: 'log', advanced: true, limits: successThresholdLimits },
    ),
    readyTimeout: timeout('Readiness'),
    readyDelay: delay('Readiness'),
  },
  { shownWhen: usesReadinessProbe },
)

const liveness = group(
  'mechanism',
  {
    livePeriod: period('Liveness'),
    liveFall: failures('Liveness', 'restart the pod'),
    liveTimeout: timeout('Liveness'),
    liveDelay: delay('Liveness'),
  },
  { shownWhen: hasLivenessProbe },
)

const startup = group(
  'mechanism',
  {
    startupPeriod: period('Startup'),
    startupFall: failures('Startup', 'restart the pod', 1000),
    startupTimeout: timeout('Startup'),
    startupDelay: delay('Startup'),
  },
  { advanced: true, shownWhen: hasStartupProbe },
)

/** Kubernetes probe and restart settings. Probe timings use the Kubernetes defaults. */
export const orchestratorParams = {
  ...group('mechanism', {
    readyReads: choice(
      'critical',
      'Readiness scope',
      'Which checks /health/ready depends on.',
      {
        none: ['Off', 'No readiness probe. Every running pod receives traffic.', 'caution'],
        own: ['Process', 'Checks only the process, so a dependency outage does not remove pods.'],
        critical: ['Critical', 'Checks the process and its critical dependencies.'],
        all: ['All', 'Includes every check. Non-critical failures only degrade the service.'],
      },
      { as: 'menu' },
    ),
    liveReads: choice(
      'own',
      'Liveness scope',
      'Which checks /health/live depends on. A pod that keeps failing it is restarted.',
      {
        none: ['Off', 'No liveness probe. A pod restarts only if its process exits.'],
        own: ['Process', 'Checks only the process.'],
        critical: ['Critical', 'Also checks critical dependencies, so an outage restarts every pod.', 'caution'],
        all: ['All', 'Includes every check. Non-critical failures only degrade the service.', 'caution'],
      },
      { as: 'menu' },
    ),
  }),
  ...readiness,
  ...liveness,
  ...group('mechanism', {
    startupProbe: toggle(
      false,
      'Startup probe',
      'Suspends liveness and readiness probes until /health/startup succeeds (startupProbe). Changing it ' +
        'restarts the run.',
      { advanced: true, restarts: true },
    ),
  }),
  ...startup,
  ...group('mechanism', {
    shallowProbes: choice(
      'none',
      'Shallow probes',
      'Which probes only check a port (tcpSocket), a file or a process ID. This affects only the breaking points.',
      {
        none: ['None', 'Every probe waits for a response.'],
        liveness: ['Liveness', 'A stalled process passes liveness.'],
        readiness: ['Readiness', 'A stalled process passes readiness.'],
        both: ['Both', 'A stalled process passes both.'],
      },
      { as: 'menu', advanced: true },
    ),
  }),
  ...group(
    'mechanism',
    {
      grace: durationParam(
        2000,
        'Shutdown time',
        'How long a killed process runs on. Kubernetes allows up to terminationGracePeriodSeconds, by default 30 s.',
        {
          min: 0,
          max: 60 * MINUTE,
          step: 500,
        },
      ),
      backOffFirst: durationParam(
        10_000,
        'Initial restart backoff',
        'Delay before the second restart (CrashLoopBackOff). ' +
          'The first restart is immediate, and each later delay doubles.',
        { min: 0, max: MINUTE, step: 500 },
      ),
      backOffLongest: durationParam(
        300_000,
        'Max restart backoff',
        'Upper limit on the restart delay. The backoff resets after a pod runs for 10 min.',
        { min: 1000, max: 10 * MINUTE, step: 1000, within: notBelow('backOffFirst') },
      ),
    },
    { advanced: true },
  ),
} as const satisfies Params
