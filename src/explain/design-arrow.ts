import { type Caption, hasKind, isCalm } from '../contract/caption.ts'
import { DESIGN, type TakenArrow } from '../contract/design/design-slot.ts'
import { listRunMoments, type RecordedRun } from './moment-search.ts'

/** Returns the latest use of the arrow by which a design first left normal operation. Routine arrows are no moments. */
function findResponse(recorded: RecordedRun): TakenArrow | undefined {
  const { history, lab, run } = recorded
  const [firstAct = Infinity] = history.events
  const branch = lab.designSlot?.listInterventions(run.simulation.world).find(({ event }) => event >= firstAct)
  if (branch) return branch
  const arrows = listRunMoments(recorded).filter(
    ({ part, position: { event } }) =>
      part?.startsWith(`${DESIGN}.`) && firstAct <= event && event <= run.simulation.number,
  )
  const latest = arrows.findLast(({ part }) => part === arrows[0]!.part)
  return latest && { part: lab.partRegistry.names.indexOf(latest.part!), event: latest.position.event }
}

/**
 * Picks the arrow of a user's design that Why explains in place of its latest step, which is usually routine: the one that
 * the model recorded as doing harm, or else its response to the user's actions.
 */
export function findDecisiveArrow(recorded: RecordedRun, caption: Caption): TakenArrow | undefined {
  if (!hasKind(caption, DESIGN)) return undefined
  const { history, lab, run } = recorded
  const harmful = lab.designSlot?.findHarmfulArrow(run.simulation.world)
  if (isCalm(caption)) return harmful ?? findResponse(recorded)
  // During an incident, the harm of an earlier one does not explain the present state.
  const latestAct = history.events[run.simulation.acted - 1] ?? 0
  return harmful && harmful.event >= latestAct ? harmful : undefined
}
