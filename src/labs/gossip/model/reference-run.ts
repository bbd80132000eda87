import { Simulation } from '../../../sim/simulation.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { GossipParams } from '../params/index.ts'
import { model } from './index.ts'
import { findMedian } from './outcomes.ts'
import type { RumorOutcome } from './world.ts'

/** The size of the cluster with which Play opens. */
export const OPENING_NODES = 12
/** Enough rumors for a steady median, far enough apart that few overlap. */
const RUMORS = 40
const ROUNDS_PER_RUMOR = 12
/** Bounds the work under extreme settings. Play's need about half of it. */
const MAX_EVENTS = 12_000

let latest: { readonly key: string; readonly outcome: RumorOutcome | undefined } | undefined

/** Simulates the same protocol in a cluster of the opening size without message loss, and returns its median rumor. */
export function simulateReference(values: GossipParams): RumorOutcome | undefined {
  const interval = ROUNDS_PER_RUMOR * values.roundPeriod
  const params: GossipParams = {
    ...values,
    nodes: OPENING_NODES,
    loss: 0,
    rumorRate: 60_000 / interval,
    watch: 'off',
    observer: 0,
  }
  const key = JSON.stringify(params)
  if (latest?.key !== key) {
    const run = new Simulation({ model, params, seed: 1, parts: partRegistry.names.length })
    run.advance({ time: RUMORS * interval, event: MAX_EVENTS })
    latest = { key, outcome: findMedian(run.world.outcomes) }
  }
  return latest.outcome
}
