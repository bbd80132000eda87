import type { Invariant } from '../../../contract/lab.ts'
import { timeUntilRouterReady } from '../../../engines/scheduling/router.ts'
import { total } from '../../../kits/flows/counter.ts'
import type { params } from '../params.ts'
import { FULL_PACKET_BYTES, MBIT, type ShaperWorld, totalDropped } from './world.ts'

/** Tolerance for floating-point error, in bytes. */
const ROUNDING = 0.5

export const invariants: readonly Invariant<typeof params, ShaperWorld>[] = [
  {
    key: 'line',
    label: 'Bytes transmitted ≤ link rate × time',
    holds: ({ linkBytes }, { lineRate }, now) => total(linkBytes) <= lineRate * MBIT * now + FULL_PACKET_BYTES,
  },
  {
    key: 'busy',
    label: 'The link is never idle while a packet is eligible',
    holds: ({ flows, modem, router, wakeAt }, _, now) =>
      flows.link.busy || (modem.size === 0 && wakeAt <= now + timeUntilRouterReady(router, now) + 1e-3),
  },
  {
    key: 'packets',
    label: 'Sent = delivered + dropped + waiting',
    holds(world) {
      const { flows, modem, packets, router } = world
      const queued = router.meters.reduce((all, { waiting }) => all + waiting.length, router.queue.size + modem.size)
      return (
        packets.sent === packets.delivered + totalDropped(world) + queued + (router.held ? 1 : 0) + +flows.link.busy
      )
    },
  },
  {
    key: 'order',
    label: 'Packets within a connection are never reordered',
    holds: ({ packets }) => packets.reordered === 0,
  },
  {
    key: 'bucket',
    label: 'Shaper output in any interval ≤ burst + rate × duration',
    // A learner's bucket may go into debt by one packet.
    holds: ({ code, router }) =>
      router.shaper
        ? router.audit.excess <= router.shaper.capacity + (code ? FULL_PACKET_BYTES + 1 : ROUNDING)
        : undefined,
    unchecked: 'the shaper is off',
  },
  {
    key: 'drr',
    label: 'Backlogged DRR classes differ by less than 2 packets + quantum',
    holds: ({ router }, values) =>
      values.scheduler === 'drr'
        ? router.audit.largestLead < 2 * (FULL_PACKET_BYTES + values.overhead) + values.quantum
        : undefined,
    unchecked: 'the scheduler is not DRR',
  },
  {
    key: 'guarantee',
    label: 'No class borrows while another waits within its guaranteed rate',
    holds: ({ router }) => (router.queue.htb ? router.audit.overtakes === 0 : undefined),
    unchecked: 'the scheduler is not HTB',
  },
]
