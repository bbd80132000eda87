// The state of the player, which pauses playback for features such as the guide. Only `run/player.ts` changes it.
import type { Position, Stop } from '../../../worker/protocol.ts'

/**
 * The features that pause the run only once, at a planned point. `preview` is the run that previews a task's answer.
 */
const PAUSE_POINT_OWNERS = ['scenario', 'lesson', 'preview'] as const

/**
 * The features that pause only at the end of what they show, and pause there again after a rewind. `segment` plays a
 * `RunClip`, and `received` the incident in a shared link.
 */
const END_OWNERS = ['segment', 'received'] as const

/** The features that can control playback. `reproduction` is the “Make it happen” button, `comparison` “Watch both”. */
export type PlayerOwner =
  | (typeof PAUSE_POINT_OWNERS)[number]
  | (typeof END_OWNERS)[number]
  | 'guide'
  | 'walkthrough'
  | 'slides'
  | 'reproduction'
  | 'comparison'

/**
 * The progress of a move to a position where playback pauses (a stop).
 * - `loading`: the stop is being computed, or the run is jumping to it.
 * - `moving`: the run is playing towards the stop.
 * - `held`: the user paused before the stop was reached.
 * - `ready`: the run is paused at the stop.
 */
export type PlayerStatus = 'loading' | 'moving' | 'held' | 'ready'

export interface PlayerStop {
  /** Where playback pauses. Undefined if the position is only computed while moving there. */
  readonly position?: Position
}

export interface PlayerState {
  readonly owner: PlayerOwner
  readonly status: PlayerStatus
  readonly stops: readonly PlayerStop[]
  /** Which of the pause points in `stops` was last jumped to, played towards or reached. It is -1 before the first. */
  readonly index: number
  /** The position at which playback will pause next, if any. */
  readonly destination?: Position | undefined
}

interface WithPlayer {
  readonly player: PlayerState | undefined
}

export const isPausePointOwner = (owner: PlayerOwner): boolean => PAUSE_POINT_OWNERS.some((each) => each === owner)

export const isEndOwner = (owner: PlayerOwner): boolean => END_OWNERS.some((each) => each === owner)

/** Selects the pause point that playback has yet to reach. */
export const selectPausePoint = ({ player }: WithPlayer): Position | undefined =>
  player && isPausePointOwner(player.owner) ? player.destination : undefined

export const selectPlayerStatus = ({ player }: WithPlayer): PlayerStatus => player?.status ?? 'ready'

/** Selects the event at which the guide has paused the run, if any. */
export const selectGuideStop = ({ player }: WithPlayer): Stop | undefined =>
  player?.owner === 'guide' && player.status === 'ready' ? (player.stops[player.index] as Stop) : undefined

/** Selects the event at which the guide has paused the run, or else the one at which it will pause next. */
export function selectGuideTarget({ player }: WithPlayer): Stop | undefined {
  if (player?.owner !== 'guide') return undefined
  return selectGuideStop({ player }) ?? (player.stops.find(({ position }) => position === player.destination) as Stop)
}

/** Selects the index of the walkthrough step that is on screen, or that playback is moving to. */
export const selectBeatIndex = ({ player }: WithPlayer): number =>
  player?.owner === 'walkthrough' ? Math.max(0, player.index) : 0
