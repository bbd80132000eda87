import { countByState, gauge } from '../../../contract/declare.ts'
import { labelTransitions } from '../../../engines/circuit-breaker/machine-labels.ts'
import { topLevelState } from '../../../machine/machine.ts'
import type { CallSpec } from '../../format/types.ts'
import { edgeDiagramKey } from '../../model/machines/parts.ts'
import type { EdgePlan } from '../../model/plan.ts'
import { edgeSpec } from '../../model/topology.ts'
import type { EdgeMechanism } from '../mechanism.ts'
import { linkName } from '../names.ts'
import type { Observed } from '../observed.ts'
import { longestWait } from '../retry/index.ts'
import { createBreakerExporters } from './exporters.ts'
import { countBreakers, listBreakers, reconfigureBreakers } from './policy.ts'

/** Transitions that no supported breaker profile takes with the settings of the format. */
const unusedBreakerParts = ['renews', 'opensSlow', 'prolongs', 'givesUp', 'presumes', 'forces', 'disables', 'resets']

function describeBreaker(run: Observed, edge: EdgePlan): string {
  const { open, total } = countBreakers(run.world, edge)
  const state = open === 0 ? 'rejected calls' : total > 1 ? `is open in ${open} of ${total} replicas` : 'is open'
  return `The circuit breaker ${linkName(run.plan, edge)} ${state}.`
}

export const breaker: EdgeMechanism = {
  isIn: (call) => call.breaker !== undefined,
  probes: (_, edge) => ({
    openBreakers: gauge(`${edge.title}: open breakers`, '', (world) => countBreakers(world, edge).open),
  }),
  diagrams: ({ planOf }, edge) => [
    {
      key: edgeDiagramKey(edge, 'breaker'),
      tab: 'Circuit breaker',
      highlight(world) {
        const breakers = listBreakers(world, edge)
        const states = breakers.map((each) => each?.state ?? 'closed.monitoring')
        if (breakers.length !== 1)
          return countByState<string>(['closed', 'open', 'halfOpen'], states.map(topLevelState))
        return { current: states, ...(breakers[0] && { since: breakers[0].since }) }
      },
      labels(params) {
        const config = planOf(params).edges[edge.index]?.breaker
        return config ? labelTransitions(config) : {}
      },
      omits: () => unusedBreakerParts,
    },
  ],
  isShownFirst: true,
  transitions: ['open'],
  exporters: createBreakerExporters,
  reconfigure: (world, before, after, { now }) => reconfigureBreakers(world.edges[after.index]!, before, after, now),
  problem: (run, edge) => (countBreakers(run.world, edge).open > 0 ? describeBreaker(run, edge) : undefined),
  rejection: (run, edge) => [run.last(edge.parts.call.open), describeBreaker(run, edge)],
  reactions(plan, edge) {
    const { openWait = 0, window = 0 } = (edgeSpec(plan.spec, edge) as CallSpec).breaker!
    return [[longestWait(edge) + window + openWait, `the circuit breaker ${linkName(plan, edge)}`]]
  },
}
