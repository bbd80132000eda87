import type { CodingTask } from '../../../course/model/coding-task.ts'
import reference from '../design/reference.ts?raw'
import type { ShaperWorld } from '../model/world.ts'
import type { params } from '../params.ts'
import { rules, system } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** The bandwidth limit, in bytes per second. */
  rate: number
  /** Bytes that may leave at once after a quiet period. */
  burst: number
}

interface Packet {
  id: number
  /** Its connection. Keep each flow's packets in order. */
  flow: number
  /**
   * What the sender claims. A real call is one flow of
   * 10,000 bytes per second. An upload takes all that it
   * can get, and slows down when it loses a packet. So does
   * a web page. A video never slows down.
   */
  type: 'voice' | 'video' | 'web' | 'upload'
  /** At most 1,500. */
  bytes: number
  /** In milliseconds, like now. */
  arrivedAt: number
}

type Action =
  /** Sends the queued packet with this ID. */
  | { send: number }
  /** Drops it. You are asked again at once. */
  | { drop: number }
  /** Waits this many ms (at least 1), or for an arrival. */
  | { wait: number }

export class TrafficShaper {
  private readonly queue: Packet[] = []

  constructor(private readonly config: Config) {}

  /** Returns true to queue a packet, or false to drop it. */
  enqueue(packet: Packet, now: number): boolean {
    this.queue.push(packet)
    return true
  }

  /**
   * Called when the link is free and a packet is queued.
   * A packet stays queued until you return its ID here.
   */
  dequeue(now: number): Action {
    return { send: this.queue.shift()!.id }
  }
}
`

export const codingTask: CodingTask<typeof params, ShaperWorld> = {
  kind: 'code',
  key: 'code',
  difficulty: 'hard',
  title: 'Traffic shaper',
  problem:
    'Write a **traffic shaper** that decides which packet to send or drop, and when. The skeleton is one ' +
    'unlimited queue, so a call waits behind every upload. The first two rules apply in every run.',
  starter: { design: skeleton },
  scenario: {
    keepActs: false,
    set: { ...system, lineRate: 2, shapedTo: 0.5, cameraRate: 1.2 },
    acts: [
      { at: 1000, do: 'burst' },
      { at: 3000, set: { uploads: 3 } },
      { at: 8000, set: { mislabelled: 'camera' } },
    ],
  },
  requirements: rules,
  hints: [
    'Keep a queue for each flow. Serve voice flows first, and let the others take turns.',
    'Use a token bucket that counts bytes and holds at most burst. If the next packet needs more tokens, wait ' +
      'until they are earned, and then choose again.',
    'Any sender can claim to be voice. Give a flow priority only while it sends little more than a real call, ' +
      'and otherwise let it take turns with the rest.',
    'Drop a packet that has waited for 500 ms, or reject one that would make its flow’s queue larger than ' + 'burst.',
  ],
  hintsFor: { priority: [1], limit: [2], burst: [2], fairness: [1], greedy: [3], types: [1], queue: [4] },
  reference: { design: reference },
  explanation:
    'The flow that has sent the fewest bytes goes next. A voice flow may skip ahead, but only at about the ' +
    'rate of a call, so a false mark gains nothing. One token bucket limits the rate and allows bursts, and ' +
    'dropping old packets keeps the queues short.',
  screen: { metrics: ['callP99', 'dropped'], chart: 'rates' },
}
