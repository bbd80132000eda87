import type { Invariant } from '../../../contract/lab.ts'
import type { params } from '../params/index.ts'
import { auditedInvariants } from './audit.ts'
import type { GatewayWorld } from './world.ts'

export const invariants: readonly Invariant<typeof params, GatewayWorld>[] = [
  {
    key: 'once',
    label: 'Each request is pending or has exactly one response',
    holds({ counts: { arrived, responses, attempts, attemptsEnded }, requests: { served } }) {
      const open = arrived - responses.ok - responses.denied - responses.limited - responses.failed
      return open === served.waiting && open >= attempts - attemptsEnded
    },
  },
  {
    key: 'inFlight',
    label: 'Attempts in flight equal attempts sent minus attempts completed',
    holds: ({ counts, peers }) =>
      peers.every((peer) => peer.inFlight >= 0) &&
      peers.reduce((sum, peer) => sum + peer.inFlight, 0) === counts.attempts - counts.attemptsEnded,
  },
  ...Object.entries(auditedInvariants).map(
    ([key, label]): Invariant<typeof params, GatewayWorld> => ({
      key,
      label,
      holds: ({ audit }, { budget }) =>
        key === 'budget' && budget === 'none' ? undefined : !(key in audit.violations),
      ...(key === 'budget' && { unchecked: 'There is no retry budget.' }),
    }),
  ),
]
