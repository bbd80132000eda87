import { designOf } from '../../../contract/design/design-slot.ts'
import type { LimiterParams } from '../params/index.ts'
import { computeUserWeights } from './schedule.ts'
import { listTierLimits, type TierLimit } from './tier-limits.ts'

/** The keys that share a limit, and the tokens or slots per second that it sustains for each. */
type SustainedLimit = readonly [by: TierLimit['by'], rate: number]

function listSustainedLimits(params: LimiterParams): readonly SustainedLimit[] {
  const { countBy, focus, gateways, hybridWindow, limit, order, window } = params
  switch (focus) {
    case 'hybrid':
      return [
        ['user', Math.min(params.hybridRate, (1000 * params.hybridLimit) / hybridWindow)],
        ['address', (1000 * params.hybridAddress) / hybridWindow],
      ]
    case 'gates':
      return listTierLimits(params).map(({ by, calls, period }) => [by, (1000 * calls) / period])
    case 'distributed':
      return [[countBy, (1000 * limit * (order === 'alone' ? gateways : 1)) / window]]
    case 'slidingLog':
    case 'slidingCounter':
    case 'fixedWindow':
      return [[countBy, (1000 * limit) / window]]
    default:
      return [[countBy, params.refill]]
  }
}

/** Returns the mean calls per second that user 1 adds to the background traffic. */
function getPatternRate({ pattern, patternCalls, patternEvery, patternRate, window }: LimiterParams): number {
  if (pattern === 'bursts') return (1000 * patternCalls) / patternEvery
  if (pattern === 'straddler') return (1000 * patternCalls) / window
  return pattern === 'none' ? 0 : patternRate
}

/** Returns the mean calls per second of user 1's key, which is the busiest. */
function getBusiestRate(params: LimiterParams, by: TierLimit['by']): number {
  const cumulative = new Float64Array(params.users)
  computeUserWeights(cumulative, params.inequality)
  // Addresses are assigned to users in turn.
  const stride = { user: params.users, address: params.addresses, everyone: 1 }[by]
  let weight = 0
  for (let user = 0; user < params.users; user += stride) weight += cumulative[user]! - (cumulative[user - 1] ?? 0)
  return (params.background * weight) / cumulative.at(-1)! + getPatternRate(params)
}

/** Returns the load as a multiple of the selected limiter's tightest sustained rate. That of a design is unknown. */
export function getUtilization(params: LimiterParams): number {
  if (!params.limiting || designOf(params) !== '') return 0
  return Math.max(...listSustainedLimits(params).map(([by, rate]) => (params.cost * getBusiestRate(params, by)) / rate))
}
