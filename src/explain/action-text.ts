import { capitalize, formatEventTime, formatRoundedDuration } from '../base/units.ts'
import { describeAct, findButtonLabel, formatParamValue, qualifiedLabel } from '../contract/display/text.ts'
import { describeHit, describeInterception, type Interception } from '../contract/interception.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Param, ParamValue } from '../contract/param.ts'
import { PLAY, playSpeedOf } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { asSystem } from '../contract/system/lab.ts'
import { listSwings, readSettingsBefore, type Swing } from '../scenario/episode-text.ts'
import { type Episode, REST } from '../scenario/episodes.ts'
import { isSameAct, presetScenario } from '../scenario/scenario.ts'
import type { ActHistory, ControlUses } from './act-history.ts'

/** Of several settings that one act changes, or several episodes of one slider, this many are told one by one. */
const MAX_TOLD = 2
/** An extreme that held for less than this share of its episode is told as a bound. */
const MIN_HELD = 0.25

/** The acts that a lesson or task scheduled. `unknown` names no actor, for a reader who did not act. */
export type Scheduled = readonly PlannedAct[] | 'unknown'

/** What is needed to tell a run's actions. */
export interface ActionSource {
  readonly lab: AnyLab
  readonly history: ActHistory
  readonly interceptions: readonly Interception[]
  readonly scheduled?: Scheduled | undefined
}

/** An action, which can be told in the active or the passive voice: raised, “Load”, from 1/s to 2/s. */
type Clause = readonly [verb: string, object: string, rest: string]

/** Lists the acts that the user did not make. A click in Play can coincide with an act of another preset. */
function listPlanned({ history, lab }: ActionSource): readonly PlannedAct[] {
  // Reading the acts of the builder's presets would compile them all.
  const system = asSystem(lab)
  if (system) return system.plannedActs
  const play = presetScenario(lab, PLAY)
  const isPlay = Object.entries(play.params).every(([name, value]) => history.params[name] === value)
  return isPlay ? play.acts : lab.presets.flatMap(({ acts }) => acts)
}

/**
 * Says in one sentence what was done with some controls, by the user or by the scenario. Given the run's episodes, it
 * also says how long each lasted, and which of several is meant.
 */
export function describeActions(
  source: ActionSource,
  controls: readonly ControlUses[],
  episodes: readonly Episode[] = [],
): string {
  const { history, interceptions, scheduled = [] } = source
  const miss = interceptions.find(({ event }) => event === history.events[controls[0]![0]!])
  if (miss && miss.message === undefined && controls.flat().length === 1) return describeInterception(miss)
  const isPassive = scheduled === 'unknown'
  const planned = isPassive ? [] : [...scheduled, ...listPlanned(source)]
  const actors = controls.map((uses) =>
    planned.some((act) => isSameAct(act, history.acts[uses.at(-1)!]!)) ? 'the scenario' : 'you',
  )
  const parts = controls.map((uses, index) => {
    const actor = actors[index] === actors[index - 1] ? '' : `${actors[index]} `
    const hits = describeHits(source, uses)
    if (hits) return `${isPassive ? 'a user ' : actor}${hits}`
    const clauses = listClauses(source, uses, episodes, actors[index] === 'you' ? 'pressed' : 'triggered')
    if (isPassive) return clauses.map(([verb, object, rest]) => `${object} was ${verb}${rest}`).join(' and ')
    return actor + clauses.map(([verb, object, rest]) => `${verb} ${object}${rest}`).join(' and ')
  })
  return `${capitalize(parts.length > 1 ? `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}` : parts[0]!)}.`
}

function describeHits({ history, interceptions }: ActionSource, uses: ControlUses): string | undefined {
  const hits = interceptions.filter(
    ({ event, message }) => message !== undefined && uses.some((index) => history.events[index] === event),
  )
  const last = hits.at(-1)
  return last && describeHit(last) + (hits.length > 1 ? ` (the last of ${hits.length})` : '')
}

function listClauses(
  source: ActionSource,
  uses: ControlUses,
  episodes: readonly Episode[],
  pressed: string,
): readonly Clause[] {
  const { history, lab } = source
  const told = episodes.filter(({ acts }) => uses.includes(acts[0]!))
  const [first] = told
  const hasOthers = episodes.some((each) => each !== first && each.control === first?.control)
  const when =
    first && told.length === 1 && hasOthers
      ? ` (${first.kind === 'button' ? 'at' : 'starting at'} ${formatEventTime(findToldStart(history, first))})`
      : ''
  const presses = uses.filter((index) => history.acts[index]!.do !== undefined)
  if (presses.length > 0)
    return [
      [pressed, `“${nameButton(source, presses.at(-1)!)}”`, presses.length > 1 ? ` ${presses.length} times` : when],
    ]
  if (!first)
    return listSwings(lab, history, uses)
      .slice(0, MAX_TOLD)
      .map((swing) => tellSwing(lab, swing))
  if (told.length > MAX_TOLD) return [tellRange(lab, told)]
  return told.flatMap((episode, index) => {
    const clauses = tellEpisode(source, episode, uses)
    return index === 0
      ? clauses.map(([verb, object, rest]): Clause => [verb, object, rest + when])
      : clauses.slice(0, 1).map(([verb, , rest]): Clause => [`later ${verb}`, 'it', rest])
  })
}

/** An episode that is over is told by its own length, and any other from where its drag began. */
const findToldStart = ({ acts }: ActHistory, { end, moves, start }: Episode): number =>
  end === undefined ? acts[moves[0]!.acts[0]!]!.at : start

function nameButton({ history, lab }: ActionSource, index: number): string {
  const act = history.acts[index]!
  const params = readSettingsBefore(lab, history, index)
  return findButtonLabel(lab, act, lab.acts[act.do!]?.targetArgs?.(params as never)) ?? describeAct(lab, act, params)
}

/** Tells an episode as far as `uses` go. One that is over is told by its extreme and its length. */
function tellEpisode({ history, lab }: ActionSource, episode: Episode, uses: ControlUses): readonly Clause[] {
  const { acts, end = episode.start, moves, out, start } = episode
  const isOver = end > start && uses.includes(acts.at(-1)!)
  const moved = moves.flatMap((move) => move.acts).filter((act) => act <= (isOver ? out : uses).at(-1)!)
  const swings = listSwings(lab, history, moved).slice(0, MAX_TOLD)
  const [firstMove] = listSwings(lab, history, moves[0]!.acts)
  return swings.map((swing) => {
    const [verb, object, rest] = tellSwing(
      lab,
      swing,
      swing.setting === firstMove?.setting ? firstMove.extreme : undefined,
    )
    const extreme = formatParamValue(lab.params[swing.setting], swing.extreme)
    const hasLength = isOver && swing.setting === episode.control
    const ordered = swing.extreme > swing.from ? 'as much as ' : 'as little as '
    // A named end, such as “Off”, can do the opposite of the values on the way to it.
    const bound = lab.params[swing.setting].valueNames?.[Number(swing.extreme)] ? 'values on the way to ' : ordered
    const reached =
      hasRestedShort(lab, history, episode) || hasOnlyTouched(history, episode) ? bound + extreme : extreme
    return [
      verb,
      object,
      hasLength ? ` to ${reached} for ${formatRoundedDuration(findReturn(history, episode) - start)}` : rest,
    ]
  })
}

/** Returns when a finished episode last came back to its starting value. A drag beyond that can end the episode later. */
function findReturn({ acts }: ActHistory, { back, control, end = NaN, values }: Episode): number {
  const from = Number(values?.from)
  const isOut = (act: number): boolean =>
    (Number(acts[act]!.set?.[control]) - from) * (Number(values?.extreme) - from) > 0
  return acts[back[back.findLastIndex(isOut) + 1] ?? -1]?.at ?? end
}

/** Whether a slider left its extreme again within a small part of its episode. */
function hasOnlyTouched(history: ActHistory, { acts, control, end = Infinity, peak, start, values }: Episode): boolean {
  const left = acts.find((act) => act > peak && history.acts[act]!.set?.[control] !== values?.extreme)
  return left !== undefined && history.acts[left]!.at - history.acts[peak]!.at < MIN_HELD * (end - start)
}

/** Whether a slider rested at a value other than its extreme, which then did not hold throughout. */
const hasRestedShort = (lab: AnyLab, history: ActHistory, { acts, control, values }: Episode): boolean =>
  acts.slice(1).some((next, index) => {
    const { at, set } = history.acts[acts[index]!]!
    const value = set?.[control]
    return (
      typeof value === 'number' && value !== values?.extreme && history.acts[next]!.at - at >= REST * playSpeedOf(lab)
    )
  })

/** `stopover` is a value at which it rested on the way out, and which may have done the harm. */
function tellSwing(lab: AnyLab, { extreme, from, last, setting }: Swing, stopover = extreme): Clause {
  const param: Param = lab.params[setting]
  const show = (value: ParamValue): string => formatParamValue(param, value)
  const label = `“${qualifiedLabel(param)}”`
  const out = [...new Set([stopover, extreme])].map(show).join(' and on to ')
  const way = ` to ${out}${last === extreme ? '' : `, then back to ${show(last)}`}`
  // A named value, such as “Never”, need not be where its number is.
  const isOrdered = param.kind === 'number' && !param.valueNames && from !== extreme
  return isOrdered ? [extreme > from ? 'raised' : 'lowered', label, ` from ${show(from)}${way}`] : ['set', label, way]
}

function tellRange(lab: AnyLab, episodes: readonly Episode[]): Clause {
  const { last, setting } = episodes.at(-1)!.values!
  const param: Param = lab.params[setting]
  const show = (value: ParamValue): string => formatParamValue(param, value)
  const reached = episodes.flatMap(({ values }) => [Number(values!.from), Number(values!.extreme)])
  const range =
    param.kind === 'number'
      ? `between ${show(Math.min(...reached))} and ${show(Math.max(...reached))}`
      : `last to ${show(last)}`
  return ['changed', `“${qualifiedLabel(param)}”`, ` several times, ${range}`]
}
