import type { Millis } from '../../base/units.ts'
import type { ParamValues } from '../../contract/param.ts'
import type { Peer } from '../../engines/balance.ts'
import type { CallKit } from '../../kits/requests/call-kit.ts'
import type { CallEvent } from '../../kits/requests/hooks.ts'
import type { SimContext } from '../../sim/model.ts'
import type { Random } from '../../sim/random.ts'
import type { SystemEvent } from './events.ts'
import type { Plan } from './plan.ts'
import type { Topology } from './topology.ts'
import type { SystemWorld } from './world.ts'

const serviceStreams = ['work', 'errors', 'control'] as const
const edgeStreams = ['arrivals', 'balancer', 'backoff', 'cache'] as const

/** Streams are named after their service or call, so that adding one does not shift the draws of the others. */
export const listStreams = ({ edges, queues, services }: Topology): readonly string[] => [
  ...services.flatMap(({ name }) => serviceStreams.map((stream) => `${name}:${stream}`)),
  ...edges.flatMap(({ key }) => edgeStreams.map((stream) => `${key}:${stream}`)),
  ...queues.map(({ name }) => `${name}:arrivals`),
]

export type Simulator = SimContext<ParamValues, SystemEvent>

export type SystemKit = CallKit<SystemWorld, SystemContext>

type Streams<Names extends readonly string[]> = Readonly<Record<Names[number], Random>>

/** The simulation context, with parameters and random streams resolved in advance. It holds no state of the run. */
export class SystemContext {
  readonly simulator: Simulator
  readonly params: ParamValues
  readonly plan: Plan
  readonly kit: SystemKit
  readonly serviceRandom: readonly Streams<typeof serviceStreams>[]
  readonly edgeRandom: readonly Streams<typeof edgeStreams>[]
  readonly queueRandom: readonly Random[]
  /** Scratch lists of a load balancer's candidates, by service. */
  readonly candidates: readonly Peer[][]
  /** Copies of the simulator's, because a request reads them dozens of times. */
  now: Millis = NaN
  number = 0

  constructor(simulator: Simulator, plan: Plan, kit: SystemKit) {
    const streams = <Names extends readonly string[]>(prefix: string, names: Names) =>
      Object.fromEntries(names.map((name) => [name, simulator.random[`${prefix}:${name}`]])) as Streams<Names>
    this.simulator = simulator
    this.params = simulator.params
    this.plan = plan
    this.kit = kit
    this.serviceRandom = plan.services.map(({ name }) => streams(name, serviceStreams))
    this.edgeRandom = plan.edges.map(({ key }) => streams(key, edgeStreams))
    this.queueRandom = plan.queues.map(({ name }) => simulator.random[`${name}:arrivals`]!)
    this.candidates = plan.services.map(() => [])
  }

  /** Moves to the simulator's current event. */
  update(): this {
    this.now = this.simulator.now
    this.number = this.simulator.number
    return this
  }

  /** The kit's events are complete `AttemptEvent`s, because its `createEvent` hook builds them. */
  at(due: Millis, event: SystemEvent | CallEvent): void {
    this.simulator.at(due, event as SystemEvent)
  }

  recordPart(part: number, a = 0, b = 0, c = 0, d = 0): void {
    this.simulator.recordPart(part, a, b, c, d)
  }

  /**
   * Records a transition of a call or request diagram. Its last value is the row that it concerns, from which a replay
   * reconstructs the request's trace.
   */
  recordStep(part: number, row: number, request: number, a = 0, b = 0): void {
    if (!this.simulator.isMeasuredOnly) this.simulator.recordPart(part, request, a, b, row)
  }

  /** Names an earlier event as a cause of the current one. 0 stands for no event. */
  because(number: number): void {
    if (number > 0 && number !== this.number) this.simulator.because(number)
  }
}
