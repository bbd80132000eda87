import type { Millis } from '../../base/units.ts'
import type { Chart, Probe, Series } from '../../contract/chart.ts'
import type { Act, Diagram } from '../../contract/lab.ts'
import type { Params } from '../../contract/param.ts'
import type { SideEffect } from '../../contract/system/fault-response.ts'
import type { SystemExporter } from '../export/bind.ts'
import type { CallSpec, ClientSpec, ServiceSpec } from '../format/types.ts'
import type { SystemContext } from '../model/context.ts'
import type { SystemEvent } from '../model/events.ts'
import type { EdgePlan, Plan, ServicePlan } from '../model/plan.ts'
import type { System } from '../model/system.ts'
import type { Edge, ServiceNode } from '../model/topology.ts'
import type { SystemWorld } from '../model/world.ts'
import type { Observed } from './observed.ts'

/** How long something takes to react to a fault, and its name within a sentence. */
export type Reaction = readonly [time: Millis, mechanism: string]

/**
 * What a mechanism adds to a compiled system. Its functions are called only for the services or edges that have it.
 * Keys of probes and acts are relative to the owner, and the caller sets every `scope`. The request path calls a
 * mechanism's `policy.ts` directly, because its order matters and a list would cost time in every request.
 */
interface Mechanism<Spec, Node, Planned> {
  /** Whether a service or edge has the mechanism. If this is omitted, every service or edge has it. */
  readonly isIn?: (spec: Spec) => boolean
  readonly probes?: (system: System, owner: Node) => Readonly<Record<string, Probe<Params, SystemWorld>>>
  readonly charts?: (system: System, owner: Node) => readonly Chart[]
  /** The live state of machines that `model/machines/parts.ts` registers. */
  readonly diagrams?: (system: System, owner: Node) => readonly Diagram<Params, SystemWorld>[]
  /** Transitions of the owner's request or call diagram that are drawn only with this mechanism. */
  readonly transitions?: readonly string[]
  readonly acts?: (system: System, owner: Node) => Readonly<Record<string, Act<Params, SystemEvent>>>
  readonly exporters?: (system: System, owner: Node) => readonly SystemExporter[]
  /** Prepares its state when a run starts. */
  readonly start?: (world: SystemWorld, owner: Planned, ctx: SystemContext) => void
  /** Adjusts its state to changed parameters. It must not start any work. */
  readonly reconfigure?: (world: SystemWorld, before: Planned, after: Planned, ctx: SystemContext) => void
  /** Returns a sentence for the caption while the mechanism is in a state that harms or protects requests. */
  readonly problem?: (run: Observed, owner: Planned) => string | undefined
  /** For the search for weak points: how long a fault must last, and what to report. */
  readonly reactions?: (plan: Plan, owner: Planned) => readonly Reaction[]
  readonly sideEffects?: (plan: Plan, owner: Planned) => readonly SideEffect[]
}

export interface ServiceMechanism extends Mechanism<ServiceSpec, ServiceNode, ServicePlan> {
  /** Whether its charts precede those that every service has. */
  readonly leadsCharts?: (service: ServiceSpec) => boolean
}

/** A mechanism of a call or traffic source. */
export interface EdgeMechanism extends Mechanism<ClientSpec & Partial<CallSpec>, Edge, EdgePlan> {
  /** Its diagrams precede the call diagram, so that selecting the call shows them. */
  readonly isShownFirst?: true
  /** Series for the chart of attempts: calls that the mechanism ends without sending one. */
  readonly outcomes?: (edge: Edge) => readonly Series[]
  /** Returns when it last prevented an attempt, or NaN, and a sentence that explains it. */
  readonly rejection?: (run: Observed, edge: EdgePlan) => readonly [at: Millis, text: string]
}
