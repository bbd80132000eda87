import type { Millis } from '../../../src/base/units.ts'
import type { VersionedReplicas } from '../../../src/engines/gossip/anti-entropy.ts'
import type { MessagePool } from '../../../src/engines/gossip/message-pool.ts'
import type { SwimCluster } from '../../../src/labs/gossip/theory/cluster.ts'

export const getItemVersion = (replicas: VersionedReplicas, node: number, item: number): number =>
  replicas.versions[node * replicas.items + item] as number

export const countMessagesInFlight = (mail: MessagePool): number => mail.kind.length - mail.freeCount

/** Schedules an external action. The action must call `flushOutbox` after each engine call. */
export function scheduleAction(group: SwimCluster, at: Millis, act: (group: SwimCluster) => void): void {
  group.queue.push(at, { act }, 0)
}
