import type { Millis } from '../base/units.ts'
import type { Position } from '../sim/model.ts'
import type { FlowPath } from './protocol.ts'

const MAX_PATHS = 64
/** When a path exceeds this many steps, as in an endless loop, the older half is dropped. */
const MAX_STEPS = 64

interface RecordedPath {
  readonly diagram: string
  readonly subject: number
  readonly time: Millis
  readonly steps: { readonly part: string; readonly event: number }[]
}

/** The paths that the latest subjects, such as requests or packets, took through a lab's flowcharts. */
export class FlowPaths {
  /** Oldest first. A search from the end is faster than a map, because most steps continue the newest path. */
  #paths: RecordedPath[] = []
  /** Subjects are usually numbered in order, so a new one needs no search. */
  #highest = -Infinity

  /** Appends a step to a subject's path, unless it was already recorded before a rewind. */
  add(diagram: string, subject: number, part: string, time: Millis, event: number): void {
    const steps = subject > this.#highest ? undefined : this.#stepsOf(diagram, subject)
    if (subject > this.#highest) this.#highest = subject
    if (steps === undefined) {
      this.#paths.push({ diagram, subject, time, steps: [{ part, event }] })
      if (this.#paths.length > MAX_PATHS) this.#paths.shift()
      return
    }
    const latest = steps[steps.length - 1]!.event
    if (event < latest || (event === latest && steps.some((step) => step.event === event && step.part === part))) return
    steps.push({ part, event })
    if (steps.length > MAX_STEPS) steps.splice(0, MAX_STEPS / 2)
  }

  #stepsOf(diagram: string, subject: number): RecordedPath['steps'] | undefined {
    const paths = this.#paths
    for (let index = paths.length - 1; index >= 0; index -= 1) {
      const path = paths[index]!
      if (path.subject === subject && path.diagram === diagram) return path.steps
    }
    return undefined
  }

  /** Discards the paths that continue after a position. */
  truncate(position: Position): void {
    this.#paths = this.#paths.filter(({ steps }) => steps.every(({ event }) => event <= position.event))
  }

  /** Returns the paths as of `position`, oldest first. */
  at(position: Position): FlowPath[] {
    return this.#paths.flatMap(({ subject, diagram, time, steps }) => {
      const parts = steps.filter(({ event }) => event <= position.event).map(({ part }) => part)
      return parts.length === 0 ? [] : [{ subject, diagram, time, parts }]
    })
  }
}
