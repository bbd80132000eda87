// Reads how a Polly 8 pipeline surrounds its circuit breaker: the timeout, the type of its results and its predicate.
import type { SourceCode } from '../syntax/program.ts'
import type { FieldReader } from '../syntax/source.ts'

/** Matches the code before `Timeout =` if that sets the standard resilience handler's timeout per attempt. */
const ATTEMPT_TIMEOUT = /\bAttemptTimeout\w*(?:\.|\s*=\s*new[^;{]*\{[^;}]*)$/
const MAX_PREFIX = 200
/** The default of `HttpStandardResilienceOptions.AttemptTimeout`. */
const STANDARD_TIMEOUT = '10s'

/** A pipeline's call timeout. `source` has its value in the field `timeout`. */
interface PipelineTimeout {
  readonly source: FieldReader
  /** Set if the timeout wraps the breaker, which then sees a cancellation instead of a `TimeoutRejectedException`. */
  readonly isOuter: boolean
}

/** Finds the innermost timeout. A pipeline's first strategy is the outermost. */
export function findPipelineTimeout(program: SourceCode): PipelineTimeout {
  const { text } = program
  const last = program.spans('AddTimeout').at(-1)
  const timeout = program.calls('AddTimeout').at(-1)?.[0]
  if (!last && /\bAddStandardResilienceHandler\b|\bAttemptTimeout/.test(text)) {
    const isForAttempt = (at: number): boolean => ATTEMPT_TIMEOUT.test(text.slice(Math.max(0, at - MAX_PREFIX), at))
    const source = program.assigned('AttemptTimeout', /^Timeout$/, isForAttempt)
    return { source: source.withDefaults({ timeout: STANDARD_TIMEOUT }), isOuter: false }
  }
  const breakers = program.spans('AddCircuitBreaker')
  const isOuter = last !== undefined && breakers.length > 0 && breakers.every(({ start }) => start > last.start)
  return { source: program.source('AddTimeout', { timeout }), isOuter }
}

/** Whether a breaker gets HTTP responses as results. `HttpCircuitBreakerStrategyOptions` has its own predicate. */
export const getsResponses = ({ text }: SourceCode): boolean =>
  /<HttpResponseMessage>/.test(text) && !/HttpCircuitBreakerStrategyOptions|StandardResilienceHandler/.test(text)

const NAME = '(?:Retry|Hedging|Fallback|CircuitBreaker)'
/** Matches a strategy's name in `AddRetry` or `RetryStrategyOptions`. */
const STRATEGY = new RegExp(`(?<=\\bAdd)${NAME}\\b|${NAME}(?=StrategyOptions)`, 'g')
/** How many characters to search backwards from a C# property for the start of its object initializer. */
const MAX_INITIALIZER = 4000
const MAX_PREDICATES = 200

/** Returns the strategy whose options have the property at this offset, such as `Retry`, if the code shows it. */
function findStrategy(text: string, offset: number): string | undefined {
  const before = text.slice(Math.max(0, offset - MAX_INITIALIZER), offset)
  if (before.endsWith('.')) return /\.(Retry|Hedging|CircuitBreaker)\.$/.exec(before)?.[1]
  let start = before.length
  for (let depth = 0; depth >= 0 && start > 0;) {
    start -= 1
    if (before[start] === '}') depth += 1
    if (before[start] === '{') depth -= 1
  }
  return before.slice(0, start).split(/[;{}]/).at(-1)?.match(STRATEGY)?.at(-1)
}

const EVERY_EXCEPTION = /^new PredicateBuilder(?:<\w+>)?\(\)\s*\.Handle<(?:System\.)?Exception>\(\)\s*[,;}]/

/**
 * Classifies the breaker's `ShouldHandle` predicate. A predicate whose strategy is unknown is taken to be the
 * breaker's.
 */
export function findBreakerPredicate({ text }: SourceCode): 'default' | 'everyException' | 'code' {
  const all = [...text.matchAll(/\bShouldHandle\s*=\s*/g)]
  if (all.length > MAX_PREDICATES) return 'code'
  const own = all.filter(({ index }) => (findStrategy(text, index) ?? 'CircuitBreaker') === 'CircuitBreaker')
  if (own.length === 0) return 'default'
  return own.every(({ 0: head, index }) => EVERY_EXCEPTION.test(text.slice(index + head.length)))
    ? 'everyException'
    : 'code'
}
