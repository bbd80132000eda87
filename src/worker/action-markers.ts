import { formatParamValue, qualifiedLabel } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Param } from '../contract/param.ts'
import { findSelector } from '../contract/timeline.ts'
import { nameEpisode } from '../scenario/episode-text.ts'
import { type Episode, listEpisodes } from '../scenario/episodes.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { TimelineMarker } from './protocol.ts'

type Actions = Pick<Scenario, 'acts' | 'params'>

/** A run's acts change far less often than its frames are built. */
const known = new WeakMap<
  Actions['acts'],
  { readonly params: Actions['params']; readonly markers: readonly TimelineMarker[] }
>()

/**
 * A slider that rested at several values is named by its first, its extreme and its last, because no one of them
 * held throughout. If it went to its extreme first, its starting value leads, or the change would read as its opposite.
 */
function nameBand(lab: AnyLab, scenario: Actions, episode: Episode): Pick<TimelineMarker, 'parts' | 'steps' | 'text'> {
  const { control, end, kind, moves, peak } = episode
  const param: Param | undefined = lab.params[control]
  const held = end !== undefined && moves.at(-1)?.isBack ? moves.slice(0, -1) : moves
  if (kind !== 'setting' || param?.kind !== 'number' || held.length < 2)
    return { text: nameEpisode(lab, scenario, episode) }
  const [first, ...later] = held
    .filter(({ acts }, index) => index === 0 || index === held.length - 1 || acts.includes(peak))
    .flatMap(({ acts }) => {
      const value = scenario.acts[acts.includes(peak) ? peak : acts.at(-1)!]!.set?.[control]
      return value === undefined ? [] : { at: scenario.acts[acts[0]!]!.at, value }
    })
    .filter(({ value }, index, all) => value !== all[index - 1]?.value)
  if (!first || later.length === 0) return { text: nameEpisode(lab, scenario, episode) }
  const { extreme, from } = episode.values!
  const lead = first.value === extreme ? `${formatParamValue(param, from)} → ` : ''
  const parts = [
    `${qualifiedLabel(param)} ${lead}${formatParamValue(param, first.value)}`,
    ...later.map(({ value }) => ` → ${formatParamValue(param, value)}`),
  ]
  return { text: parts.join(''), parts, steps: later.map(({ at }) => at) }
}

function measureLoad({ group, values }: Episode): Pick<TimelineMarker, 'loadFactor'> {
  const loadFactor = Number(values?.extreme) / Number(values?.from)
  return group === 'load' && loadFactor > 1 && loadFactor < Infinity ? { loadFactor } : {}
}

/**
 * Returns a marker for each episode, including future ones. Selecting an algorithm changes only what is shown, so it
 * has none.
 */
export function listActionMarkers(lab: AnyLab, scenario: Actions): readonly TimelineMarker[] {
  const cached = known.get(scenario.acts)
  if (cached?.params === scenario.params) return cached.markers
  const selector = findSelector(lab)
  const markers = listEpisodes(lab, scenario).flatMap((episode, index) => {
    const { control, end = Infinity, isFault, start } = episode
    return control === selector
      ? []
      : { at: start, end, ...nameBand(lab, scenario, episode), ...measureLoad(episode), isFault, episode: index }
  })
  known.set(scenario.acts, { params: scenario.params, markers })
  return markers
}
