import { markerLabel } from '../contract/display/text.ts'
import type { ParamValues } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import type { RunHistory } from '../contract/system/tracing.ts'
import type { Budget } from '../sim/budget.ts'
import type { ActiveRun } from './frame.ts'

/** Gives a lab's tracer access to the past of a run. Its replays yield whenever the budget expires. */
export function createRunHistory(
  { lab, recorder, run }: ActiveRun,
  acts: readonly PlannedAct[],
  budget: Budget,
): RunHistory<ParamValues, unknown, unknown> {
  const { params, position } = run.simulation
  return {
    position,
    end: run.end,
    acts: acts.slice(0, recorder.actEvents.length).map((act, index) => ({
      time: act.at,
      event: recorder.actEvents[index] as number,
      injected: run.acts[index]?.event,
      settings: Object.keys(act.set ?? {}),
      label: markerLabel(lab, act, params),
    })),
    *replay(from, to, observe) {
      const replay = run.replayFrom(from)
      const first = replay.number
      const observer = observe(replay)
      replay.observer = observer
      while (replay.advance(to, budget) === 'behind') yield (replay.number - first) / Math.max(1, to.event - first)
      return observer
    },
  }
}
