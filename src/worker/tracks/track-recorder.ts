import type { Millis } from '../../base/units.ts'
import type { Track, TrackData } from '../../contract/track.ts'
import type { Position } from '../../sim/model.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import type { ChartWindow } from '../protocol.ts'
import { DotLog } from './dot-log.ts'
import { LaneLog } from './lane-log.ts'

/**
 * Lanes are read after each event, until this many members have been read since the last sample. A busier run has its
 * changes recorded at the next sample, so that the cost of lanes does not grow with its load.
 */
const MAX_READS_PER_SAMPLE = 256

/** Records a lab's tracks by watching its world. It schedules no event, so a run is the same without it. */
export class TrackRecorder {
  readonly #tracks: readonly Track[]
  readonly #run: AnySimulation
  readonly #lanes = new Map<Track, LaneLog>()
  readonly #dots = new Map<Track, DotLog>()
  #reads = 0
  /** Earlier samples are replays after a rewind. */
  #unseenFrom: Millis = 0

  constructor(tracks: readonly Track[], run: AnySimulation) {
    this.#tracks = tracks
    this.#run = run
    for (const track of tracks) {
      if (track.kind === 'lanes') this.#lanes.set(track, new LaneLog(track, run))
      if (track.kind === 'dots') this.#dots.set(track, new DotLog(track, run))
    }
  }

  beforeEvent(): void {
    for (const log of this.#dots.values()) log.beforeEvent()
  }

  /** Call it only for an event that has not been recorded yet. An act always shows at once. */
  afterEvent(isAct: boolean): void {
    for (const log of this.#dots.values()) log.afterEvent()
    if (isAct || this.#reads < MAX_READS_PER_SAMPLE) this.#recordLanes(this.#run.now)
  }

  sampled(time: Millis): void {
    if (time < this.#unseenFrom) return
    this.#unseenFrom = time + 1
    this.#reads = 0
    this.#recordLanes(time)
  }

  #recordLanes(time: Millis): void {
    for (const log of this.#lanes.values()) this.#reads += log.record(time)
  }

  /** Discards everything after a position. */
  truncate(position: Position): void {
    this.#unseenFrom = Math.min(this.#unseenFrom, position.time)
    for (const log of [...this.#lanes.values(), ...this.#dots.values()]) log.truncate(position)
  }

  /** Returns the data of the tracks that the current settings show, by key. */
  read(window: ChartWindow, end: Millis): Readonly<Record<string, TrackData>> {
    const { now, params, world } = this.#run
    const dataOf = (track: Track): TrackData =>
      track.kind === 'curves'
        ? { curves: track.read(world, params, now) }
        : (this.#lanes.get(track) ?? this.#dots.get(track))!.read(window, end)
    const shown = this.#tracks.filter((track) => track.shownWhen?.(params) ?? true)
    return Object.fromEntries(shown.map((track) => [track.key, dataOf(track)]))
  }
}
