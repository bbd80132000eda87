import type { Plan } from '../model/plan.ts'
import { CLIENTS, type Edge } from '../model/topology.ts'
import { plainTitle } from '../titles.ts'

export const serviceName = ({ services }: Plan, index: number): string =>
  index === CLIENTS ? 'the clients' : plainTitle(services[index]!)

/** Names a call or traffic source within a sentence: "from web to orders". */
export const linkName = (plan: Plan, { from, to }: Edge): string =>
  `from ${serviceName(plan, from)} to ${serviceName(plan, to)}`
