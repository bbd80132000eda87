import type { SimContext } from '../../src/sim/model.ts'
import type { BenchWorkload } from './model.ts'

/** One shape for all events, as in the labs. */
interface Event {
  readonly kind: 'call' | 'answer' | 'timeout'
  readonly call: number
  readonly generation: number
  readonly good: boolean
}

type Stream = 'gaps' | 'service' | 'fate'
type State = 'closed' | 'open' | 'halfOpen'

interface Settings {
  readonly failuresToOpen: number
  readonly openFor: number
  readonly patience: number
  readonly service: number
  readonly failing: number
}

interface World {
  state: State
  since: number
  generation: number
  failures: number
  probing: boolean
  readonly settled: Uint8Array
  made: number
  refused: number
  failed: number
  late: number
  opened: number
}

/** Upper bound on the number of calls in flight. */
const RING = 4096
const PARTS = { admits: 0, refuses: 1, succeeds: 2, fails: 3, closed: 4, open: 5, halfOpen: 6 } as const

/** One caller behind a breaker: 5 consecutive failures open it, half-open after 30, a call is given up after 0.8. */
export const calls: BenchWorkload<Settings, World, Event, Stream> = {
  parts: 7,
  params: () => ({ failuresToOpen: 5, openFor: 30, patience: 0.8, service: 0.4, failing: 0.3 }),
  model: {
    streams: ['gaps', 'service', 'fate'],
    start(ctx) {
      ctx.after(ctx.random.gaps.exponential(1), { kind: 'call', call: 0, generation: 0, good: false })
      const counts = { made: 0, refused: 0, failed: 0, late: 0, opened: 0 }
      const breaker = { state: 'closed', since: 0, generation: 0, failures: 0, probing: false } as const
      return { ...breaker, settled: new Uint8Array(RING), ...counts }
    },
    handle(world, event, ctx) {
      if (event.kind === 'call') call(world, event.call, ctx)
      else if (world.settled[event.call % RING] !== 0) world.late += event.kind === 'answer' ? 1 : 0
      else settle(world, event.call, event.generation, event.kind === 'answer' && event.good, ctx)
    },
  },
  done: (world) => world.made,
  counts: ({ made, refused, failed, late, opened }) => [made, refused, failed, late, opened],
}

function call(world: World, number: number, ctx: SimContext<Settings, Event, Stream>): void {
  const { random, params, now } = ctx
  world.made += 1
  ctx.after(random.gaps.exponential(1), { kind: 'call', call: number + 1, generation: 0, good: false })
  if (world.state === 'open' && now - world.since >= params.openFor) enter(world, 'halfOpen', ctx)
  if (world.state === 'open' || (world.state === 'halfOpen' && world.probing)) {
    world.refused += 1
    ctx.recordPart(PARTS.refuses, number)
    return
  }
  ctx.recordPart(PARTS.admits, number)
  world.probing = world.state === 'halfOpen'
  world.settled[number % RING] = 0
  const due = now + random.service.exponential(params.service)
  ctx.at(due, {
    kind: 'answer',
    call: number,
    generation: world.generation,
    good: random.fate.uniform() >= params.failing,
  })
  ctx.after(params.patience, { kind: 'timeout', call: number, generation: world.generation, good: false })
}

function settle(
  world: World,
  number: number,
  generation: number,
  good: boolean,
  ctx: SimContext<Settings, Event, Stream>,
): void {
  world.settled[number % RING] = 1
  world.failed += good ? 0 : 1
  ctx.recordPart(good ? PARTS.succeeds : PARTS.fails, number)
  if (generation !== world.generation) return
  world.failures = good ? 0 : world.failures + 1
  if (world.state === 'halfOpen') enter(world, good ? 'closed' : 'open', ctx)
  else if (world.failures >= ctx.params.failuresToOpen) enter(world, 'open', ctx)
}

function enter(world: World, state: State, ctx: SimContext<Settings, Event, Stream>): void {
  ctx.recordPart(PARTS[state], world.failures)
  world.state = state
  world.since = ctx.now
  world.generation += 1
  world.failures = 0
  world.probing = false
  world.opened += state === 'open' ? 1 : 0
}
