import { randomIndexExcept } from '../../src/engines/rng.ts'
import type { SimContext } from '../../src/sim/model.ts'
import type { BenchWorkload } from './model.ts'

/** One shape for all events, as in the labs. */
interface Event {
  readonly kind: 'period' | 'probe' | 'ack' | 'guard'
  readonly node: number
  readonly from: number
  readonly generation: number
  /** The newest rumor that the sender knew. */
  readonly rumor: number
}

type Stream = 'phases' | 'partners' | 'delays' | 'fate'

interface Settings {
  readonly nodes: number
  readonly period: number
  readonly patience: number
  readonly shortest: number
  readonly scatter: number
  readonly loss: number
}

interface World {
  /** Each node's newest rumor and probe generation. A timeout from another generation is stale. */
  readonly knows: Int32Array
  readonly generation: Int32Array
  /** The current rumor and the number of nodes that know it. */
  rumor: number
  informed: number
  handled: number
  messages: number
  failed: number
  late: number
  /** Events and messages until the last rumor was known to all. */
  eventsTold: number
  messagesTold: number
}

type GossipContext = SimContext<Settings, Event, Stream>

const PARTS = { probes: 0, answers: 1, acked: 2, late: 3, fails: 4, lost: 5, hears: 6, begins: 7 } as const

/**
 * SWIM-style membership. Each node probes a random peer once per period, and the ack cancels a timeout. Both messages
 * piggyback a rumor and 1% are lost. When all nodes know the rumor, a random node starts the next.
 */
export const gossip: BenchWorkload<Settings, World, Event, Stream> = {
  parts: 8,
  params: (nodes) => ({ nodes, period: 1, patience: 0.3, shortest: 0.02, scatter: 0.02, loss: 0.01 }),
  model: {
    streams: ['phases', 'partners', 'delays', 'fate'],
    start(ctx) {
      const { nodes } = ctx.params
      for (let node = 0; node < nodes; node += 1) {
        ctx.after(ctx.random.phases.uniform(), { kind: 'period', node, from: 0, generation: 0, rumor: 0 })
      }
      const counts = { handled: 0, messages: 0, failed: 0, late: 0, eventsTold: 0, messagesTold: 0 }
      const world = {
        knows: new Int32Array(nodes),
        generation: new Int32Array(nodes),
        rumor: 0,
        informed: 0,
        ...counts,
      }
      begin(world, ctx)
      return world
    },
    handle(world, event, ctx) {
      world.handled += 1
      if (event.kind === 'period') period(world, event, ctx)
      else if (event.kind === 'guard') guard(world, event, ctx)
      else {
        if (event.rumor === world.rumor) hear(world, event.node, ctx)
        if (event.kind === 'probe') answer(world, event, ctx)
        else acknowledge(world, event, ctx)
      }
    },
  },
  done: (world) => world.handled,
  counts: ({ handled, rumor, failed, late, eventsTold, messagesTold }) => [
    handled,
    rumor - 1,
    failed,
    late,
    eventsTold,
    messagesTold,
  ],
}

function begin(world: World, ctx: GossipContext): void {
  const source = ctx.random.partners.below(ctx.params.nodes)
  world.rumor += 1
  world.informed = 1
  world.knows[source] = world.rumor
  ctx.recordPart(PARTS.begins, source, world.rumor)
}

function hear(world: World, node: number, ctx: GossipContext): void {
  if (world.knows[node] === world.rumor) return
  world.knows[node] = world.rumor
  world.informed += 1
  ctx.recordPart(PARTS.hears, node, world.informed)
  if (world.informed < ctx.params.nodes) return
  world.eventsTold = world.handled
  world.messagesTold = world.messages
  begin(world, ctx)
}

function period(world: World, event: Event, ctx: GossipContext): void {
  const { params, random } = ctx
  const { node } = event
  const generation = (world.generation[node] as number) + 1
  world.generation[node] = generation
  ctx.after(params.period, event)
  const partner = randomIndexExcept(params.nodes, node, random.partners)
  ctx.recordPart(PARTS.probes, node, partner)
  send(world, 'probe', partner, node, generation, ctx)
  ctx.after(params.patience, { kind: 'guard', node, from: partner, generation, rumor: 0 })
}

function send(
  world: World,
  kind: 'probe' | 'ack',
  node: number,
  from: number,
  generation: number,
  ctx: GossipContext,
): void {
  const { params, random } = ctx
  world.messages += 1
  if (random.fate.uniform() < params.loss) {
    ctx.recordPart(PARTS.lost, from, node)
    return
  }
  const delay = params.shortest + random.delays.exponential(params.scatter)
  ctx.after(delay, { kind, node, from, generation, rumor: world.knows[from] as number })
}

function answer(world: World, event: Event, ctx: GossipContext): void {
  ctx.recordPart(PARTS.answers, event.node, event.from)
  send(world, 'ack', event.from, event.node, event.generation, ctx)
}

function acknowledge(world: World, event: Event, ctx: GossipContext): void {
  const { node, from, generation } = event
  const timely = world.generation[node] === generation
  if (timely) world.generation[node] = generation + 1
  else world.late += 1
  ctx.recordPart(timely ? PARTS.acked : PARTS.late, node, from)
}

function guard(world: World, event: Event, ctx: GossipContext): void {
  const { node, from, generation } = event
  if (world.generation[node] !== generation) return
  world.generation[node] = generation + 1
  world.failed += 1
  ctx.recordPart(PARTS.fails, node, from)
}
