import { formatCount, formatDuration, formatNumber, formatPercent } from '../../../base/units.ts'
import type { Caption, RunState } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import { currentRelease, isDefective, isRolling } from '../controllers/deployment.ts'
import { describeControlStep } from '../controllers/describe.ts'
import type { SystemEvent } from '../model/events.ts'
import type { Plan } from '../model/plan.ts'
import type { System } from '../model/system.ts'
import type { Topology } from '../model/topology.ts'
import type { SystemWorld } from '../model/world.ts'
import { countBreakers } from '../policies/breaker.ts'
import { plainTitle } from '../titles.ts'

/** A queue is worth mentioning once it holds this many seconds of the service's output. */
const LONG_QUEUE = 0.25

/** Lists the services so that each comes after those that it calls. */
function dependenciesFirst({ edges, services }: Plan): readonly number[] {
  const order = new Set<number>()
  function visit(index: number): void {
    if (order.has(index)) return
    for (const edge of services[index]!.edges) visit(edges[edge]!.to)
    order.add(index)
  }
  for (const { index } of services) visit(index)
  return [...order]
}

/** Describes the most downstream problem, which is usually the cause of the others. */
function findProblem(world: SystemWorld, plan: Plan, { services }: Topology): string | undefined {
  for (const index of dependenciesFirst(plan)) {
    const { edges } = plan.services[index]!
    const name = plainTitle(services[index]!)
    const { injectedErrorRate, pool, queued, recent, slowdown, workload } = world.services[index]!
    for (const edge of edges) {
      const { cutBy } = world.edges[edge]!
      const link = `from ${name} to ${plainTitle(services[plan.edges[edge]!.to]!)}`
      if (cutBy > 0) return `The link ${link} is cut.`
      const { open, total } = countBreakers(world, plan.edges[edge]!)
      if (open > 0) return `The circuit breaker ${link} is open${total > 1 ? ` in ${open} of ${total} replicas` : ''}.`
    }
    if (pool.endpoints.length === 0) return `Service ${name} has no ready replica.`
    const unready = workload.desired - pool.endpoints.length
    if (unready > 0 && !isRolling(workload.rollout))
      return `Service ${name} has ${pool.endpoints.length} of ${workload.desired} replicas ready.`
    if (slowdown > 1) return `Service ${name} is ${formatNumber(slowdown)}× slower than usual.`
    if (injectedErrorRate > 0) return `Service ${name} fails ${formatPercent(injectedErrorRate)} of its requests.`
    if (isDefective(currentRelease(workload))) return `Service ${name} has a bad release.`
    if (queued > Math.max(10, LONG_QUEUE * recent.succeeded))
      return `Service ${name} has ${formatCount(queued, 'requests')} queued.`
  }
  return undefined
}

/** Summarises the last second for clients, and names the most likely cause of any trouble. */
export function createCaption({ planOf, topology }: System): (run: RunState<Params, SystemWorld>) => Caption {
  return ({ params, world }) => {
    const { failed, latency, succeeded } = world.clients.recent
    const completed = succeeded + failed
    const problem = findProblem(world, planOf(params), topology)
    const limit =
      world.overLimit > 0 && failed > 0 ? 'The run has reached the simulation’s limit on waiting calls.' : ''
    const summary =
      completed === 0
        ? 'No request completed in the last second.'
        : failed > 0
          ? `**${formatNumber(failed)} of ${formatCount(completed, 'requests')} failed** in the last second.`
          : `**All requests succeeded** in the last second, in ${formatDuration(latency / succeeded)} on average.`
    const tone = world.status === 'failing' ? 'failed' : world.status === 'degraded' || problem ? 'caution' : 'fine'
    return {
      tone: completed === 0 && tone === 'fine' ? 'idle' : tone,
      text: [summary, problem, limit].filter(Boolean).join(' '),
    }
  }
}

/** Describes an event for the log and the causal chain. */
export function describeEvent({ edges, services }: Topology, event: SystemEvent): string | undefined {
  const service = 'service' in event ? services[event.service]!.title : ''
  const edge = ('edge' in event && edges[event.edge]?.title) || service
  const request = 'request' in event && event.request > 0 ? `request ${event.request}` : 'a health probe'
  switch (event.type) {
    case 'arrive':
      return `${edge}: A client sent a request`
    case 'reach':
      return `${edge}: The service received ${request}`
    case 'worked':
      return `${service}: A worker finished processing ${request}`
    case 'answer':
      return `${edge}: The response for ${request} arrived`
    case 'timeout':
      return `${edge}: Attempt ${event.attempt} for ${request} reached its deadline`
    case 'cancel':
      return `${edge}: The cancellation of ${request} arrived`
    case 'retry':
      return `${edge}: Attempt ${event.attempt} for ${request} was due`
    case 'breakerTimer':
      return `${edge}: The circuit breaker’s timer fired`
    case 'cpu':
      return `${service}: The CPU of replica ${event.slot + 1} ran its threads`
    case 'control':
      return `${service}: ${describeControlStep(event.step)}`
    case 'measure':
      return 'The last second’s requests were counted'
    case 'slow':
      return `${service} became ${formatNumber(event.factor)}× slower`
    case 'errors':
      return `${service} began to fail ${formatPercent(event.rate)} of its requests`
    case 'recover':
      return `${service} recovered`
    case 'cut':
      return `${edge}: The link was cut`
    case 'restore':
      return `${edge}: The link was restored`
    case 'flush':
      return `${edge}: The cache was flushed`
    case 'spike':
      return event.factor === 1
        ? 'Traffic returned to normal'
        : `Traffic changed to ${formatNumber(event.factor)}× its rate`
  }
}
