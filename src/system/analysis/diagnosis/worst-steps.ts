import type { CausalStep } from '../../model/diagnosis-state.ts'
import { DEGRADED_FROM } from '../../model/machines/status.ts'
import type { Plan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { countFailures, ratioOf, timeLostIn } from './evidence.ts'

/** A call replaces the worst one so far only if its harm is this many times greater, which prevents flapping. */
const MARGIN = 1.5

/** The requests that a call fails despite its retries, or 0 if they are few or the call is optional. */
function countLost({ diagnosis }: SystemWorld, plan: Plan, edge: number): number {
  const call = diagnosis.calls[edge]!
  const lost = countFailures(call) - call.retries
  return plan.edges[edge]!.optional || ratioOf(call, lost) < DEGRADED_FROM ? 0 : lost
}

/** The requests that a service's queue rejects because of a call, by its share of the time that all calls lose. */
function countCrowdedOut(world: SystemWorld, plan: Plan, edge: number): number {
  const { from } = plan.edges[edge]!
  const service = world.diagnosis.services[from]
  if (!service || service.overflowed < DEGRADED_FROM || service.calling <= service.processing) return 0
  const lostIn = (call: number): number => Math.max(0, timeLostIn(world, call))
  const total = plan.services[from]!.edges.reduce((sum, call) => sum + lostIn(call), 0)
  return (service.overflowed * world.services[from]!.recent.requests * lostIn(edge)) / Math.max(1, total)
}

/** Whether a step clearly costs more requests than another, or else more time. Only calls are measured. */
function isWorse(world: SystemWorld, plan: Plan, { edge }: CausalStep, { edge: other }: CausalStep): boolean {
  if (edge === undefined || other === undefined) return false
  const lost = countLost(world, plan, edge) + countCrowdedOut(world, plan, edge)
  const otherLost = countLost(world, plan, other) + countCrowdedOut(world, plan, other)
  if (lost > MARGIN * otherLost) return true
  return otherLost <= MARGIN * lost && timeLostIn(world, edge) > MARGIN * Math.max(1, timeLostIn(world, other))
}

/** Returns, for each victim, the step on which it loses the most requests or time. */
export function listWorstSteps(world: SystemWorld, plan: Plan, steps: readonly CausalStep[]): readonly CausalStep[] {
  const isOptional = ({ edge = -1 }: CausalStep): number => Number(plan.edges[edge]?.optional ?? false)
  const worst = new Map<number, CausalStep>()
  for (const step of steps.toSorted((a, b) => isOptional(a) - isOptional(b))) {
    const known = worst.get(step.from)
    if (!known || isWorse(world, plan, step, known)) worst.set(step.from, step)
  }
  return [...worst.values()]
}
