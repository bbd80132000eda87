import type { AnyLab } from '../../src/contract/lab.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import { listButtons } from '../../src/scenario/play-faults.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { slowDownScenario } from '../contract/captions/production-settings.ts'
import { changeOf, playParams } from '../contract/play-session.ts'
import { drawSequence, Hand } from '../gestures.ts'

/** Lists the settings that select another algorithm: each other option of a main setting, or else of any of the mechanism's. */
export function listAlgorithms(lab: AnyLab): readonly ParamValues[] {
  const params = playParams(lab)
  const { mainSettings } = lab.layout
  const listOptions = (name: string): readonly ParamValues[] => {
    const { group, kind, options, shownWhen } = lab.params[name]
    if (kind !== 'choice' || group !== 'mechanism' || shownWhen?.(params) === false) return []
    return Object.keys(options).flatMap((value) => (value === params[name] ? [] : [changeOf(lab, name, value, params)]))
  }
  const main = (typeof mainSettings === 'function' ? mainSettings(params as never) : mainSettings).flatMap(listOptions)
  return main.length > 0 ? main : Object.keys(lab.params).flatMap(listOptions)
}

/** A third of the runs have production's timers. */
export const RUN_KINDS = [
  'plain gestures',
  'another algorithm',
  'long timers',
  'two faults',
  'awkward gestures',
  'long timers',
] as const

/** Draws a run of Play. Half of them are asked about soon after the last gesture, and the others after a longer wait. */
export function drawRun(
  lab: AnyLab,
  seed: number,
  kind: (typeof RUN_KINDS)[number],
): { scenario: Scenario; time: number } {
  const chooser = new Hand(lab, -seed)
  if (kind === 'long timers') return drawSlowRun(lab, chooser, seed)
  const params = playParams(lab, kind === 'another algorithm' ? chooser.pick(listAlgorithms(lab)) : {})
  const hand =
    kind === 'two faults' ? drawTwoFaults(lab, chooser) : drawSequence(lab, seed, kind === 'awkward gestures', params)
  if (hand.between(0, 1) < 0.5) hand.wait(6, 16)
  return { scenario: { ...hand.scenario, params }, time: hand.time }
}

/** Slows down a run with faults, so that its timers last ten or sixty times as long. */
function drawSlowRun(lab: AnyLab, chooser: Hand, seed: number): { scenario: Scenario; time: number } {
  const scale = chooser.pick([10, 60])
  const { scenario, time } = drawRun(lab, seed, chooser.pick(['plain gestures', 'two faults'] as const))
  return { scenario: slowDownScenario(lab, scenario, scale), time: time * scale }
}

function drawTwoFaults(lab: AnyLab, hand: Hand): Hand {
  const [fault, end] = hand.pick(listButtons(lab))
  const [other] = hand.pick(listButtons(lab))
  hand.wait(1, 4).press(fault).wait(1, 6)
  if (other === fault) hand.drag(lab.dials[1], hand.pick(['ramp', 'holdAndReturn'] as const))
  else hand.press(other)
  if (end && hand.between(0, 1) < 0.6) hand.wait(2, 8).press(end)
  return hand.wait(1, 7)
}
