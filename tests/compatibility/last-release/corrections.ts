import type { Difference } from './differences.ts'

/** An intended difference from a release. Match its inputs as narrowly as you can, because it excuses all of them. */
export interface Correction {
  /** Why the earlier result was wrong, as in the changelog. */
  readonly reason: string
  readonly lab: string
  /** Matches the text of the input. */
  readonly input: RegExp
  readonly excuses: readonly Difference['kind'][]
}

/** The corrections since the last release. */
export const CORRECTIONS: readonly Correction[] = [
  ...['circuit-breaker', 'health-checks', 'api-gateway'].map(
    (lab): Correction => ({
      reason: 'Istio ignores consecutiveErrors, and ejects a host after five errors.',
      lab,
      input: /\bconsecutiveErrors\b/,
      excuses: ['value'],
    }),
  ),
  {
    reason: 'A comma or a semicolon after a value discarded it.',
    lab: 'circuit-breaker',
    input: /(slidingWindow(Size|Type)|minimumNumberOfCalls)=\w+[,;]/,
    excuses: ['value', 'warning'],
  },
  {
    reason: 'resilience4j’s default cancels only the caller’s future, not the backend’s work.',
    lab: 'cascading-timeouts',
    input: /resilience4j\b[\s\S]*\b(retry|timelimiter)\b|TimeLimiterConfig|maxAttempts: .*\s+waitDuration/,
    excuses: ['value'],
  },
  {
    reason: 'Envoy’s max_requests rejects requests without queueing them, and defaults to 1,024.',
    lab: 'backpressure',
    input: /max_connections: \d{4}/,
    excuses: ['value'],
  },
  {
    reason: 'A maxSurge or maxUnavailable in pods became a share, which was wrong for other replica counts.',
    lab: 'deployment-controller',
    input: /max(Surge|Unavailable)\W+[1-9]\d*(?![\d%])|[1-9]\d* max (surge|unavailable)/,
    excuses: ['value', 'warning'],
  },
  {
    reason: 'Envoy’s consecutive errors were dropped beside a failure percentage, although they eject a host sooner.',
    lab: 'circuit-breaker',
    input: /\{ enforcing_failure_percentage: /,
    excuses: ['value'],
  },
  {
    reason: 'An NGINX backup server was dropped.',
    lab: 'api-gateway',
    input: /\bserver [^;]* backup\b/,
    excuses: ['value'],
  },
  {
    reason: 'An Argo analysis step measured without end, although its metric has a count.',
    lab: 'deployment-controller',
    input: /\{ analysis: \{ templates[\s\S]*\bcount: /,
    excuses: ['value'],
  },
  {
    reason: 'An autoscaler overrides a Deployment’s replicas, so a release assumes its minimum.',
    lab: 'deployment-controller',
    input: /\breplicas: [\s\S]*kind: HorizontalPodAutoscaler/,
    excuses: ['value'],
  },
  {
    reason: 'A tcpSocket probe was ignored with a warning. It is now read as a probe that checks only the port.',
    lab: 'health-checks',
    input: /\btcpSocket\b/,
    excuses: ['warning'],
  },
]
