/** Deficit round robin, priority for voice flows without a backlog, tail drop, and pacing by virtual time. */
const alternative = `export class TrafficShaper {
  flows = new Map()
  due = 0

  constructor(private config) {}

  enqueue(packet, now) {
    const flow = this.flows.get(packet.flow) ?? createFlow(packet)
    if (flow.bytes + packet.bytes > this.config.burst) return false
    flow.packets.push(packet)
    flow.bytes += packet.bytes
    this.flows.set(packet.flow, flow)
    return true
  }

  dequeue(now) {
    const { rate, burst } = this.config
    const early = this.due - now - (burst * 1000) / rate
    if (early > 0) return { wait: early }
    const all = [...this.flows.values()]
    const flow = all.find((each) => each.type === 'voice' && each.bytes <= SPARSE) ?? all[0]
    const packet = flow.packets.shift()
    flow.bytes -= packet.bytes
    flow.used += packet.bytes
    if (flow.used >= QUANTUM || !flow.packets.length) this.flows.delete(packet.flow)
    if (flow.packets.length) this.flows.set(packet.flow, flow)
    flow.used %= QUANTUM
    this.due = Math.max(this.due, now) + (packet.bytes * 1000) / rate
    return { send: packet.id }
  }
}
const [SPARSE, QUANTUM] = [1000, 1500]
const createFlow = ({ type }) => ({ type, packets: [], bytes: 0, used: 0 })
`

export const answers = { alternative }
