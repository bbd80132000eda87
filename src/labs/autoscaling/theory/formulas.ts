import { erlangB } from '../../../kits/erlang.ts'
import { normalCdf, normalDensity } from '../../../sim/exact.ts'

/** Erlang C: the probability that a request waits in an M/M/c queue at utilization `rho`. */
export function erlangC(servers: number, rho: number): number {
  const blocking = erlangB(servers, servers * rho)
  return blocking / (1 - rho + rho * blocking)
}

/** Mean wait in service times: Erlang C ÷ (c (1 − ρ)). */
export const erlangWait = (servers: number, rho: number): number => erlangC(servers, rho) / (servers * (1 - rho))

/** Limiting probability of waiting for load R on R + β√R instances as R grows: 1 ÷ (1 + β Φ(β) ÷ φ(β)). */
export const halfinWhitt = (beta: number): number => 1 / (1 + (beta * normalCdf(beta)) / normalDensity(beta))
