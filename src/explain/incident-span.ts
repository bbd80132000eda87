import type { Millis } from '../base/units.ts'
import { isCalm } from '../contract/caption.ts'
import { playSpeedOf } from '../contract/play.ts'
import { type Episode, listEpisodes } from '../scenario/episodes.ts'
import { MIN_CALM } from './moment-log.ts'
import type { RecordedRun } from './moment-search.ts'

// These durations are in playback time.
/** An action can take this long to show any effect. */
const REACTION: Millis = 8000
/** Actions further apart than this share an incident only if the first still applies and the trouble has lasted. */
const MEMORY: Millis = 20_000
/** Trouble that does not end is followed for this long. */
const FOLLOWED: Millis = 60_000

/** When an incident began, and how far it is followed. */
export interface IncidentSpan {
  readonly start: Millis
  readonly end: Millis
  readonly episodes: readonly Episode[]
}

/**
 * Finds the incident that was the latest at `at`. Without `at`, it passes over harmless changes of settings after the
 * last one. Nothing after `now` counts.
 */
export function findIncidentSpan(
  { history, lab, log }: RecordedRun,
  now: Millis,
  at?: Millis,
): IncidentSpan | undefined {
  const speed = playSpeedOf(lab)
  const troubles = (log?.conditions ?? []).flatMap(({ caption, position: { time } }, index, all) =>
    isCalm(caption) || time > now ? [] : { from: time, to: all[index + 1]?.position.time ?? Infinity },
  )
  const findTrouble = (start: Millis, end: Millis) => troubles.find(({ from, to }) => from < end && to > start)
  const findLastChange = (episodes: readonly Episode[]): Millis =>
    Math.max(...episodes.map(({ acts, end }) => end ?? history.acts[acts.at(-1)!]!.at))
  function continues(earlier: readonly Episode[], { start }: Episode): boolean {
    const pause = (start - findLastChange(earlier)) / speed
    const isInForce = log !== undefined && earlier.some(({ end }) => end === undefined)
    const isTroubled = findTrouble(start - MIN_CALM * speed, start) !== undefined
    const mayStillShow = pause < REACTION && (pause < MIN_CALM || !findTrouble(earlier.at(-1)!.start, start))
    return pause < MEMORY ? mayStillShow || isInForce || isTroubled : isInForce && isTroubled
  }
  const groups: Episode[][] = []
  const applied = history.events.filter((_, act) => history.acts[act]!.at <= now).length
  for (const episode of listEpisodes(lab, { ...history, acts: history.acts.slice(0, applied) })) {
    const group = groups.at(-1)
    if (group && continues(group, episode)) group.push(episode)
    else groups.push([episode])
  }
  const spans = groups.map((episodes, index): IncidentSpan => {
    const limit = (groups[index + 1]?.[0]?.start ?? now + 1) - 1
    const changedAt = findLastChange(episodes)
    const { from = 0, to = 0 } = findTrouble(changedAt, limit) ?? {}
    const end = Math.max(changedAt, to < limit ? to : from) + FOLLOWED * speed
    return { episodes, start: episodes[0]!.start, end: Math.min(end, groups[index + 1] ? limit : now) }
  })
  const matters = ({ end, episodes, start }: IncidentSpan): boolean =>
    !log ||
    now - start < MIN_CALM * speed ||
    episodes.some(({ isFault }) => isFault) ||
    findTrouble(start, end) !== undefined
  const span =
    spans.findLast(at === undefined ? matters : ({ start }) => start <= at) ?? spans.at(at === undefined ? -1 : 0)
  // A preset can be in trouble without any action.
  const trouble = findTrouble((troubles.at(-1)?.from ?? 0) - MEMORY * speed, now)
  if (span || !trouble) return span
  return {
    episodes: [],
    start: Math.max(0, trouble.from - MIN_CALM * speed),
    end: Math.min(now, trouble.from + FOLLOWED * speed),
  }
}
