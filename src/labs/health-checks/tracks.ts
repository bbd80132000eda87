import type { Track } from '../../contract/track.ts'
import { isAvailable } from './model/rotation.ts'
import { getServiceIndex, hostName } from './model/topology.ts'
import { type HealthWorld, HUNG, hasBooted, NOT_FAULTY } from './model/world.ts'
import type { params } from './params/index.ts'

export const tracks: readonly Track<typeof params, HealthWorld>[] = [
  {
    kind: 'lanes',
    key: 'podLanes',
    title: 'Pods',
    looks: {
      serving: { label: 'serving', fill: 'tint', tone: 'fine' },
      out: { label: 'removed', fill: 'dashed', tone: 'caution' },
      faulty: { label: 'failing', fill: 'hatched', tone: 'failed' },
      hung: { label: 'hung', fill: 'solid', tone: 'failed' },
    },
    markLooks: { restart: { label: 'restart', shape: 'restart', tone: 'plain' } },
    count: ({ replicas }) => replicas.length,
    name: hostName,
    state(world, host, _, now) {
      const replica = world.replicas[host]!
      if (!isAvailable(world, host) && !world.rotations[getServiceIndex(host)]!.panic) return 'out'
      if (replica.fault === HUNG) return 'hung'
      return replica.fault === NOT_FAULTY && hasBooted(replica, now) ? 'serving' : 'faulty'
    },
    countMarks: ({ replicas }, host) => replicas[host]!.container.restarts,
  },
]
