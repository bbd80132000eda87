import type { Millis } from '../../../../base/units.ts'
import { listMainSettings } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Param, ParamValues } from '../../../../contract/param.ts'
import { playSpeedOf } from '../../../../contract/play.ts'
import { findTrouble, isTunable } from '../../../../scenario/tuning.ts'
import { canTune } from '../../../state/run/tuning.ts'
import type { Session } from '../../../state/session/session.ts'

/** What the hint suggests, in the order of Play's loop. */
const stages = ['break', 'why', 'without', 'change', 'replay', 'tune', 'again'] as const

export type HintStage = (typeof stages)[number]

/** Returns the furthest stage that the screen shows the user to have reached. */
function readStage(session: Session, troubleAt: Millis): HintStage {
  const { comparison, why } = session
  if (comparison.kind === 'tuning') return 'tune'
  if (canTune(session)) return 'replay'
  if (comparison.kind === 'without') return 'change'
  if (why?.subject && why.subject.time >= troubleAt) return 'without'
  return hasWorked(session, troubleAt) ? 'why' : 'break'
}

/** A fault that has done no harm in this much playback counts as absorbed by the mechanism. */
const ABSORBED_AFTER: Millis = 12_000

/** Whether the user's fault has done harm, or has been absorbed. */
function hasWorked({ detail, frame, lab }: Session, troubleAt: Millis): boolean {
  if (detail?.harms?.some(({ from, harm }) => harm !== undefined && from >= troubleAt)) return true
  const latest = frame?.scenario.acts.at(-1)
  // The outcome has no hint while the lab's own fault is present.
  if (!lab || !frame || !latest || frame.outcome?.hint !== '') return false
  return frame.position.time - latest.at >= ABSORBED_AFTER * playSpeedOf(lab)
}

/** Moves the hint on. It goes back only if the run has no fault any more, or if there is no change left to replay. */
export function nextHintStage(stage: HintStage, session: Session): HintStage {
  const { lab, frame } = session
  if (!lab?.play || !frame || frame.underway) return stage
  const trouble = frame.scenario.acts[findTrouble(lab, frame.scenario.acts)]
  if (!trouble) return 'break'
  const shown = readStage(session, trouble.at)
  if (stages.indexOf(shown) >= stages.indexOf('replay')) return shown
  if (stage === 'tune') return 'again'
  if (stage === 'replay') return 'change'
  return stages.indexOf(shown) > stages.indexOf(stage) ? shown : stage
}

/** Returns the setting that the lab suggests, or else the first main setting with a slider. */
function settingToTune(lab: AnyLab, params: ParamValues): Param | undefined {
  const main = listMainSettings(lab, params).filter(
    (name) => isTunable(lab, name) && lab.params[name].shownWhen?.(params) !== false,
  )
  const name =
    main.find((key) => key === lab.play?.firstToTune) ?? main.find((key) => lab.params[key].kind === 'number')
  return lab.params[name ?? main[0] ?? '']
}

/** Words a stage after the first, whose hint is the lab's own. */
export function describeHint(stage: Exclude<HintStage, 'break'>, lab: AnyLab, params: ParamValues): string {
  const label = settingToTune(lab, params)?.label
  return {
    why: 'Now press **Why?** to have the caption explained, or select an arrow and **Make it happen**.',
    without: `Turn on **${lab.play?.without.label(params as never)}** to compare.`,
    change: `Now try your own fix: change ${label ? `**${label}**` : 'a setting'}.`,
    replay: 'Is that better? Turn on **Replay with these settings** to find out.',
    tune: 'Try other values and watch the trade-off. **Keep** continues with the After run.',
    again: 'Play on, try another fault, or **Share** this run.',
  }[stage]
}
