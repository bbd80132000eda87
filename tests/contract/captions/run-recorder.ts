import { formatEventTime, type Millis } from '../../../src/base/units.ts'
import type { Probe } from '../../../src/contract/chart.ts'
import { parseValueDeclaration } from '../../../src/contract/display/text.ts'
import type { AnyLab, Diagram } from '../../../src/contract/lab.ts'
import type { Params } from '../../../src/contract/param.ts'
import type { PartText } from '../../../src/machine/part.ts'
import type { AnyRun } from '../running.ts'

/** The times of a part's occurrences and its latest values. */
interface Occurrences {
  readonly times: Millis[]
  readonly events: number[]
  numbers: readonly number[]
}

/** An independent record of a run, built from probes and parts, against which captions are checked. */
export class RunRecorder {
  readonly #lab: AnyLab
  readonly #run: AnyRun
  readonly #occurrences = new Map<string, Occurrences>()

  constructor(lab: AnyLab, run: AnyRun) {
    this.#lab = lab
    this.#run = run
    run.observer = {
      onPart: (part, ...numbers) => {
        const name = lab.partRegistry.names[part] as string
        const occurrences = this.#occurrences.get(name) ?? { times: [], events: [], numbers }
        occurrences.times.push(run.now)
        occurrences.events.push(run.number)
        occurrences.numbers = numbers
        this.#occurrences.set(name, occurrences)
      },
    }
  }

  get now(): Millis {
    return this.#run.now
  }

  get params(): AnyRun['params'] {
    return this.#run.params
  }

  get world(): unknown {
    return this.#run.world
  }

  /** Counts the occurrences of parts since a given time. */
  times(parts: string | readonly string[], from: Millis = 0): number {
    const taken = [parts].flat().flatMap((part) => this.#occurrences.get(part)?.times ?? [])
    return taken.filter((at) => at >= from).length
  }

  /** Counts the occurrences of parts after a given event number. */
  countAfterEvent(parts: readonly string[], event: number): number {
    return parts.flatMap((part) => this.#occurrences.get(part)?.events ?? []).filter((number) => number > event).length
  }

  /** Whether a part occurred in this event. */
  occurred(part: string, event: number): boolean {
    return (this.#occurrences.get(part)?.events.lastIndexOf(event) ?? -1) >= 0
  }

  /** The time of a part's latest occurrence, or NaN if there is none. */
  last(part: string): Millis {
    return this.#occurrences.get(part)?.times.at(-1) ?? NaN
  }

  /** The time of a part's latest occurrence, formatted as a timestamp. */
  at(part: string): string {
    return formatEventTime(this.last(part))
  }

  /** Returns the part that occurred most recently. */
  latest(parts: readonly string[]): string {
    return parts.reduce((found, part) => (!this.times(found) || this.last(part) >= this.last(found) ? part : found))
  }

  /** A value recorded at a part's latest occurrence. */
  number(part: string, name: string): number {
    const index = this.#lab.partRegistry.names.indexOf(part)
    const names = (this.#lab.partRegistry.texts[index] as PartText).numbers?.map(
      (declared) => parseValueDeclaration(declared).name,
    )
    return this.#occurrences.get(part)?.numbers[names?.indexOf(name) ?? -1] ?? NaN
  }

  /** The number of members in these states, according to the diagram. */
  countInStates(key: string, states: readonly string[]): number {
    const diagrams = this.#lab.diagrams as readonly Diagram<Params, unknown>[]
    const highlight = diagrams
      .find((diagram) => diagram.key === key)
      ?.highlight(this.#run.world, this.#run.params as never, this.now)
    return states.reduce((sum, state) => sum + (highlight?.population?.[state] ?? 0), 0)
  }

  /** Reads a probe's current value. */
  probe(name: string): number {
    const { read } = this.#lab.probes[name] as Probe<never, unknown>
    return read(this.#run.world, this.#run.params as never, this.#run.now)
  }

  setting(name: string): number {
    return this.#run.params[name] as number
  }
}
