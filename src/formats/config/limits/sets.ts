import type { Notice } from '../../syntax/notice.ts'
import type { ConfigEntry, ReadFailure } from '../config.ts'
import { describeRateLimit, type RateLimit, sustainedRate } from './limit.ts'

/** Several limits that the same request must pass. */
export interface RateLimitSet extends ConfigEntry {
  readonly limits: readonly RateLimit[]
  /** Limits are charged in turn, without refunds. Otherwise they are charged only if all of them pass. */
  readonly isSequential?: boolean
}

/** What the user can select from a file, or the reason why a limit cannot be read. */
export type LimitEntry = RateLimit | RateLimitSet | ReadFailure

/** Drops the limits that could not be read. */
export const readableLimits = (all: readonly (RateLimit | ReadFailure)[]): readonly RateLimit[] =>
  all.filter((item): item is RateLimit => !('failed' in item))

/** Notice for systems that count a request in every limit, whatever the others decide. */
export const independentChargingNotice = (system: string): string =>
  `${system} charges each limit even if another one rejects the request. This lab charges them only if all pass, so ` +
  'it can allow more requests under overload.'

/**
 * Lists each set of two or more limits before the first of them, so that it is selected by default. The limits remain
 * selectable by name. A set must not come before one that includes it.
 */
export function withSets(
  limits: readonly (RateLimit | ReadFailure)[],
  sets: readonly RateLimitSet[],
): readonly LimitEntry[] {
  const containing = new Map<RateLimit, RateLimitSet[]>()
  for (const set of sets.filter((candidate) => candidate.limits.length > 1))
    for (const limit of set.limits) {
      if (!containing.has(limit)) containing.set(limit, [])
      containing.get(limit)?.push(set)
    }
  const listed = new Set<RateLimitSet>()
  return limits.flatMap((limit): readonly LimitEntry[] => {
    const owners = 'failed' in limit ? undefined : containing.get(limit)
    if ('failed' in limit || !owners) return [limit]
    const unlisted = owners.filter((set) => !listed.has(set))
    for (const set of unlisted) listed.add(set)
    const apply = owners[0]?.limits.some(({ isKeyMapped }) => isKeyMapped) ? 'can apply' : 'apply'
    const notice = `Other limits ${apply} to the same requests. Select “${owners[0]?.name}” to import them together.`
    return [...unlisted, { ...limit, isPart: true, notices: [notice, ...limit.notices] }]
  })
}

/** Real scopes have fewer limits than this. It only bounds the length of a notice. */
const MAX_LISTED_LIMITS = 10

/** Lists limits with their rates, for a notice. */
export const describeRateLimits = (limits: readonly RateLimit[]): string =>
  limits.slice(0, MAX_LISTED_LIMITS).map(describeRateLimit).join(', ') +
  (limits.length > MAX_LISTED_LIMITS ? ` and ${limits.length - MAX_LISTED_LIMITS} more` : '')

/**
 * For a model that holds one of several limits, selects the one with the lowest sustained rate and says so. `capacity`
 * starts the notice: "This lab has one IP limit".
 */
export function selectLowestRate(
  limits: readonly RateLimit[],
  capacity: string,
): { readonly limit: RateLimit; readonly notices: readonly Notice[] } {
  const limit = limits.reduce((lowest, next) => (sustainedRate(next) < sustainedRate(lowest) ? next : lowest))
  const others = limits.filter((other) => other !== limit)
  if (others.length === 0) return { limit, notices: [] }
  const effect = others.some(({ burst }) => burst < limit.burst) ? ', so larger bursts pass than in your system' : ''
  const selection = `${capacity}, so it uses the one with the lowest sustained rate: ${describeRateLimit(limit)}.`
  return { limit, notices: [`${selection} Ignored ${describeRateLimits(others)}${effect}.`] }
}
