import type { AnyLab } from '../../contract/lab.ts'
import { getParam } from '../../contract/param.ts'
import { trackDistance } from '../../scenario/controls.ts'
import { listSettingMovements, readSettingsBefore, type SettingMovement } from '../../scenario/episode-text.ts'
import { type Episode, TURN } from '../../scenario/episodes.ts'
import { selectOverlapping, type UnhealthyPeriod } from '../../scenario/unhealthy-periods.ts'
import type { Position } from '../../sim/model.ts'
import { type ActHistory, type ControlUses, isSameDrag } from '../act-history.ts'

/** A slow drag pauses between all its values. Only a pause this many times longer than its neighbours ends the drag. */
const LONG_REST = 4

interface ActSource {
  readonly lab: AnyLab
  readonly history: ActHistory
}

/** A button press, or one drag of a slider in one direction. Each action has a chapter in the walkthrough. */
export interface Action {
  /** The key of the button that was pressed, or of the setting that was dragged. */
  readonly control: string
  /** The index of this press, or of this drag's last value, in the run's list of recorded inputs. */
  readonly lastAct: number
  /** How the slider moved. Undefined for a press. */
  readonly movement?: SettingMovement | undefined
  /** The run's position at a button press, or at each value of a slider drag up to the final one. */
  readonly positions: readonly Position[]
  /** The fault or setting change that the action begins, continues or ends. */
  readonly episode: Episode
  /**
   * What the action does: it starts a `fault` or changes the load, `repair`s one of those, or changes a setting of the
   * mechanism (`tuning`).
   */
  readonly kind: 'fault' | 'repair' | 'tuning'
}

/**
 * Whether a slider's value only corrects an overshoot, as 75 does after a drag from 10 to 80. It must be near the
 * extreme both on the track and as a number, because a short distance on a logarithmic track can double a value.
 */
function isNearExtreme(lab: AnyLab, { extreme, from, setting }: SettingMovement, value = extreme): boolean {
  const param = getParam(lab, setting)
  const share = trackDistance(param, extreme, value) / trackDistance(param, from, extreme)
  return value === extreme || (Math.abs(share) < TURN && Math.abs(Number(value) / Number(extreme) - 1) < TURN)
}

/**
 * Groups recorded inputs into button presses and drags. A slider that goes 10, 20, pauses, and goes on to 40 is one
 * drag, unless the run was unhealthy during the pause. One that goes 10, 80, 30 is two: up to 80, and back to 30.
 */
function splitIntoUses(
  { history, lab }: ActSource,
  episodes: readonly Episode[],
  unhealthyPeriods: readonly UnhealthyPeriod[],
): readonly ControlUses[] {
  const controls = new Map(episodes.flatMap(({ acts, control }) => acts.map((act) => [act, control] as const)))
  const ways = episodes.flatMap(({ back, out }) => [out, back])
  const timeOf = (act: number): number => history.acts[act]?.at ?? NaN
  /**
   * Whether the slider paused while the run was unhealthy, and for much longer than between its neighbouring values.
   */
  function followsPause(act: number, previous: number): boolean {
    const steps = [timeOf(previous) - timeOf(previous - 1), timeOf(act + 1) - timeOf(act)].filter((step) => step >= 0)
    const isLong = steps.some((step) => timeOf(act) - timeOf(previous) > LONG_REST * step)
    return isLong && selectOverlapping(unhealthyPeriods, timeOf(previous), timeOf(act)).length > 0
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
    const [movement] = listSettingMovements(lab, history, uses)
    if (!movement) return [uses]
    const isExtreme = (act: number | undefined): boolean =>
      history.acts[act ?? -1]?.set?.[movement.setting] === movement.extreme
    const firstTurn = uses.findIndex((act, index) => isExtreme(act) && !isExtreme(uses[index + 1])) + 1
    const isUnhealthyBetween = selectOverlapping(unhealthyPeriods, timeOf(uses[0]!), timeOf(uses.at(-1)!)).length > 0
    const turn = isUnhealthyBetween ? firstTurn : uses.findLastIndex(isExtreme) + 1
    const back = uses.slice(turn)
    if (turn === 0 || back.every((act) => isNearExtreme(lab, movement, history.acts[act]!.set?.[movement.setting])))
      return [uses]
    // If the run was unhealthy, split the way back too, because the harmful value can be at a later change of
    // direction.
    const isUnhealthy = selectOverlapping(unhealthyPeriods, timeOf(back[0]!), timeOf(back.at(-1)!)).length > 0
    return [uses.slice(0, turn), ...(isUnhealthy ? splitAtTurn(back) : [back])]
  }
  return drags.flatMap(splitAtTurn)
}

function classify({ group, out }: Episode, uses: ControlUses): Action['kind'] {
  if (group === 'mechanism') return 'tuning'
  return uses.some((act) => out.includes(act)) ? 'fault' : 'repair'
}

/**
 * Whether a press only sets what is already set, as a second “Stop C” does. The story omits it, because it would
 * suggest a recovery between the two presses.
 */
function changesNothing({ history, lab }: ActSource, index: number): boolean {
  const { event, sets } = lab.acts[history.acts[index]!.do!]!
  const before = readSettingsBefore(lab, history, index)
  return !event && typeof sets === 'object' && Object.entries(sets).every(([name, value]) => before[name] === value)
}

/**
 * Lists the button presses and drags that began, adjusted or ended the given faults and setting changes, in order of
 * time.
 */
export function listActions(
  source: ActSource,
  episodes: readonly Episode[],
  unhealthyPeriods: readonly UnhealthyPeriod[],
): readonly Action[] {
  const { history, lab } = source
  const used = new Set<string>()
  return splitIntoUses(source, episodes, unhealthyPeriods).flatMap((uses) => {
    const lastAct = uses.at(-1)!
    const button = history.acts[lastAct]!.do
    const [movement] = button ? [] : listSettingMovements(lab, history, uses)
    const control = button ?? movement?.setting
    if (!control || (button && used.has(button) && changesNothing(source, lastAct))) return []
    if (movement && used.has(control) && movement.from === movement.extreme && movement.from === movement.last)
      return []
    used.add(control)
    const episode = episodes.findLast(({ acts }) => acts.includes(lastAct))!
    const readValue = (act: number): unknown => history.acts[act]!.set?.[control]
    const moves = movement
      ? uses.slice(0, uses.findLastIndex((act) => readValue(act) !== readValue(lastAct)) + 2)
      : uses
    const positions = moves.map((act) => ({ time: history.acts[act]!.at, event: history.events[act]! }))
    return { control, lastAct, movement, positions, episode, kind: classify(episode, uses) }
  })
}
