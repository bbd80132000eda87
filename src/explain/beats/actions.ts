import type { LabBeats } from '../../contract/beats.ts'
import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import type { Param } from '../../contract/param.ts'
import { argumentsOf, trackDistance } from '../../scenario/controls.ts'
import { listSwings, readSettingsBefore, type Swing } from '../../scenario/episode-text.ts'
import { type Episode, TURN } from '../../scenario/episodes.ts'
import { pressButton } from '../../scenario/play-faults.ts'
import { isSameAct } from '../../scenario/scenario.ts'
import { selectTroubles, type Trouble } from '../account/troubles.ts'
import { type ControlUses, isSameDrag } from '../act-history.ts'
import { type ActionSource, describeHits, listPlanned, nameButton } from '../action-text.ts'
import type { Action } from './action-beat.ts'

type Told = Pick<Action, 'clauses' | 'control' | 'meaning' | 'object'>

/** A slow drag rests between all its steps. A rest that is this many times as long as a step ends it. */
const LONG_REST = 4

const VERBS = {
  up: ['raised', 'began raising', 'rose', 'began rising'],
  down: ['lowered', 'began lowering', 'fell', 'began falling'],
  other: ['set', 'began moving', 'changed', 'began moving'],
} as const

/**
 * Splits acts into presses and drags. A slider that goes on after a rest without trouble is still one drag. One that
 * turned back is two: to its extreme, and from there to where it rested.
 */
function listGestures(
  { history, lab }: ActionSource,
  episodes: readonly Episode[],
  troubles: readonly Trouble[],
): readonly ControlUses[] {
  const controls = new Map(episodes.flatMap(({ acts, control }) => acts.map((act) => [act, control] as const)))
  const ways = episodes.flatMap(({ back, out }) => [out, back])
  const timeOf = (act: number): number => history.acts[act]?.at ?? NaN
  /** Whether the slider rested in trouble, and for much longer than between its neighbouring steps. */
  function followsPause(act: number, previous: number): boolean {
    const steps = [timeOf(previous) - timeOf(previous - 1), timeOf(act + 1) - timeOf(act)].filter((step) => step >= 0)
    const isLong = steps.some((step) => timeOf(act) - timeOf(previous) > LONG_REST * step)
    return isLong && selectTroubles(troubles, timeOf(previous), timeOf(act)).length > 0
  }
  const drags: number[][] = []
  for (const act of [...controls.keys()].sort((a, b) => a - b)) {
    const previous = drags.at(-1)?.at(-1) ?? -1
    const goesOn = !followsPause(act, previous) && ways.some((way) => way.includes(previous) && way.includes(act))
    const isSame =
      controls.get(previous) === controls.get(act) &&
      isSameDrag(lab, history.acts[previous]!, {
        ...history.acts[act]!,
        ...(goesOn && { at: history.acts[previous]!.at }),
      })
    if (isSame) drags.at(-1)!.push(act)
    else drags.push([act])
  }
  function splitAtTurn(uses: ControlUses): readonly ControlUses[] {
    const [swing] = listSwings(lab, history, uses)
    if (!swing || swing.extreme === swing.last) return [uses]
    const turn = uses.findLastIndex((act) => history.acts[act]!.set?.[swing.setting] === swing.extreme) + 1
    const back = uses.slice(turn)
    // In trouble, the value that did the harm can be that of a later turn.
    const isTroubled = selectTroubles(troubles, timeOf(back[0]!), timeOf(back.at(-1)!)).length > 0
    return [uses.slice(0, turn), ...(isTroubled ? splitAtTurn(back) : [back])]
  }
  return drags.flatMap(splitAtTurn)
}

function tellPress(source: ActionSource, { buttons, targets }: LabBeats, index: number, isYours: boolean): Told {
  const { history, lab } = source
  const act = history.acts[index]!
  const control = act.do!
  // The lab's wording describes the button, and other arguments can change what the act does.
  const usual = argumentsOf(lab, { at: 0, ...pressButton(lab, control, readSettingsBefore(lab, history, index)) })
  const args = argumentsOf(lab, act)
  const unusual = Object.keys(args).filter((name) => args[name] !== usual[name])
  const [argument = '', tellTarget] = targets?.[control] ?? []
  const isAimed =
    unusual.length === 1 && unusual[0] === argument && args[argument] !== lab.acts[control]!.args?.[argument]?.default
  const aimed = isAimed ? tellTarget?.(args[argument]!) : undefined
  const button = aimed || unusual.length === 0 ? buttons[control] : undefined
  const label = `“${nameButton(source, index)}”`
  const hit = describeHits(source, [index])
  const plain = hit ? [hit, `a user ${hit}`] : [`triggered ${label}`, `${label} was triggered`]
  const [done, happened] = aimed ?? button ?? plain
  const whole = (isYours ? done : happened)!
  const again = isYours ? 'did so again' : 'that happened again'
  return {
    control,
    clauses: { whole, begun: whole, further: unusual.length === 0 ? again : whole },
    meaning: aimed?.[3] ?? button?.[2],
    object: aimed?.[2] ?? buttons[control]?.[3],
  }
}

function tellMove(
  { lab }: ActionSource,
  { settings }: LabBeats,
  { extreme, from, last, setting }: Swing,
  isYours: boolean,
): Told {
  const param: Param = lab.params[setting]
  // “Never” can be stored as 0, so a named value is neither “raised” nor “lowered”.
  const isOrdered = param.kind === 'number' && !param.valueNames?.[Number(last)] && !param.valueNames?.[Number(from)]
  const direction = last > from ? 'up' : 'down'
  // A drag that went past its end has no single direction.
  const [moved, beganMoving, went, beganGoing] = VERBS[isOrdered && extreme === last ? direction : 'other']
  const label = `“${qualifiedLabel(param)}”`
  const to = `to ${formatParamValue(param, last)}`
  const clauses = isYours
    ? { whole: `${moved} ${label} ${to}`, begun: `${beganMoving} ${label} ${to}`, further: `${moved} it ${to}` }
    : { whole: `${label} ${went} ${to}`, begun: `${label} ${beganGoing} ${to}`, further: `${went} ${to}` }
  const [meaning, object] = settings[setting] ?? []
  return { control: setting, clauses, meaning, object }
}

function classify({ lab }: ActionSource, episode: Episode, act: number, swing: Swing | undefined): Action['kind'] {
  const { acts, end, group, out, values } = episode
  if (
    swing &&
    values?.setting === swing.setting &&
    swing.from !== values.from &&
    (end === undefined || act !== acts.at(-1))
  ) {
    const param = lab.params[swing.setting]
    const share = trackDistance(param, swing.from, swing.last) / trackDistance(param, values.from, values.extreme)
    // On a logarithmic track, a short move can double a value.
    if (Math.abs(share) < TURN && Math.abs(Number(swing.last) / Number(swing.from) - 1) < TURN) return 'nudge'
  }
  if (group === 'mechanism') return 'tuning'
  return out.includes(act) ? 'cause' : 'back'
}

/** Whether a press only sets what is already set. Telling it would suggest a recovery since the previous one. */
function changesNothing({ history, lab }: ActionSource, index: number): boolean {
  const { event, sets } = lab.acts[history.acts[index]!.do!]!
  const before = readSettingsBefore(lab, history, index)
  return !event && typeof sets === 'object' && Object.entries(sets).every(([name, value]) => before[name] === value)
}

/** Lists what was done in some episodes, in order. What a control stands for is said at its first use. */
export function listActions(
  source: ActionSource,
  declared: LabBeats,
  episodes: readonly Episode[],
  troubles: readonly Trouble[],
): readonly Action[] {
  const { history, lab, scheduled = [] } = source
  const planned = scheduled === 'unknown' ? history.acts : [...scheduled, ...listPlanned(source)]
  const explained = new Set<string>()
  return listGestures(source, episodes, troubles).flatMap((uses) => {
    const last = uses.at(-1)!
    const isPress = history.acts[last]!.do !== undefined
    const [swing] = isPress ? [] : listSwings(lab, history, uses)
    if (!isPress && !swing) return []
    const isYours = !planned.some((act) => isSameAct(act, history.acts[last]!))
    const told = swing ? tellMove(source, declared, swing, isYours) : tellPress(source, declared, last, isYours)
    if (isPress && explained.has(told.control) && changesNothing(source, last)) return []
    const reset = episodes.findLast(
      ({ acts, kind, values }) =>
        isPress && kind === 'setting' && acts.at(-1) === last && values!.last === values!.from,
    )
    const usual = explained.has(told.control) ? undefined : told.meaning
    const meaning = reset ? `That also resets “${qualifiedLabel(lab.params[reset.control])}”.` : usual
    explained.add(told.control)
    const episode = episodes.findLast(({ acts }) => acts.includes(last))!
    const kind = classify(source, episode, last, swing)
    const positions = uses.map((act) => ({ time: history.acts[act]!.at, event: history.events[act]! }))
    return { ...told, meaning, kind, isYours, positions, endedAt: episode.end }
  })
}
