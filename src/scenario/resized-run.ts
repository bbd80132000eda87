// Derives the other run in which one action has another size.
import { formatDuration } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import { nameEpisode } from './episode-text.ts'
import { type Episode, listEpisodes } from './episodes.ts'
import { type OtherRun, type Scenario, sortActs } from './scenario.ts'

type Resized = Extract<OtherRun, { kind: 'resized' }>

function resizeActs(
  { acts }: Scenario,
  { back, peak, start }: Episode,
  { argument, value }: Resized,
): Scenario['acts'] {
  if (argument === undefined)
    return sortActs(acts.map((act, index) => (back.includes(index) ? { ...act, at: start + value } : act)))
  return acts.map((act, index) => (index === peak ? { ...act, with: { ...act.with, [argument]: value } } : act))
}

/** "“Burst of 25”", or with a length "“Database down” for 6 s". */
function nameSize(lab: AnyLab, scenario: Scenario, { argument, episode: key }: Resized): string {
  const episode = listEpisodes(lab, scenario).find((each) => each.key === key)
  if (!episode) return ''
  const name = `“${nameEpisode(lab, scenario, episode)}”`
  const { end, start } = episode
  return argument === undefined && end !== undefined ? `${name} for ${formatDuration(end - start)}` : name
}

/** Returns the run with its titles. It is the user's run if that no longer has the action, or the fault has no end. */
export function resizeAction(lab: AnyLab, scenario: Scenario, other: Resized) {
  const episode = listEpisodes(lab, scenario).find(({ key }) => key === other.episode)
  if (!episode || (other.argument === undefined && episode.back.length === 0))
    return { scenario, name: '', title: 'With the same actions' }
  const resized = { ...scenario, acts: resizeActs(scenario, episode, other) }
  const name = nameSize(lab, resized, other)
  return { scenario: resized, name, title: `With ${name}`, ownTitle: `Your run: ${nameSize(lab, scenario, other)}` }
}
