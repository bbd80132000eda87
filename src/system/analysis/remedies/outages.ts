import type { Outage } from '../../../contract/system/remedies.ts'
import type { FaultSpec } from '../../format/types.ts'
import type { Plan } from '../../model/plan.ts'
import { plainTitle } from '../../model/titles.ts'

function describeOutage({ services }: Plan, fault: FaultSpec): string | undefined {
  const { callee, kind, operation, replicas, value } = fault
  const [service, called] = [fault.service, callee].map((name) => services.find((other) => other.name === name))
  if (!service) return undefined
  const title = plainTitle(service)
  if (kind === 'cut' && called) return `the link from ${title} to ${plainTitle(called)} is cut`
  if (kind === 'crash' && value >= service.spec.replicas) return `${title} is down`
  const isTotal = kind === 'errors' && value === 1 && (replicas ?? Infinity) >= service.spec.replicas
  return isTotal ? `${title} fails every ${operation === undefined ? '' : `${operation} `}request` : undefined
}

/** Lists the faults that make a service or a call completely unavailable. */
export const listOutages = (plan: Plan): readonly Outage[] =>
  plan.spec.faults.flatMap((fault) => {
    const condition = describeOutage(plan, fault)
    return condition ? { from: fault.at, to: fault.at + (fault.for ?? Infinity), condition } : []
  })
