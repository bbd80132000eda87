type Config = { rate: number; burst: number }
type Packet = {
  id: number
  flow: number
  type: string
  bytes: number
  arrivedAt: number
}

/** A voice flow has priority up to 16 bytes per millisecond, and may be 40 ms ahead. */
const VOICE_RATE = 16
const VOICE_JITTER = 40
/** Older packets are dropped, which tells their senders to slow down. */
const MAX_WAIT = 500

const createFlow = () => ({ packets: [] as Packet[], served: 0, priorityAt: 0 })
type Flow = ReturnType<typeof createFlow>

export class TrafficShaper {
  private readonly config: Config
  private readonly flows = new Map<number, Flow>()
  /** The bytes that the least served of the waiting flows has sent. */
  private round = 0
  private tokens = Infinity
  private refilledAt = 0

  constructor(config: Config) {
    this.config = config
  }

  enqueue(packet: Packet): boolean {
    const flow = this.flows.get(packet.flow) ?? createFlow()
    this.flows.set(packet.flow, flow)
    // A flow earns no credit while it is idle.
    flow.served = Math.max(flow.served, this.round)
    flow.packets.push(packet)
    return true
  }

  dequeue(now: number) {
    const waiting = [...this.flows.values()].filter(({ packets }) => packets[0])
    const voice = waiting.find((each) => this.hasPriority(each, now))
    const fairest = waiting.reduce((a, b) => (b.served < a.served ? b : a))
    const flow = voice ?? fairest
    const { id, bytes, arrivedAt } = flow.packets[0]!
    if (now - arrivedAt > MAX_WAIT) return { drop: flow.packets.shift()!.id }

    const perMs = this.config.rate / 1000
    const earned = (now - this.refilledAt) * perMs
    this.tokens = Math.min(this.config.burst, this.tokens + earned)
    this.refilledAt = now
    if (this.tokens < bytes) return { wait: (bytes - this.tokens) / perMs }

    this.tokens -= bytes
    this.round = fairest.served
    flow.served += bytes
    flow.priorityAt = Math.max(flow.priorityAt, now) + bytes / VOICE_RATE
    flow.packets.shift()
    return { send: id }
  }

  private hasPriority({ packets, priorityAt }: Flow, now: number): boolean {
    return packets[0]!.type === 'voice' && priorityAt <= now + VOICE_JITTER
  }
}
