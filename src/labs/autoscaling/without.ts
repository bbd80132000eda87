import { defineWithout } from '../../contract/without.ts'
import type { ScalingWorld } from './model/world.ts'
import { overdue } from './overdue.ts'
import type { params } from './params/index.ts'
import { probes } from './probes.ts'

/** The same load on as many instances as the run started with. */
export const without = defineWithout<typeof params, ScalingWorld>({
  name: 'autoscaling',
  set({ maxInstances, minInstances, startInstances }) {
    // The autoscaler's limits also apply to its first instances.
    const count = Math.min(maxInstances, Math.max(minInstances, startInstances))
    return { minInstances: count, maxInstances: count }
  },
  omittedActs: ['setByHand'],
  isOff: ({ minInstances, maxInstances }) => minInstances >= maxInstances,
  hint: ({ beneath, capacity, policy, rate, startInstances }) => {
    const followsLoad = policy !== 'scheduled' || beneath
    return followsLoad && rate <= startInstances * capacity ? 'Raise the request rate.' : ''
  },
  hiddenHarm: (setting, { cooldownFrom }) =>
    setting === 'cooldownUp' && cooldownFrom === 'completion'
      ? 'The autoscaler also waits until new instances are ready, which hides the overshoot of a short cooldown.'
      : '',
  gains: {
    failed: {
      label: 'Failed or overdue requests',
      text: '{n} {request|requests} failed or {was|were} overdue',
      settledText: '{n} {request|requests} failed',
      read: (world, values, now) => world.traffic.refused + world.traffic.gaveUp + overdue.count(world, values, now),
      waiting: overdue.count,
      margin: 100,
      isNoisy: true,
    },
    slow: {
      label: 'Slow or failed requests',
      text: '{n} {request was|requests were} slow, failed or still queued',
      read: ({ latency, traffic }) => traffic.arrived - latency.fast,
      waiting: ({ traffic }) => traffic.queue.waiting,
      margin: 100,
      isNoisy: true,
    },
  },
  downsides: {
    billed: {
      label: 'Instance-minutes billed',
      isInternal: true,
      text: '{n} {instance-minute was|instance-minutes were} billed',
      read: (world, values, now) => probes.instanceHours.read(world, values, now) * 60,
    },
  },
  effects: {
    flaps: {
      label: 'Flaps',
      isSymptom: true,
      text: 'the autoscaler flapped {n} {time|times}',
      read: probes.flaps.read,
      margin: 2,
      isInternal: true,
    },
  },
})
