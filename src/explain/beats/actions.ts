import type { LabBeats } from '../../contract/beats.ts'
import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import type { Param } from '../../contract/param.ts'
import { argumentsOf, findDurationArgument } from '../../scenario/controls.ts'
import { readSettingsBefore, type Swing } from '../../scenario/episode-text.ts'
import type { Episode } from '../../scenario/episodes.ts'
import { pressButton } from '../../scenario/play-faults.ts'
import { isSameAct } from '../../scenario/scenario.ts'
import type { Gesture } from '../account/gestures.ts'
import { type ActionSource, describeHits, listPlanned, nameButton } from '../action-text.ts'
import type { Action } from './action-beat.ts'

type Told = Pick<Action, 'clauses' | 'meaning' | 'object'>

const VERBS = {
  up: ['raised', 'began raising', 'rose', 'began rising'],
  down: ['lowered', 'began lowering', 'fell', 'began falling'],
  other: ['set', 'began moving', 'changed', 'began moving'],
} as const

function tellPress(source: ActionSource, { buttons, targets }: LabBeats, index: number, isYours: boolean): Told {
  const { history, lab } = source
  const act = history.acts[index]!
  const control = act.do!
  // The lab's wording describes the button, and other arguments can change what the act does.
  const usual = argumentsOf(lab, { at: 0, ...pressButton(lab, control, readSettingsBefore(lab, history, index)) })
  const args = argumentsOf(lab, act)
  const changed = Object.keys(args).filter((name) => args[name] !== usual[name])
  const unusual = changed.filter((name) => name !== findDurationArgument(lab, control))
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
    clauses: { whole, begun: whole, further: unusual.length === 0 ? again : whole, furtherBegun: whole, later: whole },
    // The meaning can quote the usual duration.
    meaning: changed.length > unusual.length ? undefined : (aimed?.[3] ?? button?.[2]),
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
    ? {
        whole: `${moved} ${label} ${to}`,
        begun: `${beganMoving} ${label} ${to}`,
        further: `${moved} it ${to}`,
        furtherBegun: `${beganMoving} it ${to}`,
        later: `moved ${label} ${to}`,
      }
    : {
        whole: `${label} ${went} ${to}`,
        begun: `${label} ${beganGoing} ${to}`,
        further: `${went} ${to}`,
        furtherBegun: `${beganGoing} ${to}`,
        later: `${label} moved ${to}`,
      }
  const [meaning, object] = settings[setting] ?? []
  return { clauses, meaning, object }
}

/** Words an incident's gestures. What a control stands for is said at its first use. */
export function listActions(
  source: ActionSource,
  declared: LabBeats,
  episodes: readonly Episode[],
  gestures: readonly Gesture[],
): readonly Action[] {
  const { history, lab, scheduled = [] } = source
  const planned = scheduled === 'unknown' ? history.acts : [...scheduled, ...listPlanned(source)]
  return gestures.map((gesture) => {
    const { control, lastAct, swing } = gesture
    const isYours = !planned.some((act) => isSameAct(act, history.acts[lastAct]!))
    const told = swing ? tellMove(source, declared, swing, isYours) : tellPress(source, declared, lastAct, isYours)
    const reset = episodes.findLast(
      ({ acts, kind, values }) =>
        !swing && kind === 'setting' && acts.at(-1) === lastAct && values!.last === values!.from,
    )
    const usual = gestures.find((each) => each.control === control) === gesture ? told.meaning : undefined
    const meaning = reset ? `That also resets “${qualifiedLabel(lab.params[reset.control])}”.` : usual
    return { ...gesture, ...told, meaning, isYours }
  })
}
