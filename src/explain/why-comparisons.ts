// The comparisons that show the replays behind Why's answer.
import type { AnyLab } from '../contract/lab.ts'
import type { Episode } from '../scenario/episodes.ts'
import { withPushedSettings } from '../scenario/other-run.ts'
import type { OtherRun } from '../scenario/scenario.ts'
import type { ControlUses } from './act-history.ts'
import type { DecidingSetting } from './incident/setting.ts'

/** An answer offers comparisons for this many of the latest episodes of each control. */
const MAX_EPISODES = 2

/**
 * Returns the comparisons that leave out some uses of a control: each episode that they begin, or else one that they
 * end.
 */
function listOmissions(episodes: readonly Episode[], uses: ControlUses): readonly OtherRun[] {
  const begun = episodes.filter(({ peak }) => uses.includes(peak))
  if (begun.length > 0) return begun.slice(-MAX_EPISODES).map(({ key }) => ({ kind: 'action', episode: key }))
  const ended = episodes.findLast(({ back }) => back.some((act) => uses.includes(act)))
  return ended ? [{ kind: 'action', episode: ended.key, onlyEnd: true }] : []
}

/**
 * Lists the runs without the actions that an answer names, and the one with another value of the setting that decided.
 */
export function listComparisons(
  lab: AnyLab,
  episodes: readonly Episode[],
  named: readonly ControlUses[],
  setting?: DecidingSetting,
): readonly OtherRun[] {
  const omissions = named.flatMap((uses) => listOmissions(episodes, uses))
  const distinct = [...new Map(omissions.map((other) => [JSON.stringify(other), other])).values()]
  if (!setting) return distinct
  return [...distinct, { kind: 'settings', overrides: withPushedSettings(lab, setting.params, setting.set) }]
}
