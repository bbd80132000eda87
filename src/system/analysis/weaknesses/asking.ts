import type { Question } from '../../../contract/system/weakness.ts'
import type { Guess } from '../../format/guesses.ts'
import type { Plan, ServicePlan } from '../../model/plan.ts'
import { findGuess } from './limits.ts'

/** The most calls or guesses that one question names. */
export const MAX_NAMED = 3
/** A service with more workers is seldom limited by them. */
export const MAX_WORKERS = 200

/** A system and its guesses, from which questions are derived. */
export interface Unknowns {
  readonly plan: Plan
  /** The plan with the most favourable plausible values of the guesses. */
  readonly relaxed: Plan
  readonly guesses: readonly Guess[]
}

export const ask = (kind: Question['kind'], text: string, guesses: readonly Guess[]): Question => ({
  kind,
  text,
  settings: guesses.map(({ id, key, text: guess }) => ({ key, label: id, guess })),
})

export const select = ({ guesses }: Unknowns, keys: readonly string[]): readonly Guess[] =>
  [...new Set(keys)].flatMap((key) => findGuess(guesses, key) ?? [])

/** Relates the workers of all replicas to the setting, which is per replica. */
export const describePerReplica = ({ workers }: ServicePlan, total: number): string =>
  total > workers ? ` (${workers} per replica)` : ''
