// A run that has recovered no longer shows why callers were harmed, so the Why panel looks up the reason at the time of
// the harm.
import { isInForce } from '../scenario/episodes.ts'
import type { Position } from '../sim/model.ts'
import { blamesControl, findUntested } from './counterfactual/replay-set.ts'
import { listFigures } from './figures.ts'
import { findFastest, listRises } from './incident/harm.ts'
import type { Incident } from './incident/record.ts'
import { type Investigation, readReasoningAt } from './investigation.ts'
import type { RecordedRun } from './recorded-run.ts'

/**
 * Returns the position at which the harm rose fastest. It searches from the first responsible action until the next
 * unrelated fault or change of load, whose harm can have another reason.
 */
function findFastestHarm(
  recorded: RecordedRun,
  { causes, episodes }: Investigation,
  blamedActs: readonly number[],
): Position | undefined {
  const { history, lab, run } = recorded
  const figure = listFigures(lab).find(([key]) => key === (causes.harm?.key ?? causes.figure))
  const from = history.acts[Math.min(...blamedActs)]!.at
  const next = episodes.find(
    ({ group, peak, start }) => start > from && group !== 'mechanism' && !blamedActs.includes(peak),
  )
  return figure && findFastest(listRises(recorded, figure, from, (next?.start ?? run.simulation.now) - 1))?.position
}

/**
 * Gives the reason for harm that is over: `During the incident: An outlier added 30% to one reading.` A cause that
 * points to one of the responsible actions is preferred over the mechanism's rule. If the actions are too old to
 * replay, those that applied when the harm rose fastest count as responsible.
 */
export function* tellHarmReason(
  recorded: RecordedRun,
  investigation: Investigation,
  incident: Incident | undefined,
): Generator<number, string | undefined> {
  const { controls, kind, negligibleControls = [] } = investigation.causes
  const tested = controls.flat().filter((act) => !negligibleControls.flat().includes(act))
  // Explain the most important kind of harm, even if a lesser one is still rising.
  const worst = kind === 'tooFarBack' ? findFastest(incident?.harm?.risen[0]?.rises ?? [])?.position : undefined
  const position = tested.length > 0 ? findFastestHarm(recorded, investigation, tested) : worst
  if (!position) return undefined
  const inForce = investigation.episodes.filter((episode) => isInForce(episode, position.time))
  const blamedActs = tested.length > 0 ? tested : inForce.flatMap(({ out }) => out)
  const { reasoning } = yield* readReasoningAt(recorded, position)
  const causes = reasoning?.causes?.flatMap((each) => each ?? []) ?? []
  const cause = causes.find((each) => blamesControl(recorded, each, blamedActs)) ?? findUntested(causes)
  const reason = cause?.text ?? reasoning?.harmReason ?? reasoning?.rule
  return reason && `During the incident: ${reason}`
}
