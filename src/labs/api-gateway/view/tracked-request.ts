import type { TrackedStop } from '../../../contract/play.ts'
import { getCompletionTime, type TraceStep } from '../model/request.ts'
import type { GatewayWorld } from '../model/world.ts'
import { backendNumbers } from '../params/index.ts'
import { formatTrace } from './path.ts'

const filters = {
  address: 'IP limit',
  token: 'token check',
  scope: 'scope check',
  user: 'user limit',
  global: 'global limit',
}

const isRouted = ({ result }: TraceStep): boolean => result === 'picked' || result === 'pinned'

function describeStep(step: TraceStep, passed: boolean, reason: string): string {
  if (isRouted(step)) return `went to backend ${step.numbers[0]}`
  if (step.gate === 'backend') return passed ? 'was processed' : `failed: backend ${reason}`
  if (step.gate === 'balancer') return `ended (${reason})`
  return `${passed ? 'passed' : 'was rejected by'} the ${filters[step.gate]}`
}

/** Reads the stops of the request that was sent by hand from its trace. */
export function listTrackedStops({ open, poolSize, tracked }: GatewayWorld): readonly TrackedStop[] {
  const request = tracked.finished ?? open[tracked.row]
  if (!request?.path) return []
  const { path, status, steps } = request
  const partsOf = (stop: number) => path.filter(({ step }) => step === stop).map(({ part }) => part)
  const stops: TrackedStop[] = [{ at: request.at, object: 'users', parts: partsOf(0), text: 'was sent' }]
  for (const { index, passed, reason } of formatTrace(request)) {
    const step = steps[index]!
    const backend = poolSize > backendNumbers.length ? 'backends' : `backend${step.numbers[0]}`
    const object = isRouted(step) || step.gate === 'backend' ? backend : step.gate
    const isLatestAttempt = step === steps.findLast(({ gate }) => gate === 'backend')
    const staysIn = isLatestAttempt ? [request.backendState] : []
    stops.push({ at: step.at, object, parts: partsOf(index + 1), staysIn, text: describeStep(step, passed, reason) })
  }
  if (!tracked.finished) return stops
  const outcome = status === 200 ? 'fine' : status < 500 ? 'refused' : 'failed'
  return [
    ...stops,
    { at: getCompletionTime(request), object: 'users', parts: [], text: `got status ${status}`, outcome },
  ]
}
