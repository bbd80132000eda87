import { listMainSettings } from '../../src/contract/display/layout.ts'
import type { ExperimentGesture } from '../../src/contract/experiment.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { listButtons } from '../../src/scenario/play-faults.ts'
import { withFreedSettings } from '../../src/scenario/run.ts'
import { AWKWARD_SHAPES, Hand } from '../gestures.ts'
import { HintFollower } from './hint-follower.ts'

/** A user who has made this many gestures, or watched one step for this many seconds, gives up. */
const MAX_GESTURES = 14
const MAX_WAIT = 240

/** Uses a control that the hint has not asked for, or drags the right slider to the wrong value. */
function stray(lab: AnyLab, hand: Hand, asked: ExperimentGesture): void {
  const sliders = [...lab.dials, ...listMainSettings(lab, hand.params)].filter((name) => {
    const { kind, replays, restarts, shownWhen } = lab.params[name]
    return kind === 'number' && !restarts && !replays && shownWhen?.(hand.params) !== false
  })
  const way = hand.pick(['button', 'value', 'slider', 'slider'])
  if (way === 'button') hand.press(hand.pick(listButtons(lab))[0])
  else if (way === 'value' && 'set' in asked && sliders.includes(asked.set)) hand.drag(asked.set, 'ramp')
  else hand.drag(hand.pick(sliders), hand.pick(['ramp', ...AWKWARD_SHAPES]))
}

/** Follows the hint with drags, but strays once or twice. `story` lists the gestures, with those that stray in brackets. */
export function deviate(lab: AnyLab, seed: number): { user: HintFollower; story: readonly string[] } {
  const user = new HintFollower(lab)
  const hand = new Hand(lab, seed)
  const turns = [...lab.play!.experiment!.steps.keys()]
  const strayAt = [hand.pick(turns), hand.pick([...turns, -1, -1])]
  const story: string[] = []
  for (let turn = 0; turn < MAX_GESTURES && user.progress.gesture; turn += 1) {
    const { gesture, isBlocked } = user.wait(hand.between(1.5, 5)).progress
    Object.assign(hand, { second: user.second, params: user.frame.params })
    if (gesture) {
      const strays = strayAt.includes(turn)
      if (strays) stray(lab, hand, gesture)
      else if ('set' in gesture && typeof gesture.to === 'number' && !lab.params[gesture.set].restarts)
        hand.drag(gesture.set, hand.pick(['ramp', 'overshoot']), gesture.to)
      else user.make(gesture)
      for (const { at, ...act } of hand.strokes.splice(0).flat()) {
        if (act.set) act.set = withFreedSettings(lab, user.frame.scenario, user.frame.params, act.set)
        user.send({ kind: 'go', to: { time: at, event: Infinity }, budget: Infinity }).send({ kind: 'act', act })
      }
      const last = user.frame.scenario.acts.at(-1) ?? user.gestures.at(-1)?.[1]
      const told = `${Math.round(user.second)}:${last?.do ?? Object.entries(last?.set ?? {})[0]?.join('=')}`
      story.push(strays ? `[${told}]` : `${told}${isBlocked ? ' (obstacle)' : ''}`)
    }
    for (let waited = 0; waited < MAX_WAIT && !user.progress.conclusion && !user.progress.gesture; waited += 1)
      user.wait(1)
  }
  return { user, story }
}
