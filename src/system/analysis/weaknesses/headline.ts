import type { Finding } from '../../../contract/system/weakness.ts'
import { linkName } from '../../mechanisms/names.ts'
import type { EdgePlan, Plan } from '../../model/plan.ts'
import { listWorkloads } from '../../model/run-length.ts'
import { operationTitle, plainTitle } from '../../model/titles.ts'

/** Splits the key of a fault into its last step and the call or operation on which it acts, if any. */
export function locateFault({ edges, operations }: Plan, fault: string) {
  const steps = fault.split('.')
  const act = steps.pop()!
  const scope = steps.join('.')
  const edge: EdgePlan | undefined = edges.find(({ key }) => key === scope)
  return { act, edge, operation: operations.find(({ key }) => key === scope) }
}

const conditions: Readonly<Record<string, (subject: string) => string>> = {
  slow: (service) => `when ${service} slows down`,
  stuck: (service) => `when one replica of ${service} is stuck`,
  errors: (service) => `when ${service} returns errors`,
  crash: (service) => `when a replica of ${service} crashes`,
  deploy: (service) => `during a release of ${service}`,
  badRelease: (service) => `during a bad release of ${service}`,
  cut: (link) => `when the call ${link} hangs`,
  flush: (link) => `when the cache ${link} is flushed`,
}

/** The causes that are the injected fault itself, by act. */
const injected: Readonly<Record<string, string>> = {
  slow: 'slow',
  stuck: 'slow',
  errors: 'errors',
  crash: 'crashed',
  badRelease: 'badRelease',
  cut: 'cut',
}

function describeCondition(plan: Plan, { fault, label }: Finding): string {
  const { act, edge, operation } = locateFault(plan, fault)
  const subject = edge ? linkName(plan, edge) : operation && operationTitle(operation)
  if (subject !== undefined && Object.hasOwn(conditions, act)) return conditions[act]!(subject)
  return act === 'spike' ? `at ${label}` : `after ${act === 'burst' ? label : `“${label}”`}`
}

/** Returns what the diagnosis found beyond the injected fault, as a clause. */
export function findConsequence(plan: Plan, { diagnosis, fault }: Finding): string | undefined {
  if (diagnosis?.kind !== injected[locateFault(plan, fault).act]) return diagnosis?.summary
  const exhausted = plan.services.find(({ name }) => name === diagnosis?.exhausted)
  return exhausted && `${plainTitle(exhausted)} runs out of workers`
}

const nameHarmed = (plan: Plan, { mostHarmed }: Finding): string => mostHarmed ?? listWorkloads(plan)[0]!.name

/** States what follows from a fault, as a clause. */
export function describeHarm(plan: Plan, finding: Finding): string {
  const harm = finding.additionalLost >= 1 ? `${nameHarmed(plan, finding)} are lost` : 'the system does not recover'
  return findConsequence(plan, finding) ?? harm
}

/** States a fault and what follows from it, as a clause: "at 4× traffic, redis is overloaded". */
export const describeOutcome = (plan: Plan, finding: Finding): string =>
  `${describeCondition(plan, finding)}, ${describeHarm(plan, finding)}`
