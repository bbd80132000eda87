import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import { PLAY } from '../contract/play.ts'
import { presetScenario } from '../scenario/scenario.ts'
import type { ComparedPeriod } from './answer.ts'

/** Delays of the first action, in playback time. They are uneven, so that they meet different phases of a lab's timers. */
const DELAYS: readonly Millis[] = [3170, 5830, 2410, 7290, 4530, 6670, 2890, 8110, 3730, 5210, 7760, 4090]
/** A small gain is checked on the next seeds, which this distance keeps apart from those of another replay. */
const SEED_STEP = 1000
/** A finished incident is followed for a multiple of this playback time after its last action. */
const AFTERMATH: Millis = 10_000

/**
 * Returns an incident with other seeds, and with its actions moved together to other times. A run that began with Play's
 * settings is ready for a fault as it opens, so its replays depend neither on its seed nor on when the user began. Other
 * settings may need time to warm up, so their actions are only delayed.
 */
export function retime(lab: AnyLab, { from, isOver, scenario, to }: ComparedPeriod): readonly ComparedPeriod[] {
  const { from: opening = 0, speed = 1 } = lab.presets.find(({ key }) => key === PLAY)!
  const isPlay = Object.entries(presetScenario(lab, PLAY).params).every(
    ([key, value]) => scenario.params[key] === value,
  )
  const acts = scenario.acts.filter(({ at }) => at <= to)
  // An act at time 0 is part of the run's setup.
  const times = acts.flatMap(({ at }) => (at > 0 ? at : []))
  const [first] = times
  const last = times.at(-1) ?? 0
  const aftermath = AFTERMATH * speed
  const end = isOver ? last + Math.ceil((to - last) / aftermath) * aftermath : to
  return DELAYS.map((delay, index) => {
    const shift = first === undefined ? 0 : Math.round(delay * speed) + (isPlay ? opening - first : 0)
    const move = (time: Millis): Millis => (time > 0 ? Math.max(1, time + shift) : 0)
    const moved = acts.map((act) => ({ ...act, at: move(act.at) }))
    return {
      scenario: { ...scenario, seed: SEED_STEP * (index + 1), acts: moved },
      from: move(from),
      to: move(end),
      isOver,
    }
  })
}
