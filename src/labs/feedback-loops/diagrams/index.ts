import { formatDuration, formatQuantity } from '../../../base/units.ts'
import type { Diagram, Highlight } from '../../../contract/lab.ts'
import type { Move, MoveDetails } from '../../../contract/step.ts'
import { backlogSeconds, counterIncrease, type FeedbackWorld } from '../model/index.ts'
import { isThrottled, type params } from '../params.ts'
import { EVALUATIONS_PER_SECOND } from '../probes.ts'
import { formatWork } from '../view/format.ts'

function requestRates(world: FeedbackWorld): Highlight {
  const rate = (counter: 'users' | 'answered' | 'repeated'): string =>
    formatQuantity(counterIncrease(world, counter, EVALUATIONS_PER_SECOND), '/s')
  return {
    current: [],
    resolved: world.state === 'steady' ? ['expires', 'again', 'leaves'] : [],
    notes: {
      user: rate('users'),
      line: `${formatWork(backlogSeconds(world) * 1000)} of work`,
      answered: rate('answered'),
      late: `${rate('repeated')} retried`,
    },
  }
}

function describeRequest({
  key,
  now,
  params: values,
  values: { attempt = 1, rejected, timedOut },
  world,
}: Move<typeof params, FeedbackWorld>): MoveDetails {
  // A throttled request is never sent, so it gets no number.
  if (key === 'holds') return { actor: 'A request', object: 'clients' }
  if (key === 'fails')
    return {
      object: 'service',
      reason: world.rejectedAt === now ? 'The queue was full.' : 'The service returned an error.',
    }
  if (key !== 'leaves') return { object: 'service' }
  const failure = timedOut
    ? `got no response within ${formatDuration(values.timeout)}`
    : rejected
      ? 'met a full queue'
      : 'got an error'
  const limit =
    values.late !== 'again'
      ? 'clients do not retry'
      : attempt > values.tries
        ? 'it was the last one allowed'
        : 'the client may send no further retry now'
  return { object: 'clients', reason: `Attempt ${attempt} ${failure}, and ${limit}.` }
}

export const diagrams: readonly Diagram<typeof params, FeedbackWorld>[] = [
  {
    key: 'call',
    governs: {
      late: ['again', 'leaves'],
      tries: ['again', 'leaves'],
      timeout: ['expires'],
      room: ['fails'],
      waiting: ['answers'],
      strength: ['answers'],
    },
    tab: 'Request path',
    highlight: requestRates,
    describeMove: describeRequest,
    omits: ({ late }) => [...(isThrottled({ late }) ? [] : ['holds']), ...(late === 'again' ? [] : ['again'])],
  },
  {
    key: 'condition',
    tab: 'Service health',
    highlight: ({ state }) => ({ current: [state] }),
    describeMove: () => ({ actor: 'The service', object: 'service' }),
  },
]
