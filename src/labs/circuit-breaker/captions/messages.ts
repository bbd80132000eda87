import { breakerMachine } from '../../../engines/circuit-breaker/machine.ts'
import { type BreakerConfig, requiredProbeCount } from '../../../engines/circuit-breaker/policy.ts'
import { breakerConfigOf } from '../model/config.ts'
import type { BreakerParams } from '../params/index.ts'

/** Explains a half-open decision that does not wait for every permitted probe. */
export const explainEarlyDecision = (config: BreakerConfig): string | undefined =>
  config.halfOpenPolicy === 'rate' && requiredProbeCount(config) < config.probes
    ? `resilience4j decides after the smaller of permitted probes (${config.probes}) and minimum calls (${config.minimumCalls})`
    : undefined

const withReason =
  (edge: 'reopens' | 'closes') =>
  (params: BreakerParams): string | undefined => {
    const reason = explainEarlyDecision(breakerConfigOf(params))
    return reason && `${breakerMachine.partText(edge).message}. ${reason}`
  }

export const partMessages = { 'machine.reopens': withReason('reopens'), 'machine.closes': withReason('closes') }
