import type { Millis } from '../../base/units.ts'
import { defineWithout } from '../../contract/without.ts'
import { HELD_BY_SERVICE, PROCESSING } from '../../kits/requests/calls.ts'
import { resolveCallSettings } from '../../kits/requests/settings.ts'
import { countAbandonedInQueue } from './diagrams/call-machine.ts'
import type { ChainWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** The time that C has worked on abandoned calls, including those that it has not finished. */
function measureWastedWork({ requests: { calls, services }, stats }: ChainWorld, now: Millis): Millis {
  const last = services.busy.length - 1
  let wasted = stats.wasted
  for (let row = 0; row < calls.held.length; row += 1) {
    const isAtWork = (calls.held[row]! & HELD_BY_SERVICE) !== 0 && calls.phase[row] === PROCESSING
    if (isAtWork && calls.service[row] === last && calls.orphan[row] === 1) wasted += now - calls.startedAt[row]!
  }
  return wasted
}

/** The same call chain when every service works on a call until it ends, whether or not its caller still waits. */
export const without = defineWithout<typeof params, ChainWorld>({
  name: 'deadlines and cancellation',
  set: { rules: 'own', begins: 'anything', cancels: false, passesDeadline: false },
  isOff(values) {
    const { begins, cancels } = resolveCallSettings(values)
    return !cancels && begins === 'anything'
  },
  hint: ({ service }) => (service === 'stopped' ? 'Start C again.' : 'Stop C for a few seconds, and then start it.'),
  gains: {
    succeeded: {
      label: 'Requests not served',
      text: '{n} {request|requests} succeeded',
      read: ({ arrivals, requests }) => arrivals.total - requests.served.succeeded,
      isShortfall: true,
      margin: 4,
      isNoisy: true,
    },
    wasted: {
      label: 'Wasted work',
      text: 'C spent {n} on abandoned calls',
      read: (world, _, now) => measureWastedWork(world, now),
      unit: 'ms',
      margin: 500,
      isNoisy: true,
    },
    // Work that C has yet to waste, which shows while it is stopped or fully busy in both runs.
    queued: {
      label: 'Abandoned calls in the queue',
      text: 'C’s queue holds {n} abandoned {call|calls}',
      read: ({ requests }) => countAbandonedInQueue(requests, requests.services.busy.length - 1),
      margin: 3,
      isNoisy: true,
    },
  },
  prices: {},
})
