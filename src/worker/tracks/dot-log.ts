import type { Millis } from '../../base/units.ts'
import type { DotsTrack, TimedDot, TrackData } from '../../contract/track.ts'
import type { Position } from '../../sim/model.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import type { ChartWindow } from '../protocol.ts'

/** Above this many dots (about 1 MB), the oldest quarter is dropped. */
const MAX_DOTS = 12_000

/** Records the events of a dots track. */
export class DotLog {
  readonly #track: DotsTrack
  readonly #run: AnySimulation
  #dots: (TimedDot & { readonly event: number })[] = []
  #countBefore = 0
  #keptFrom: Millis = 0

  constructor(track: DotsTrack, run: AnySimulation) {
    this.#track = track
    this.#run = run
  }

  beforeEvent(): void {
    this.#countBefore = this.#track.count(this.#run.world)
  }

  afterEvent(): void {
    const { now, number, world } = this.#run
    for (let index = this.#countBefore; index < this.#track.count(world); index += 1) {
      const dot = this.#track.read(world, index)
      if (dot) this.#dots.push({ ...dot, at: now, event: number })
    }
    if (this.#dots.length <= MAX_DOTS) return
    this.#dots = this.#dots.slice(MAX_DOTS / 4)
    this.#keptFrom = this.#dots[0]!.at
  }

  truncate({ event, time }: Position): void {
    this.#dots = this.#dots.filter((dot) => dot.event <= event)
    this.#keptFrom = Math.min(this.#keptFrom, time)
  }

  /** Returns the dots in a window. Of those of one kind that share a point of it, the lowest and the highest remain. */
  read({ from, points, to }: ChartWindow): TrackData {
    const inView = this.#dots.filter(({ at }) => at >= from && at <= to)
    const extremes = new Map<string, readonly [low: TimedDot, high: TimedDot]>()
    for (const dot of inView) {
      const bucket = `${dot.kind} ${Math.floor((dot.at * points) / (to - from))}`
      const [low, high] = extremes.get(bucket) ?? [dot, dot]
      extremes.set(bucket, [dot.value < low.value ? dot : low, dot.value >= high.value ? dot : high])
    }
    const kept = new Set([...extremes.values()].flat())
    return { dots: inView.length <= points ? inView : inView.filter((dot) => kept.has(dot)), keptFrom: this.#keptFrom }
  }
}
