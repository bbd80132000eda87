import type { Millis } from '../../../base/units.ts'
import type { EventOfType } from '../../../kits/events.ts'
import type { InterceptEvent } from '../../../kits/interception.ts'
import type { ReplicaEvent } from '../../../kits/replicas/hooks.ts'

/** Delivery of a message from `from` to `node`. */
interface Arrival {
  readonly node: number
  readonly from: number
}

/** A dissemination message. `rumor` is the rumor's sequence number. */
export type RumorMessage = Arrival & { readonly rumor: number } & (
    | { readonly type: 'tell' | 'ask' }
    /** Feedback to the sender. `news` is false for a duplicate. */
    | { readonly type: 'reply'; readonly news: boolean }
    /** Anti-entropy request and response. `knows` is true if the sender has the rumor. */
    | { readonly type: 'offer' | 'return'; readonly knows: boolean }
  )

/**
 * All events of this lab. An event is ignored if its timer was reset (`generation`) or its node restarted (`life`)
 * after it was scheduled.
 */
export type GossipEvent =
  /** Periodic timers for gossip rounds, anti-entropy and automatic rumors. */
  | { readonly type: 'round' | 'compare' | 'next'; readonly generation: number }
  /** Starts one node's round when rounds are not synchronized. */
  | { readonly type: 'turn'; readonly node: number; readonly generation: number }
  /** Starts a rumor at `node`, or at a random node if it is −1. */
  | { readonly type: 'rumor'; readonly node: number }
  | { readonly type: 'sendOne' }
  | RumorMessage
  /** A SWIM message arrives. `slot` is its index in the message pool. */
  | (Arrival & { readonly type: 'mail'; readonly slot: number })
  /** A timer requested by the SWIM engine fires. */
  | {
      readonly type: 'timer'
      readonly node: number
      readonly kind: number
      readonly about: number
      readonly generation: number
    }
  /** A node sends heartbeats (`beat`), or one arrives (`pulse`). */
  | { readonly type: 'beat'; readonly node: number; readonly life: number }
  | (Arrival & {
      readonly type: 'pulse'
      readonly life: number
      readonly sentAt: Millis
    })
  /** An observer checks a member's heartbeat timeout. */
  | { readonly type: 'check'; readonly node: number; readonly member: number }
  /** A node is told that a member is dead or has left. */
  | (Arrival & { readonly type: 'announcement'; readonly member: number; readonly state: number })
  | InterceptEvent
  | ReplicaEvent

/** Narrows `GossipEvent` to the specified event types. */
export type GossipEventOfType<Type extends GossipEvent['type']> = EventOfType<GossipEvent, Type>

/** Random stream names. They seed the generators and must not change. */
export const streams = ['partners', 'network', 'members', 'mail', 'interest', 'clocks', 'rumors', 'acts'] as const

export type RandomStreamName = (typeof streams)[number]
