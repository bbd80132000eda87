// A scenario's episodes as lines of a list, and the edits that such a line offers.
import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { type Episode, type EpisodeMove, listEpisodes, listMoves } from './episodes.ts'
import { isSameAct, type Scenario, sortActs } from './scenario.ts'

type Played = Pick<Scenario, 'acts' | 'params'>

/** One move of an episode. */
export interface ScheduleLine extends EpisodeMove {
  /** Stands for all of its acts: it has the time of the first, and the value of the last. */
  readonly act: PlannedAct
  /** The episode that it begins, if any. */
  readonly begins: Episode | undefined
}

/** Lists a scenario's moves. An overshoot takes two lines, so that both its extreme and the value in force appear. */
export function listSchedule(lab: AnyLab, scenario: Played): readonly ScheduleLine[] {
  const episodes = listEpisodes(lab, scenario)
  const peaks = new Set(episodes.map(({ peak }) => peak))
  const starts = new Map(episodes.map((episode) => [episode.moves[0]!.acts[0]!, episode]))
  const toLine = (acts: readonly number[], isBack: boolean): ScheduleLine => ({
    acts,
    isBack,
    act: { ...scenario.acts[acts.at(-1)!]!, at: scenario.acts[acts[0]!]!.at },
    begins: starts.get(acts[0]!),
  })
  const lines = listMoves(episodes).flatMap(({ acts, isBack }) => {
    const turn = acts.findIndex((index) => peaks.has(index)) + 1 || acts.length
    const whole = toLine(acts, isBack)
    const out = toLine(acts.slice(0, turn), isBack)
    return isSameAct(out.act, whole.act) ? whole : [out, toLine(acts.slice(turn), true)]
  })
  return lines.sort((a, b) => a.acts[0]! - b.acts[0]!)
}

/** Returns the acts at which moves end. A shortened scenario that keeps them has the same extremes and final values. */
export const listTurningPoints = (lab: AnyLab, scenario: Played): readonly PlannedAct[] =>
  listSchedule(lab, scenario).map(({ acts }) => scenario.acts[acts.at(-1)!]!)

/** Removes an episode. An act that it shares stays, so that the other episodes still begin and end. */
function withoutEpisode(lab: AnyLab, scenario: Played, { acts, peak, values }: Episode): readonly PlannedAct[] {
  const others = listEpisodes(lab, scenario).filter((other) => other.peak !== peak)
  const shared = new Set(others.flatMap((other) => other.acts))
  const own = new Set(acts)
  return scenario.acts.flatMap((act, index) => {
    if (!own.has(index)) return act
    if (!shared.has(index)) return []
    if (index !== acts[0]) return act
    return values ? { at: act.at, set: { [values.setting]: values.from } } : []
  })
}

/** Removes a line's move or, if it begins an episode, all of that: a way back alone would be a fault of its own. */
export const withoutLine = (lab: AnyLab, scenario: Played, { acts, begins }: ScheduleLine): readonly PlannedAct[] =>
  begins ? withoutEpisode(lab, scenario, begins) : scenario.acts.filter((_, index) => !acts.includes(index))

/** Gives a line another time, which keeps the shape of its drag, or another content, which replaces the drag by one act. */
export function withChangedLine({ acts }: Played, line: ScheduleLine, changed: PlannedAct): readonly PlannedAct[] {
  const shift: Millis = changed.at - line.act.at
  const isMoved = isSameAct({ ...line.act, at: changed.at }, changed)
  // The way back of a drag follows its start, because it would otherwise fall among the acts of its way out.
  const followers = line.begins?.kind === 'setting' ? line.begins.moves.flatMap((move) => move.acts) : []
  // The values on the way back lay below the old extreme, and may exceed a new one.
  const passed = line.begins?.moves.flatMap((move) => (move.isBack ? move.acts.slice(0, -1) : [])) ?? []
  const edited = acts.flatMap((act, index) => {
    if (index === line.acts[0]) return isMoved ? { ...act, at: changed.at } : changed
    if (!isMoved && (line.acts.includes(index) || passed.includes(index))) return []
    const follows = line.acts.includes(index) || (followers.includes(index) && act.do === undefined)
    return follows ? { ...act, at: act.at + shift } : act
  })
  return sortActs(edited)
}
