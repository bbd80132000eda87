import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Position } from '../sim/model.ts'
import type { AnySimulation } from '../sim/simulation.ts'

/** Traffic is counted over this much playback. */
const TRAFFIC_WINDOW: Millis = 3000
/** A window starts at a multiple of this virtual time, so an edge needs only one entry for each. */
const GRID: Millis = 50
/** An edge with this many entries loses every second one of the older half: after 14 minutes of constant use. */
const MAX_ENTRIES = 16_384

/** What one edge of a flowchart has carried. */
export interface EdgeTraffic {
  /** How often it was taken in the window. */
  readonly count: number
  /** The event that took it last. */
  readonly event: number
  /** The time since then, as a share of the window. */
  readonly silence: number
}

interface Entry {
  /** The time, in multiples of `GRID`. */
  readonly cell: number
  readonly event: number
  /** How often the edge had been taken before. */
  readonly before: number
}

interface EdgeLog {
  readonly key: string
  readonly follows: AnyLab['diagrams'][number]['follows']
  entries: Entry[]
}

/** The number of entries at the start that pass a test. None may pass after one that fails. */
function countLeading(entries: readonly Entry[], passes: (entry: Entry) => boolean): number {
  let low = 0
  let high = entries.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (passes(entries[middle]!)) low = middle + 1
    else high = middle
  }
  return low
}

/** When the edges of a lab's flowcharts were taken, so that recent traffic can be read at any position and speed. */
export class TrafficLog {
  readonly #simulation: AnySimulation
  readonly #edges = new Map<number, EdgeLog>()

  constructor({ diagrams, partRegistry }: AnyLab, simulation: AnySimulation) {
    this.#simulation = simulation
    for (const { key: diagram, follows } of diagrams) {
      if (partRegistry.diagrams[diagram]?.kind !== 'flow') continue
      for (const [key, part] of Object.entries<number>(partRegistry.parts[diagram]!))
        this.#edges.set(part, { key, follows, entries: [] })
    }
  }

  /** Records a part that has just been taken by `modelEvent`. */
  add(part: number, modelEvent: unknown): void {
    const edge = this.#edges.get(part)
    if (!edge) return
    const { entries, follows, key } = edge
    const { now, number: event, params } = this.#simulation
    const cell = Math.floor(now / GRID)
    const last = entries.at(-1)
    // The simulation counts all kinds of traffic together, so an edge that shows one kind records each occurrence.
    if (follows ? !follows(params, key, modelEvent) : last?.cell === cell) return
    entries.push({ cell, event, before: follows ? (last?.before ?? -1) + 1 : this.#simulation.countOf(part) - 1 })
    if (entries.length === MAX_ENTRIES)
      edge.entries = entries.filter((_, index) => index % 2 === 0 || index >= MAX_ENTRIES / 2)
  }

  truncate(position: Position): void {
    for (const { entries } of this.#edges.values())
      entries.length = countLeading(entries, ({ event }) => event <= position.event)
  }

  /** Returns the traffic up to the current position, by part index, for each edge that has ever had any. */
  read(speed: number): Record<number, EdgeTraffic> {
    const traffic: Record<number, EdgeTraffic> = {}
    if (this.#edges.size === 0) return traffic
    const { now, number, tally } = this.#simulation
    const start = Math.floor((now - TRAFFIC_WINDOW * speed) / GRID)
    for (const [part, { entries, follows }] of this.#edges) {
      const last = entries[countLeading(entries, ({ event }) => event <= number) - 1]
      if (!last) continue
      const total = follows ? last.before + 1 : tally.counts[part]!
      const earlier = entries[countLeading(entries, ({ cell }) => cell < start)]?.before ?? total
      traffic[part] = {
        count: Math.max(0, total - earlier),
        event: follows ? last.event : tally.lastEvent[part]!,
        silence: Math.max(0, now - (last.cell + 1) * GRID) / (TRAFFIC_WINDOW * speed),
      }
    }
    return traffic
  }
}
