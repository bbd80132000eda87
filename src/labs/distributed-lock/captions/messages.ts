import { formatDuration } from '../../../base/units.ts'
import type { LockParams } from '../params/index.ts'

/** A leader stops at its renew deadline, which is earlier than the expiry of its Lease. */
function describeSteppingDown({ leaseDuration, renewDeadline, service }: LockParams): string | undefined {
  if (service !== 'election') return undefined
  const stopped = 'Client {client} gave up at its renew deadline of {renewDeadline}'
  return renewDeadline < leaseDuration
    ? `${stopped}. The Lease lasts ${formatDuration(leaseDuration - renewDeadline)} longer than that, ` +
        'and nobody can take over until it expires'
    : `${stopped}, but the Lease had already expired after {leaseDuration}`
}

export const partMessages = { 'client.lapses': describeSteppingDown }
