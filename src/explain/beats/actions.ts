// Words an incident's actions, from the lab's declarations or else from the labels of its controls.

import type { LabBeats } from '../../contract/beats.ts'
import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import { getParam } from '../../contract/param.ts'
import { findEnablingMode } from '../../scenario/enabling-mode.ts'
import { isHiddenBefore, nameEpisode, type SettingMovement } from '../../scenario/episode-text.ts'
import type { Episode } from '../../scenario/episodes.ts'
import { findPressWording } from '../../scenario/press-wording.ts'
import { paramsAt } from '../../scenario/run.ts'
import { isSameAct } from '../../scenario/scenario.ts'
import { type ActionSource, describeHits, listPlanned, nameButton } from '../action-text.ts'
import type { Action } from '../incident/actions.ts'
import type { ActionWording } from './action-beat.ts'

const VERBS = {
  up: { moved: 'raised', moving: 'raising', went: 'rose', going: 'rising' },
  down: { moved: 'lowered', moving: 'lowering', went: 'fell', going: 'falling' },
  other: { moved: 'set', moving: 'moving', went: 'changed', going: 'moving' },
} as const

/**
 * Describes a button press that had no effect. It uses the button's label, because the lab's phrases claim an effect.
 */
export function wordIdlePress(source: ActionSource, index: number): ActionWording {
  const happened = `“${nameButton(source, index)}” was pressed, but had no effect`
  return { happened, done: happened, begun: happened, meaning: undefined, object: undefined }
}

/** Whether a press changes only settings that the current mode does not use. */
function setsOnlyUnused({ history, lab }: ActionSource, index: number): boolean {
  const { event, sets } = lab.acts[history.acts[index]!.do!]!
  return !event && !!sets && Object.keys(sets).every((name) => isHiddenBefore(lab, history, index + 1, name))
}

/**
 * Words a button press as the lab declares it, `you took the backend down`, or else by its label: `you triggered “One
 * call”`. If the model chose a `target` for the press, the wording names it: `you crashed node C`.
 */
function wordPress(source: ActionSource, index: number, isYours: boolean, target = -1): ActionWording {
  if (setsOnlyUnused(source, index)) return wordIdlePress(source, index)
  const label = `“${nameButton(source, index)}”`
  const hit = describeHits(source, [index])
  const act = source.lab.acts[source.history.acts[index]!.do!]
  const declared = findPressWording(source.lab, source.history, index)
  const aimed = target >= 0 ? Object.values(act?.aimedAt ?? {})[0]?.(target) : undefined
  const { done, happened, meaning, object } = (declared && { ...declared, ...aimed, meaning: declared.meaning }) ?? {
    done: hit ?? `triggered ${label}`,
    happened: hit ? `a user ${hit}` : `${label} was triggered`,
    meaning: undefined,
    object: act?.object,
  }
  const clause = isYours ? `you ${done}` : happened
  return { happened, done: clause, begun: clause, meaning, object }
}

/**
 * Words a drag by its last value: `you raised “Arrival rate” to 15/s`, or `“Arrival rate” rose to 15/s` without an
 * actor.
 */
function wordDrag(
  { lab }: ActionSource,
  { settings }: LabBeats,
  movement: SettingMovement,
  isYours: boolean,
): ActionWording {
  const { extreme, from, last, setting } = movement
  const param = getParam(lab, setting)
  // “Never” can be stored as 0, so a named value is neither “raised” nor “lowered”.
  const isOrdered = param.kind === 'number' && !param.valueNames?.[Number(last)] && !param.valueNames?.[Number(from)]
  const direction = last > from ? 'up' : 'down'
  // A drag that overshot its final value is neither “raised” nor “lowered”.
  const { going, moved, moving, went } = VERBS[isOrdered && extreme === last ? direction : 'other']
  const label = `“${qualifiedLabel(param)}”`
  const to = `to ${formatParamValue(param, last)}`
  const state = last ? 'on' : 'off'
  const [yours, happened] =
    param.kind === 'switch'
      ? [`you turned ${label} ${state}`, `${label} was turned ${state}`]
      : [`you ${moved} ${label} ${to}`, `${label} ${went} ${to}`]
  return {
    happened,
    done: isYours ? yours : happened,
    begun: isYours ? `you began ${moving} ${label} ${to}` : `${label} began ${going} ${to}`,
    meaning: settings[setting]?.meaning,
    object: settings[setting]?.object,
  }
}

/** Returns a sentence if a changed setting has no effect in the current mode, such as another policy's threshold. */
function tellUnused({ history, lab }: ActionSource, setting: string, act: number): string | undefined {
  const param = getParam(lab, setting)
  const values = paramsAt(lab, history, history.acts[act]!.at)
  const mode = param.shownWhen?.(values) === false ? findEnablingMode(lab.params, param, values) : undefined
  return mode && 'It has no effect with the current settings.'
}

/** Names a fault that moving a slider ended as a side effect, as setting a burst size replaces a flood. */
function tellEnded({ history, lab }: ActionSource, episodes: readonly Episode[], action: Action): string | undefined {
  const ended = episodes.find(({ back, control, end, kind }) => {
    const sets = kind === 'button' && end !== undefined && lab.acts[control]?.sets
    // Moving the slider of the fault's own setting only resizes the fault.
    if (typeof sets !== 'object' || action.control in sets) return false
    return action.positions.some(({ event }) => event === history.events[back.at(-1) ?? -1])
  })
  return ended && action.movement && `That also ends “${nameEpisode(lab, history, ended)}”.`
}

/**
 * Words each action of an incident. A control's first use also explains it: `You raised “Arrival rate” to 70/s. That is
 * how often users call the backend.`
 */
export function wordActions(
  source: ActionSource,
  declared: LabBeats,
  episodes: readonly Episode[],
  actions: readonly Action[],
  targets: readonly number[] = [],
): readonly ActionWording[] {
  const { history, lab, scheduled = [] } = source
  const planned = scheduled === 'unknown' ? history.acts : [...scheduled, ...listPlanned(source)]
  return actions.map((action, index) => {
    const { control, lastAct, movement } = action
    const isYours = !planned.some((act) => isSameAct(act, history.acts[lastAct]!))
    const wording = movement
      ? wordDrag(source, declared, movement, isYours)
      : wordPress(source, lastAct, isYours, targets[index])
    const reset = episodes.findLast(
      ({ acts, kind, values }) =>
        !movement && kind === 'setting' && acts.at(-1) === lastAct && values!.last === values!.from,
    )
    const isFirstUse = actions.find((each) => each.control === control) === action
    const isHidden = movement !== undefined && isHiddenBefore(lab, history, lastAct + 1, movement.setting)
    const explanation = isHidden ? tellUnused(source, movement.setting, lastAct) : wording.meaning
    const usual = tellEnded(source, episodes, action) ?? (isFirstUse ? explanation : undefined)
    return {
      ...wording,
      meaning: reset ? `That also resets “${qualifiedLabel(getParam(lab, reset.control))}”.` : usual,
    }
  })
}
