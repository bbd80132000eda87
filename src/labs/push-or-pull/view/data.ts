import { sum } from '../../../base/math.ts'
import type { Millis } from '../../../base/units.ts'
import type { View } from '../../../contract/lab.ts'
import { WATCHING } from '../../../engines/reconciliation/watch.ts'
import { agentsPerLink, listMessages } from '../model/message-log.ts'
import { type FleetWorld, strategies } from '../model/world.ts'
import type { FleetParams, params } from '../params.ts'

/** The view data for one delivery strategy. */
export interface StrategySummary {
  readonly outOfSync: number
  /** The agents that are out of sync and have lost a worker. */
  readonly crashed: number
  /** Mean messages per second since the run started. */
  readonly rate: number
  /** One character per agent: `o` in sync, `!` temporary drift, `x` permanent drift. */
  readonly signs: string
}

/** What the picture draws of one strategy. */
export interface Delivery {
  readonly way: FleetParams['way']
  /** The links that are drawn, and their latest messages. */
  readonly links: readonly { readonly isCut: boolean; readonly isReconnecting: boolean }[]
  readonly messages: ReturnType<typeof listMessages>
  /** Running workers per agent. */
  readonly workers: readonly number[]
  readonly summary: StrategySummary
}

/** The selected strategy, and the one that is drawn beside it: push, or pull if push is selected. */
export interface FleetViewData extends Delivery {
  readonly beside: Delivery
  readonly now: Millis
  readonly desiredWorkers: number
  readonly isDown: boolean
  /** Agents without an open watch stream. */
  readonly disconnected: number
}

function readDelivery(world: FleetWorld, { resyncEvery, way }: FleetParams, now: Millis): Delivery {
  const { changeArrivesAt, desired, fleets, messageLogs, partitioned, stream, unacked } = world
  const stride = agentsPerLink(stream.length)
  const willRecover = {
    push: () => now < changeArrivesAt,
    ack: (agent: number) => unacked[agent] !== 0,
    pull: () => true,
    watch: (agent: number) => resyncEvery > 0 || stream[agent] !== WATCHING,
  }[way]
  const { drifted, messages, outOfSync, workers } = fleets[strategies.indexOf(way)]!
  return {
    way,
    links: Array.from({ length: Math.ceil(stream.length / stride) }, (_, link) => ({
      isCut: partitioned && link * stride >= stream.length >> 1,
      isReconnecting: way === 'watch' && stream[link * stride] !== WATCHING,
    })),
    messages: listMessages(messageLogs[strategies.indexOf(way)]!),
    workers: Array.from(workers),
    summary: {
      outOfSync,
      crashed: Math.min(outOfSync, sum(drifted)),
      rate: now > 0 ? (messages * 1000) / now : 0,
      signs: Array.from(workers, (actual, agent) =>
        actual === desired.workers ? 'o' : willRecover(agent) ? '!' : 'x',
      ).join(''),
    },
  }
}

const read = (world: FleetWorld, values: FleetParams, now: Millis): FleetViewData => ({
  ...readDelivery(world, values, now),
  beside: readDelivery(world, { ...values, way: values.way === 'push' ? 'pull' : 'push' }, now),
  now,
  desiredWorkers: world.desired.workers,
  isDown: world.controllerDown,
  disconnected: world.stream.filter((state) => state !== WATCHING).length,
})

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, FleetWorld>[] = [{ key: 'agents', tab: 'Agents', read, first: true }]
