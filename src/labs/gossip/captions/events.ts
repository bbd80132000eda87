import { describeReplicaEvent } from '../../../kits/replicas/observability.ts'
import type { GossipEvent } from '../model/events.ts'

/** Describes an event for the event log. */
export function describeEvent(event: GossipEvent): string | undefined {
  switch (event.type) {
    case 'round':
      return 'A round began'
    case 'turn':
      return `Node ${event.node} began its round`
    case 'tell':
      return `Node ${event.from} sent the rumor to node ${event.node}`
    case 'ask':
      return `Node ${event.from} asked node ${event.node} for the rumor`
    case 'reply':
      return `Node ${event.from} replied that the rumor was ${event.news ? 'new' : 'a duplicate'}`
    case 'compare':
      return 'Every node started an anti-entropy exchange with one peer'
    case 'offer':
    case 'return':
      return `Node ${event.from} sent its anti-entropy state to node ${event.node}`
    case 'mail':
      return `A message from node ${event.from} reached node ${event.node}`
    case 'timer':
      return `A timer fired on node ${event.node}`
    case 'beat':
      return `Node ${event.node} sent its heartbeat`
    case 'pulse':
      return `The heartbeat of node ${event.from} reached node ${event.node}`
    case 'check':
      return `Node ${event.node} checked the heartbeat timeout of node ${event.member}`
    case 'announcement':
      return `Node ${event.from} sent a membership update to node ${event.node}`
    case 'rumor':
    case 'sendOne':
    case 'next':
      return 'A new rumor began'
    case 'intercept':
      return undefined
    default:
      return describeReplicaEvent(event)
  }
}
