import { readFileSync } from 'node:fs'
import { type Breaker, createBreaker } from '../../src/engines/circuit-breaker/breaker.ts'
import { admitCall, readBreakerState, recordCallResult } from '../../src/engines/circuit-breaker/call.ts'
import { createBreakerConfig } from '../../src/engines/circuit-breaker/configuration.ts'
import { resetBreaker } from '../../src/engines/circuit-breaker/manual.ts'
import type { BreakerConfig } from '../../src/engines/circuit-breaker/policy.ts'
import { topLevelState } from '../../src/machine/machine.ts'
import { classifyError, type ErrorHierarchy } from '../engines/circuit-breaker/filter.ts'
import { testSettings } from '../engines/circuit-breaker/settings.ts'
import { getBreakerStatistics } from '../engines/circuit-breaker/statistics.ts'

type State = readonly [string, number, number, number, number | null, Readonly<Record<string, number>>?]
type Step = readonly [t: number, op: string, arg: unknown, outcome: unknown, event: string | null, State, State]

interface Trace {
  readonly id: string
  readonly system?: string
  readonly epoch: number
  readonly params: {
    readonly failure_threshold: number
    readonly recovery_timeout: number
    readonly expected: readonly string[] | null
    readonly excluded?: readonly string[] | null
  }
  readonly steps: readonly Step[]
}

interface TraceFile {
  readonly system: string
  readonly exceptions: ErrorHierarchy
  readonly traces: readonly Trace[]
}

/** A file of traces recorded from the reference code. */
export const traceFile = (name: string): TraceFile =>
  JSON.parse(readFileSync(new URL(`./${name}.json`, import.meta.url), 'utf8')) as TraceFile

/** The breaker traces of a recorded file. */
export const breakerTraces = (file: TraceFile): readonly Trace[] =>
  file.traces.filter((trace) => (trace.system ?? file.system).includes('circuit-breaker'))

const stateNames: Readonly<Record<string, string>> = { closed: 'CLOSED', open: 'OPEN', halfOpen: 'HALF_OPEN' }
const events: Readonly<Record<string, string>> = {
  opens: 'opened',
  prolongs: 'opened',
  reopens: 'reopened',
  closes: 'closed',
}

const named = (state: string): string => stateNames[topLevelState(state)] ?? state

/** Runs the engine with the reference profile through a trace's operations, in the trace's own seconds. */
export class Replay {
  readonly #config: BreakerConfig
  readonly #breaker: Breaker
  /** Failure counts by error type. They survive resets. */
  readonly #kinds: Record<string, number> = {}
  readonly #trace: Trace
  readonly #ancestry: ErrorHierarchy
  readonly #advanced: boolean
  readonly #started = new Map<number, number>()

  constructor(trace: Trace, file: TraceFile) {
    const { failure_threshold: failuresToOpen, recovery_timeout: openWait } = trace.params
    this.#trace = trace
    this.#ancestry = file.exceptions
    this.#advanced = (trace.system ?? file.system).startsWith('advanced')
    this.#config = createBreakerConfig('reference', { ...testSettings, failuresToOpen, openWait })
    this.#breaker = createBreaker(this.#config, trace.epoch)
  }

  /** Returns an operation's outcome in the trace format. */
  outcome(op: string, arg: unknown, t: number): unknown {
    const now = this.#trace.epoch + t
    switch (op) {
      case 'call':
        return this.#admitted(now) ? this.#end(String(arg), this.#breaker.generation, now) : 'rejected'
      case 'begin':
        if (!this.#admitted(now)) return 'rejected'
        this.#started.set(Number(arg), this.#breaker.generation)
        return 'started'
      case 'end': {
        const [call, result] = arg as readonly [number, string]
        return this.#end(result, this.#started.get(call) ?? Number.NaN, now)
      }
      case 'state':
        return named(readBreakerState(this.#breaker, this.#config, now))
      case 'stats':
        return this.#statistics()
      case 'success':
      case 'failure':
        recordCallResult(this.#breaker, this.#config, this.#breaker.generation, op, 0, now)
        return null
      case 'reset':
        resetBreaker(this.#breaker, this.#config, now)
        return null
      default:
        throw new Error(`unknown operation ${op}`)
    }
  }

  /** Derives the reference code's log message from the transitions taken. */
  event(op: string): string | null {
    if (op === 'reset') return 'reset'
    if (op === 'stats') return null
    const { edges, count } = this.#breaker.trail
    return edges.slice(0, count).reduce<string | null>((found, edge) => events[edge] ?? found, null)
  }

  /** The stored state in the trace's form. */
  state(): unknown {
    const { state, failures, successes, total, hasFailed, lastFailure } = this.#breaker
    const last = hasFailed ? lastFailure : null
    const plain = [named(state), failures, successes, total, last]
    return this.#advanced ? [...plain, { ...this.#kinds }] : plain
  }

  #admitted(now: number): boolean {
    return admitCall(this.#breaker, this.#config, now) !== 'refused'
  }

  #end(result: string, generation: number, now: number): string {
    if (result === 'ok') {
      recordCallResult(this.#breaker, this.#config, generation, 'success', 0, now)
      return 'returned'
    }
    const { expected, excluded } = this.#trace.params
    const counted = expected === null || expected.length === 0 ? ['Exception'] : expected
    const outcome = classifyError(result, { counted, excluded: excluded ?? [] }, this.#ancestry)
    recordCallResult(this.#breaker, this.#config, generation, outcome, 0, now)
    if (this.#advanced && outcome === 'failure') this.#kinds[result] = (this.#kinds[result] ?? 0) + 1
    return `raised:${result}`
  }

  #statistics(): unknown {
    const { state, failures, successes, total, successRate, lastFailure } = getBreakerStatistics(
      this.#breaker,
      this.#config,
    )
    return [named(state), failures, successes, total, successRate, lastFailure ?? null]
  }
}

/** Converts a recorded time to an absolute clock value. */
export const reading = (epoch: number, time: number | null): number | null => (time === null ? null : epoch + time)
