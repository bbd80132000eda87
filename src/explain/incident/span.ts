import type { Millis } from '../../base/units.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { getParam, type ParamValues } from '../../contract/param.ts'
import { PLAY, playSpeedOf } from '../../contract/play.ts'
import { type Episode, listEpisodes } from '../../scenario/episodes.ts'
import { presetScenario } from '../../scenario/scenario.ts'
import { listUnhealthyPeriods, MIN_CALM, REACTION, selectOverlapping } from '../../scenario/unhealthy-periods.ts'
import type { RecordedRun } from '../recorded-run.ts'

// The time limits of an incident are in playback time: milliseconds as the user watches, not virtual time. They grow
// with the run's timers (`measureSlowdown`).
/** While a changed setting still applies, a further action within this much playback time joins the same incident. */
const MEMORY: Millis = 20_000
/**
 * An incident includes this much playback time after its faults have ended and the run has recovered, to catch late
 * responses.
 */
const FOLLOW_UP_TIME: Millis = 60_000

/** An incident's start, its end, and the user's actions in it. */
export interface IncidentSpan {
  readonly start: Millis
  readonly end: Millis
  readonly episodes: readonly Episode[]
}

const hasLastingFault = (episodes: readonly Episode[], time: Millis): boolean =>
  episodes.some(({ end = Infinity, isFault }) => isFault && end > time)

/** Returns the median ratio of a run's duration settings to those of the Play preset, or 1 if that is larger. */
function measureSlowdown(lab: AnyLab, params: ParamValues): number {
  const usual = presetScenario(lab, PLAY).params
  const ratios = Object.keys(lab.params).flatMap((name) => {
    const param = getParam(lab, name)
    const ratio = Number(params[name]) / Number(usual[name])
    return param.kind === 'number' && param.unit === 'ms' && Number.isFinite(ratio) ? ratio : []
  })
  return Math.max(1, ratios.sort((a, b) => a - b)[(ratios.length - 1) >> 1] ?? 1)
}

/**
 * Finds the latest incident that had begun by the time `at`, ignoring everything after `now`. An incident lasts while
 * one of its faults does or the run is unhealthy. Without `at`, harmless changes of settings after the last incident
 * are skipped.
 */
export function findIncidentSpan(
  { history, lab, log }: RecordedRun,
  now: Millis,
  at?: Millis,
): IncidentSpan | undefined {
  const speed = playSpeedOf(lab) * (log ? measureSlowdown(lab, history.params) : 1)
  const unhealthyPeriods = listUnhealthyPeriods(lab, log?.captions, now)
  const isUnhealthyBetween = (from: Millis, to: Millis): boolean =>
    selectOverlapping(unhealthyPeriods, from, to).length > 0
  const findLastChange = (episodes: readonly Episode[]): Millis =>
    Math.max(...episodes.map(({ acts, end }) => end ?? history.acts[acts.at(-1)!]!.at))
  function continues(earlier: readonly Episode[], { start }: Episode): boolean {
    const pause = (start - findLastChange(earlier)) / speed
    if (pause < MIN_CALM || isUnhealthyBetween(start - MIN_CALM * speed, start - 1)) return true
    // Treat both as one incident if the earlier action is so recent that it may not have shown its effect yet.
    if (pause < REACTION && !isUnhealthyBetween(earlier.at(-1)!.start, start - 1)) return true
    if (!log) return false
    return hasLastingFault(earlier, start) || (pause < MEMORY && earlier.some(({ end }) => end === undefined))
  }
  function findEnd(episodes: readonly Episode[], from: Millis, limit: Millis): Millis {
    if (log && hasLastingFault(episodes, limit)) return limit
    const unhealthy = selectOverlapping(unhealthyPeriods, from, limit).at(-1)
    return Math.min(limit, Math.max(from, unhealthy ? (unhealthy.end?.time ?? limit) : 0) + FOLLOW_UP_TIME * speed)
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
    return { episodes, start: episodes[0]!.start, end: findEnd(episodes, findLastChange(episodes), limit) }
  })
  const matters = ({ end, episodes, start }: IncidentSpan): boolean =>
    !log || now - start < MIN_CALM * speed || episodes.some(({ isFault }) => isFault) || isUnhealthyBetween(start, end)
  const span =
    spans.findLast(at === undefined ? matters : ({ start }) => start <= at) ?? spans.at(at === undefined ? -1 : 0)
  // A preset can be unhealthy without any action. The incident then starts at time 0.
  return span ?? (unhealthyPeriods.length > 0 ? { episodes: [], start: 0, end: findEnd([], 0, now) } : undefined)
}
