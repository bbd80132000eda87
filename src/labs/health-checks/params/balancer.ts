import { choice, durationParam, group, numberParam, ratioParam, toggle } from '../../../contract/declare.ts'
import type { Option, ParamValues } from '../../../contract/param.ts'
import { type CheckProfile, checkProfiles } from '../../../engines/health/profile.ts'
import { successThresholdLimits, wholePercent } from './limits.ts'

const active = (params: ParamValues): boolean => params['rotationBy'] === 'active'
const passive = (params: ParamValues): boolean => params['outliers'] === true

/**
 * Equivalent panic thresholds. With no healthy host, HAProxy returns 503 and ALB fails open. Envoy panics below 50%.
 */
const panic: Readonly<Record<CheckProfile, number>> = { document: 0, haproxy: 0, awsAlb: 0.01, envoy: 0.5 }

/** Builds an option that also applies the load balancer's default settings. */
function profileOption(profile: CheckProfile, label: string, help: string): Option {
  const { fall, interval, rise, timeout } = checkProfiles[profile]
  return {
    label,
    help,
    impliedParams: {
      lbInterval: interval,
      lbTimeout: timeout,
      lbRise: rise,
      lbFall: fall,
      panicThreshold: panic[profile],
    },
  }
}

/** Active health check, panic mode and outlier detection settings. */
export const balancerParams = group('mechanism', {
  rotationBy: choice(
    'readiness',
    'Routing based on',
    'The health signal that decides which pods receive traffic. Changing it restarts the run.',
    {
      readiness: ['Readiness', 'The readiness probe of the orchestrator, as in Kubernetes.'],
      active: ['Active checks', 'The load balancer probes /health/ready directly.'],
    },
    { as: 'segments', restarts: true },
  ),
  panicThreshold: ratioParam(
    0,
    'Panic threshold',
    'Below this percentage of available pods, traffic goes to all of them (healthy_panic_threshold in ' +
      'Envoy, default 50%). Never triggers while at least 5/7 are available.',
    { limits: wholePercent },
  ),
  lbRules: choice(
    'document',
    'Load balancer profile',
    'Sets a new host’s initial status, whether its first result applies immediately, and how the interval is measured.',
    {
      document: ['Generic', 'Hosts start as unknown, thresholds always apply, and checks run at a fixed rate.'],
      haproxy: profileOption(
        'haproxy',
        'HAProxy',
        'Hosts start healthy, and the first result applies immediately. The interval starts when a check ends.',
      ),
      awsAlb: profileOption('awsAlb', 'AWS ALB', 'Hosts start unhealthy, and the first result applies immediately.'),
      envoy: {
        ...profileOption('envoy', 'Envoy', 'Hosts start unhealthy, and the interval starts when a check ends.'),
        timingDifference:
          'Timing differs from Envoy, which removes a host at its first 503 unless retriable_statuses lists it.',
      },
    },
    { as: 'menu', shownWhen: active },
  ),
  lbInterval: durationParam(
    5000,
    'Active check interval',
    'Time between the load balancer’s checks of a pod (interval in Envoy, inter in HAProxy).',
    {
      min: 500,
      max: 600_000,
      step: 500,
      shownWhen: active,
    },
  ),
  lbFall: numberParam(
    3,
    '',
    'Unhealthy threshold',
    'Consecutive failures that remove a pod from rotation (unhealthy_threshold in Envoy, fall in HAProxy).',
    {
      min: 1,
      max: 100,
      scale: 'log',
      shownWhen: active,
    },
  ),
  lbRise: numberParam(
    2,
    '',
    'Healthy threshold',
    'Consecutive successes that return a pod to rotation (healthy_threshold in Envoy, rise in HAProxy).',
    {
      min: 1,
      max: 100,
      scale: 'log',
      shownWhen: active,
      limits: successThresholdLimits,
    },
  ),
  lbTimeout: durationParam(1000, 'Active check timeout', 'A check fails if the response takes this long or longer.', {
    min: 100,
    max: 120_000,
    step: 100,
    // Only AWS requires a timeout shorter than the interval.
    within: ({ lbInterval, lbRules }) => (lbRules === 'awsAlb' ? { max: Number(lbInterval) - 100 } : {}),
    advanced: true,
    shownWhen: active,
  }),
  outliers: toggle(
    false,
    'Outlier ejection',
    'Temporarily removes pods that fail real requests, ' +
      'even if their health checks pass (outlier_detection in Envoy).',
  ),
  outlierErrors: numberParam(
    5,
    '',
    'Consecutive errors to eject',
    'Consecutive failed requests that eject a pod (consecutive_5xx).',
    {
      min: 1,
      max: 1000,
      scale: 'log',
      shownWhen: passive,
    },
  ),
  outlierShare: ratioParam(
    0.1,
    'Max ejection percentage',
    'Percentage of a service’s pods that can be ejected at once, rounded down to whole pods ' +
      '(max_ejection_percent).',
    { shownWhen: passive, limits: wholePercent },
  ),
  outlierOne: toggle(
    false,
    'Always allow one ejection',
    'Allows one ejection regardless of the maximum percentage (always_eject_one_host). Off by default since ' +
      'Envoy 1.28, so a 10% limit ejects nothing below ten pods.',
    { shownWhen: passive },
  ),
  outlierEjection: durationParam(
    30_000,
    'Base ejection time',
    'Minimum duration of the first ejection (base_ejection_time). Each repeat adds this much, up to 5 min or ' +
      'this value, whichever is longer.',
    { min: 1000, max: 3_600_000, step: 1000, advanced: true, shownWhen: passive },
  ),
  outlierInterval: durationParam(
    10_000,
    'Ejection sweep interval',
    'How often the load balancer checks for expired ejections (interval).',
    {
      min: 500,
      max: 600_000,
      step: 500,
      advanced: true,
      shownWhen: passive,
    },
  ),
})
