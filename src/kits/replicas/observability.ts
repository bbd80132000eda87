import { gauge, usageCounter } from '../../contract/declare.ts'
import type { Invariant } from '../../contract/lab.ts'
import type { Params } from '../../contract/param.ts'
import type { ReplicaEvent } from './hooks.ts'
import type { Replicas } from './nodes.ts'

interface HasReplicas {
  readonly replicas: Replicas
}

/** Probes for the number of stopped nodes and sent messages. */
export const replicaProbes = {
  down: gauge<Params, HasReplicas>('Nodes down', 'nodes', ({ replicas: { nodes, up } }) => nodes.used - up),
  messages: usageCounter<Params, HasReplicas>('Messages', 'messages', ({ replicas: { network } }) => network.sent),
} as const

/** Invariants shared by all labs that use `ReplicaKit`. */
export const replicaInvariants: readonly Invariant<Params, HasReplicas>[] = [
  { key: 'silent', label: 'Stopped nodes send no messages', holds: ({ replicas }) => replicas.sentWhileDown === 0 },
]

/** Describes a node or network event for the event log. */
export function describeReplicaEvent(event: ReplicaEvent, name = (node: number): string => `node ${node}`): string {
  const who = 'node' in event && event.node >= 0 ? name(event.node) : 'a node'
  switch (event.type) {
    case 'crash':
    case 'leave':
    case 'restart':
    case 'slow':
    case 'recover':
      return `The “${event.type}” action was applied to ${who}`
    case 'gone':
      return `${who} left the cluster and shut down`
    case 'join':
      return 'A node joined'
    case 'distance':
      return `Latency was added for messages to ${who}`
    case 'clock':
      return `The clock of ${who} changed speed`
    case 'partition':
      return 'The network was partitioned'
    case 'move':
      return `The partition changed: ${who} switched sides`
    case 'link':
      return `The link between ${name(event.from)} and ${name(event.to)} was cut or restored`
    case 'heal':
      return 'The network partition healed'
  }
}
