// Names the faults and changes of load that apply at a position, for a story's chapters and for the Why panel.
import { isHiddenBefore, nameEpisode } from '../scenario/episode-text.ts'
import type { Episode } from '../scenario/episodes.ts'
import type { Position } from '../sim/model.ts'
import { countActs, listEpisodesUpTo } from './act-history.ts'
import { selectInForce } from './incident/chapters.ts'
import type { Inspected } from './replays.ts'

/**
 * Lists the faults and load changes that apply at a position by their timeline labels, such as `“Backend down”`. A
 * slider's label has its value at that position.
 */
export function nameInForce(
  { history, lab }: Pick<Inspected, 'history' | 'lab'>,
  { event, time }: Position,
  isOmitted: (episode: Episode) => boolean,
): readonly string[] {
  const count = countActs(history, event)
  const names = selectInForce(listEpisodesUpTo(lab, history, count), time)
    .filter(
      (each) => !isOmitted(each) && (each.kind === 'button' || !isHiddenBefore(lab, history, count, each.control)),
    )
    .map(({ values, ...rest }) =>
      nameEpisode(lab, history, { ...rest, values: values && { ...values, extreme: values.last } }),
    )
  return [...new Set(names)].map((name) => `“${name}”`)
}
