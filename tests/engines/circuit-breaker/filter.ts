import type { BreakerOutcome } from '../../../src/engines/circuit-breaker/call.ts'

/** Error types that count as failures. Each type includes its subtypes. */
export interface FailureFilter {
  readonly counted: readonly string[]
  /** Takes precedence over `counted`. */
  readonly excluded: readonly string[]
}

/** Maps each error type to its supertypes, nearest first. */
export type ErrorHierarchy = Readonly<Record<string, readonly string[]>>

const isOneOf = (kind: string, ancestry: ErrorHierarchy, kinds: readonly string[]): boolean =>
  kinds.includes(kind) || (ancestry[kind] ?? []).some((ancestor) => kinds.includes(ancestor))

/** Classifies an error as a failure or as ignored. */
export const classifyError = (kind: string, filter: FailureFilter, ancestry: ErrorHierarchy = {}): BreakerOutcome =>
  isOneOf(kind, ancestry, filter.counted) && !isOneOf(kind, ancestry, filter.excluded) ? 'failure' : 'ignored'
