import type { ParamValues } from '../../../contract/param.ts'
import type { Replay, RunHistory } from '../../../contract/system/tracing.ts'
import type { SystemEvent } from '../../model/events.ts'
import type { SystemParts } from '../../model/machines/parts.ts'
import type { SystemWorld } from '../../model/world.ts'

export type History = RunHistory<ParamValues, SystemWorld, SystemEvent>
export type SystemReplay = Replay<ParamValues, SystemWorld>

export type CallStep = keyof SystemParts['edges'][number]['call']
export type ServiceStep = keyof SystemParts['services'][number]['request']
export type MessageStep = keyof SystemParts['queues'][number]

/** Identifies the call, request or message transition that a recorded diagram part represents. */
export type TraceStep =
  | { readonly side: 'call'; readonly key: CallStep; readonly edge: number }
  | { readonly side: 'service'; readonly key: ServiceStep; readonly service: number }
  | { readonly side: 'message'; readonly key: MessageStep; readonly queue: number }

/** The steps with which a call fails without any further retry. */
export const finalFailures: ReadonlySet<string> = new Set<CallStep>([
  'open',
  'expired',
  'overLimit',
  'exhausted',
  'tooLate',
  'overBudget',
  'rateLimited',
  'sharesFailure',
])

/** The steps with which an attempt fails before it is sent. It may be retried. */
export const unsentFailures: ReadonlySet<string> = new Set<CallStep>([
  'noReplica',
  'poolTimeout',
  'refused',
  'reset',
  'aborted',
])

/** The steps that end a wait for a connection or for another call. */
export const waitEnds: ReadonlySet<string> = new Set<CallStep>([
  'acquires',
  'poolTimeout',
  'shares',
  'sharesFailure',
  'takesOver',
])

/** Maps the parts of every call, request and message diagram to their steps. */
export function indexSteps({ edges, queues, services }: SystemParts): ReadonlyMap<number, TraceStep> {
  const steps = new Map<number, TraceStep>()
  for (const [edge, { call }] of edges.entries())
    for (const [key, part] of Object.entries(call)) steps.set(part, { side: 'call', key: key as CallStep, edge })
  for (const [service, { request }] of services.entries())
    for (const [key, part] of Object.entries(request))
      steps.set(part, { side: 'service', key: key as ServiceStep, service })
  for (const [queue, parts] of queues.entries())
    for (const [key, part] of Object.entries(parts))
      steps.set(part, { side: 'message', key: key as MessageStep, queue })
  return steps
}
