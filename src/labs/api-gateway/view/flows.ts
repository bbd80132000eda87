import type { ActivityEntry } from '../../../kits/activity-log.ts'
import { type GatewayRequest, type GatewayStage, getCompletionTime, type TraceStep } from '../model/request.ts'
import { type GatewayWorld, recentRate } from '../model/world.ts'

/** More pending requests are never drawn one by one. */
const MAX_PENDING = 48

const failures: readonly TraceStep['result'][] = ['error', 'full', 'refused', 'reset', 'timeout']

const newestFirst = (events: ActivityEntry[]) => events.sort((a, b) => b[2] - a[2] || b[1] - a[1])

/** The filter that rejected a request, or else the balancer. */
function findLastGate({ status, steps, tried }: GatewayRequest): GatewayStage | undefined {
  if (tried.length > 0 || status === 0) return 'balancer'
  return (steps.find(({ result }) => result === 'over') ?? steps.at(-1))?.gate
}

/** Reads the traffic on each route from the counters, and its single messages from the traces of recent requests. */
export function readGatewayFlows(world: GatewayWorld) {
  const pending = world.open.filter((request) => request !== null).slice(0, MAX_PENDING)
  const requests = [...new Set([...world.forwarded, ...Object.values(world.recent).flat(), ...pending])]
  const own = requests.filter(({ sender }) => sender === 'user')
  // A request that is being retried has the status of its failed attempt.
  const completed = own.filter((request) => !pending.includes(request))
  const completions = (kind: number, has: (request: GatewayRequest) => boolean) =>
    newestFirst(
      completed
        .filter((request) => findLastGate(request) === 'balancer' && has(request))
        .map((request) => [kind, request.number, getCompletionTime(request)]),
    )
  const stepsAt = (backend: number, results: readonly TraceStep['result'][], from = requests) =>
    newestFirst(
      from.flatMap(({ number, steps }) =>
        steps.flatMap(({ at, numbers, result }, nth): ActivityEntry[] =>
          results.includes(result) && numbers[0] === backend + 1 ? [[nth, number, at]] : [],
        ),
      ),
    )
  return {
    /** The arrivals of the users' requests that got as far as a gate. */
    reaching: (gate: GatewayStage) =>
      newestFirst(own.filter((request) => findLastGate(request) === gate).map(({ at, number }) => [0, number, at])),
    atBackend(backend: number) {
      const rate =
        world.backends[backend]!.state === 'passedOver' ? 0 : recentRate(world, ({ sent }) => sent[backend] ?? 0)
      const failed = stepsAt(backend, failures, world.forwarded).length
      const failedShare = failed / (failed + stepsAt(backend, ['ok'], world.forwarded).length || 1)
      return {
        attempts: { rate, events: stepsAt(backend, ['picked', 'pinned']) },
        failures: { rate: rate * failedShare, events: stepsAt(backend, failures) },
      }
    },
    responses: {
      succeeded: {
        rate: recentRate(world, ({ failed, legitimate }) => legitimate - failed),
        events: completions(0, ({ status }) => status === 200),
      },
      failed: {
        rate: recentRate(world, ({ failedAt }) => failedAt.backend),
        events: completions(1, ({ status, tried }) => status > 200 && tried.length > 0),
      },
      /** These found no backend, so they turn back at the balancer. */
      unserved: {
        rate: recentRate(world, ({ failedAt }) => failedAt.balancer),
        events: completions(2, ({ status, tried }) => status > 200 && tried.length === 0),
      },
    },
  }
}
