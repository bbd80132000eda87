// A run that has recovered no longer shows why callers were harmed, so this reads the reason at the time of the harm.
import { isCalm } from '../contract/caption.ts'
import type { Position } from '../sim/model.ts'
import { readCaption } from './caption.ts'
import { blamesControl, findUntested } from './counterfactual/replay-set.ts'
import { listFigures } from './effect.ts'
import { type Finding, readAccount } from './investigation.ts'
import type { RecordedRun } from './moment-search.ts'
import { copyAt } from './transition-search.ts'

/**
 * Returns the reading at which the culprits' harm rose fastest while the caption reported trouble. It searches from
 * their first act until the next fault or load that they do not include, whose harm can have another reason.
 */
function findWorstMoment(
  { history, lab, log, run }: RecordedRun,
  { causes, episodes }: Finding,
  culprits: readonly number[],
): Position | undefined {
  const figure = new Map(listFigures(lab)).get(causes.harm?.key ?? causes.figure ?? '')
  if (!log || !figure) return undefined
  const column = log.figures.indexOf(figure.failures ?? figure)
  const from = history.acts[Math.min(...culprits)]!.at
  const next = episodes.find(
    ({ group, peak, start }) => start > from && group !== 'mechanism' && !culprits.includes(peak),
  )
  const until = next?.start ?? run.simulation.now
  let worst: { readonly position: Position; readonly rise: number } | undefined
  for (const [index, { position, values }] of log.readings.entries()) {
    const rise = (values[column] ?? 0) - (log.readings[index - 1]?.values[column] ?? 0)
    if (position.time < from || position.time >= until || rise <= (worst?.rise ?? 0)) continue
    const condition = log.conditions.findLast((each) => each.position.time <= position.time)
    if (condition && !isCalm(condition.caption)) worst = { position, rise }
  }
  return worst?.position
}

/** Gives the reason for harm that is over: the recorded cause that blames a tested culprit, or else the rule that applied. */
export function* tellHarmReason(recorded: RecordedRun, finding: Finding): Generator<number, string | undefined> {
  const { budget, lab, run } = recorded
  const { blamesLoad, bystanders = [], cause: tested, controls } = finding.causes
  // A fault's name already implies its recorded cause. A rise in load does not say which limit it exceeded.
  if (tested) return blamesLoad ? tested.text : undefined
  const culprits = controls.flat().filter((act) => !bystanders.flat().includes(act))
  const position = culprits.length > 0 && findWorstMoment(recorded, finding, culprits)
  if (!position) return undefined
  const then = yield* copyAt(run, position.event, budget)
  then.advance(position)
  const caption = readCaption(lab, then)
  const read = yield* readAccount(recorded, then, { caption, part: caption.event?.part, event: caption.event?.event })
  const causes = read?.account?.causes?.flatMap((each) => each ?? []) ?? []
  const cause = causes.find((each) => blamesControl(recorded, each, culprits)) ?? findUntested(causes)
  const reason = cause?.text ?? read?.account?.harmReason ?? read?.account?.rule
  return reason && `At the worst moment: ${reason}`
}
