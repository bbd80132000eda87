import { applicable } from '../../../formats/export.ts'
import { hasRetries, resolveCallSettings } from '../../../kits/requests/settings.ts'
import { type ChainParams, params } from '../params/index.ts'

/** Settings that some targets lack, each with a test for whether the run uses it. */
const features = {
  breaker: ['the circuit breaker', (run) => run.breaker],
  throttle: ['the client throttle', (run) => run.throttle],
  deadlineCheck: ['deadline checks, which the server must implement', (run) => run.begins !== 'anything'],
  queue: [
    'the server’s queue limit or LIFO order',
    (run) => run.order === 'last' || run.queueRoom !== params.queueRoom.max,
  ],
  nearest: ['retrying only nearest the failure', (run) => hasRetries(run) && run.retriesAt === 'nearest'],
  hedging: ['hedging', (run) => run.hedgeAfter > 0],
  propagation: ['deadline propagation', (run) => run.passesDeadline],
  cancellation: ['cancellation', (run) => run.cancels],
  timeoutRetries: ['retries after a timeout', (run) => hasRetries(run) && run.perAttempt && run.retryTimeouts],
  totalTimeout: [
    'one timeout for all attempts',
    (run) =>
      hasRetries(run) &&
      (!run.perAttempt || (run.totalTimeout > 0 && run.totalTimeout < (run.retryAttempts + 1) * run.callTimeout)),
  ],
  conditions: [
    'retrying only some kinds of failure',
    (run) =>
      run.retryAttempts > 0 && !(run.retryConnect && run.retryErrors && run.retryRejections && run.retryTimeouts),
  ],
} satisfies Record<string, [string, (run: ChainParams) => boolean]>

interface Capabilities {
  readonly supports: readonly (keyof typeof features)[]
  readonly budgets: readonly ChainParams['budget'][]
  /** Limitations that are specific to this target's retries. */
  readonly retryLimitations?: (run: ChainParams) => readonly string[]
}

const common = ['cancellation', 'timeoutRetries', 'conditions'] as const

const envoy: Capabilities = {
  supports: [...common, 'totalTimeout'],
  budgets: ['none', 'envoy', 'maxRetries'],
  retryLimitations: ({ retryConnect, retryTimeouts }) =>
    applicable(retryTimeouts && !retryConnect && 'The reset condition also retries failed connections.'),
}

const targets = {
  grpc: {
    supports: ['hedging', 'propagation', 'cancellation', 'totalTimeout', 'conditions'],
    budgets: ['none', 'grpc'],
    retryLimitations: ({ hedgeAfter, retryAttempts, retryConnect, retryRejections }) =>
      applicable(
        retryConnect !== retryRejections && 'gRPC reports failed connections and rejections alike, as UNAVAILABLE.',
        retryAttempts > 4 && 'gRPC allows at most 5 attempts.',
        hedgeAfter > 0 &&
          retryAttempts > 1 &&
          'gRPC cannot combine hedging with retries, so this file makes 2 attempts.',
      ),
  },
  envoy,
  istio: envoy,
  resilience4j: { supports: ['cancellation', 'timeoutRetries'], budgets: ['none'] },
  finagle: {
    supports: common,
    budgets: ['none', 'finagle', 'sre'],
    retryLimitations: ({ retryConnect }) => applicable(!retryConnect && 'Finagle always retries failed connections.'),
  },
  aws: {
    supports: ['timeoutRetries'],
    budgets: ['aws2026'],
    retryLimitations: ({ retryBackoff }) =>
      applicable(retryBackoff !== 50 && 'Current AWS SDKs start with a 50 ms backoff, which this file cannot change.'),
  },
  nginx: {
    supports: common,
    budgets: ['none'],
    retryLimitations: ({ retryBackoff }) =>
      applicable(retryBackoff > params.retryBackoff.min && 'NGINX retries immediately, without the simulated backoff.'),
  },
} satisfies Record<string, Capabilities>

/** Returns a function that lists the settings of a run that an export target cannot express. */
export const createLimitationLister =
  (target: keyof typeof targets) =>
  (values: ChainParams): readonly string[] => {
    const run = { ...values, ...resolveCallSettings(values) }
    const { supports, budgets, retryLimitations }: Capabilities = targets[target]
    const missing = Object.entries(features)
      .filter(([key, [, isUsed]]) => isUsed(run) && !supports.some((supported) => supported === key))
      .map(([, [name]]) => `This file cannot express ${name}.`)
    if (!hasRetries(run)) return missing
    const budget = params.budget.options[run.budget].label
    return applicable(
      ...missing,
      !budgets.includes(run.budget) &&
        `This file cannot express the simulated retry budget (${budget}), so recovery from an outage will differ.`,
      ...(retryLimitations?.(run) ?? []),
    )
  }
