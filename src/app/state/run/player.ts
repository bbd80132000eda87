// Controls playback for features such as the guide and slides: it moves the run to each position in a list of stops and
// pauses there. One feature, the owner, controls it at a time.
import type { Millis } from '../../../base/units.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { Position } from '../../../worker/protocol.ts'
import {
  isEndOwner,
  isPausePointOwner,
  type PlayerOwner,
  type PlayerState,
  type PlayerStop,
} from '../session/player-state.ts'
import { type Session, subscribeToRun, useSession } from '../session/session.ts'
import { play, suspendPlayback } from './playback.ts'
import { getPendingOpenCommand, refreshFrameDetail, sendCommand } from './simulation-connection.ts'

/** The wall-clock time that a seek may run before it reports progress. */
const SEEK_TIME_BUDGET: Millis = 50

const hasReached = ({ time, event }: Position, to: Position): boolean =>
  time >= to.time && (event >= to.event || to.event >= LAST_EVENT)
const isPast = ({ time, event }: Position, to: Position): boolean => time > to.time || event > to.event
const isAt = (position: Position, to: Position): boolean => hasReached(position, to) && !isPast(position, to)

/**
 * Whether a feature's stop is part of the run itself, as a lesson's pause point or a clip's end is. Such a stop applies
 * only while no other feature controls playback, and seeking to it counts as reaching it.
 */
const belongsToRun = (owner: PlayerOwner): boolean => isPausePointOwner(owner) || isEndOwner(owner)

/** A stack of the features that want to control playback. The last one controls it, until it is released. */
const turns: Turn[] = []

function publish(): void {
  const player = turns.at(-1)?.state
  if (player !== useSession.getState().player) useSession.setState({ player, travelSpeed: undefined })
}

/** One feature's control of playback, from `takePlayer` until `release`. */
class Turn {
  state: PlayerState
  readonly #ended = new AbortController()
  #move = new AbortController()
  #isRewinding = false

  constructor(owner: PlayerOwner) {
    this.state = { owner, stops: [], index: -1, status: 'loading' }
  }

  /** A signal that aborts when this owner releases control of playback. */
  get signal(): AbortSignal {
    return this.#ended.signal
  }

  /** Returns control of playback to the feature that had it before. */
  release(): void {
    if (this.signal.aborted) return
    turns.splice(turns.indexOf(this), 1)
    this.#move.abort()
    this.#ended.abort()
    publish()
  }

  #update(change: Partial<PlayerState>): void {
    this.state = { ...this.state, ...change }
    publish()
  }

  /** Sets the positions at which playback pauses. The `index` option of `move` refers to this list. */
  setStops(stops: readonly PlayerStop[]): void {
    this.#update({ stops })
  }

  /**
   * Cancels the previous move, and calls `travel` to bring the run to a stop with `jumpTo` and `playTo`. `travel`
   * resolves with false if the user paused on the way.
   */
  async move(
    travel: (signal: AbortSignal) => Promise<unknown>,
    { index = this.state.index, isPlayed = false } = {},
  ): Promise<void> {
    if (this.signal.aborted) return
    this.#move.abort()
    this.#move = new AbortController()
    const { signal } = this.#move
    this.#update({ index, status: isPlayed ? 'moving' : 'loading', destination: undefined })
    const hasArrived = (await travel(signal)) !== false
    if (!signal.aborted) this.#update({ status: hasArrived ? 'ready' : 'held', destination: undefined })
  }

  /**
   * Plays up to a position at the given speed, ignoring breakpoints. Resolves with false if playback pauses or the move
   * is cancelled first.
   */
  playTo(to: Position, travelSpeed: number, signal: AbortSignal): Promise<boolean> {
    if (signal.aborted) return Promise.resolve(false)
    this.#update({ destination: to })
    useSession.setState({ travelSpeed })
    play()
    return new Promise((resolve) => {
      const check = (): void => {
        const { frame, playing } = useSession.getState()
        const isStopped = signal.aborted || !playing || !frame
        if (!isStopped && !hasReached(frame.position, to)) return
        unsubscribe()
        signal.removeEventListener('abort', check)
        resolve(!isStopped)
      }
      const unsubscribe = useSession.subscribe(check)
      signal.addEventListener('abort', check)
    })
  }

  /**
   * Lets the user control playback, but pauses once at each stop. Control is released after the last stop, unless that
   * is the end of a clip or of a received link's incident. A run that is already paused at a stop, as after a reload,
   * counts as having reached it.
   */
  pauseAtEach<Stop extends Required<PlayerStop>>(stops: readonly Stop[], onArrive?: (stop: Stop) => void): void {
    const follow = (isPlayedHere: boolean, canArrive: boolean): void => {
      const stop = this.#follow(isPlayedHere, canArrive)
      if (stop) onArrive?.(stop as Stop)
    }
    const unsubscribe = subscribeToRun(({ frame, playing }: Session, before: Session) => {
      if (turns.at(-1) !== this || (frame === before.frame && playing === before.playing)) return
      // Seeking and stepping pause first, so a new frame while playing must come from playback.
      const isPlayedHere = before.playing && frame !== before.frame
      follow(isPlayedHere && playing, isPlayedHere || belongsToRun(this.state.owner))
    })
    this.signal.addEventListener('abort', unsubscribe)
    this.#update({ stops, status: 'moving', destination: stops[0]?.position })
    const { playing } = useSession.getState()
    if (turns.at(-1) === this) follow(playing, !playing)
  }

  /**
   * Aims playback at the next stop that the run has not passed. Returns that stop if the run has just arrived there.
   */
  #follow(isPlayedHere: boolean, canArrive: boolean): PlayerStop | undefined {
    const { frame, playing } = useSession.getState()
    const { destination, index: latest, owner, status, stops } = this.state
    // While a run is being opened, frames still belong to the previous one.
    if (!frame || getPendingOpenCommand()) return undefined
    if (status === 'ready' && !playing && isAt(frame.position, stops[latest]!.position!)) return undefined
    const passed = isEndOwner(owner) && !hasReached(frame.position, stops[0]!.position!) ? -1 : latest
    const index = stops.findIndex(({ position }, each) => each > passed && !isPast(frame.position, position!))
    const next = stops[index]?.position
    if (next && canArrive && isAt(frame.position, next)) {
      this.#update({ index, status: 'ready', destination: undefined })
      suspendPlayback()
      refreshFrameDetail()
      return stops[index]
    }
    if (next && next !== destination) this.#update({ index: passed, status: 'moving', destination: next })
    else if (!next && isEndOwner(owner)) this.#passEnd()
    else if (!next && destination && isPlayedHere && isPausePointOwner(owner)) void this.#rewind(destination)
    else if (!next && !this.#isRewinding) this.release()
    return undefined
  }

  /**
   * Lets playback continue past the end of a clip or incident, but keeps control, to pause there again after a rewind.
   */
  #passEnd(): void {
    if (this.state.destination) this.#update({ index: 0, status: 'ready', destination: undefined })
  }

  /** Jumps back to a pause point. It is computed while the run plays, so playback may already have passed it. */
  async #rewind(to: Position): Promise<void> {
    this.#isRewinding = true
    await jumpTo(to)
    this.#isRewinding = false
  }
}

export type { Turn }

/** Gives a feature control of playback, until it calls `release` or `signal` aborts. The previous one then resumes. */
export function takePlayer(owner: PlayerOwner, signal?: AbortSignal): Turn {
  const turn = new Turn(owner)
  if (isPausePointOwner(owner)) findPausePointTurn()?.release()
  if (belongsToRun(owner)) turns.unshift(turn)
  else turns.push(turn)
  signal?.addEventListener('abort', () => turn.release(), { signal: turn.signal })
  publish()
  return turn
}

const findPausePointTurn = (): Turn | undefined => turns.find(({ state }) => isPausePointOwner(state.owner))

/**
 * Cancels the planned pause of a scenario, lesson step or preview, unless its run is set aside and will be restored.
 */
export function dropPausePoint(): void {
  if (!useSession.getState().borrowing?.lent) findPausePointTurn()?.release()
}

/**
 * Pauses and jumps to a position. Unlike a seek by the user, it does not end a feature that has temporarily taken over
 * the run, such as the walkthrough.
 */
export async function jumpTo(to: Position): Promise<void> {
  suspendPlayback()
  await sendCommand({ kind: 'go', to, jump: true, budget: SEEK_TIME_BUDGET }, true)
}
