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

export interface FleetViewData {
  readonly now: Millis
  readonly desiredWorkers: number
  readonly isDown: boolean
  /** The links that are drawn, and their latest messages, under the selected strategy. */
  readonly links: readonly { readonly isCut: boolean; readonly isReconnecting: boolean }[]
  readonly messages: ReturnType<typeof listMessages>
  /** Agents without an open watch stream. */
  readonly disconnected: number
  /** Running workers per agent under the selected strategy. */
  readonly workers: readonly number[]
  readonly summaries: readonly StrategySummary[]
}

function read(
  { changeArrivesAt, messageLogs, controllerDown, desired, fleets, partitioned, unacked, stream }: FleetWorld,
  { resyncEvery, way }: FleetParams,
  now: number,
): FleetViewData {
  const stride = agentsPerLink(stream.length)
  const willRecover = [
    () => now < changeArrivesAt,
    (agent: number) => unacked[agent] !== 0,
    () => true,
    (agent: number) => resyncEvery > 0 || stream[agent] !== WATCHING,
  ]
  return {
    now,
    desiredWorkers: desired.workers,
    isDown: controllerDown,
    links: Array.from({ length: Math.ceil(stream.length / stride) }, (_, link) => ({
      isCut: partitioned && link * stride >= stream.length >> 1,
      isReconnecting: way === 'watch' && stream[link * stride] !== WATCHING,
    })),
    messages: listMessages(messageLogs[strategies.indexOf(way)]!),
    disconnected: stream.filter((state) => state !== WATCHING).length,
    workers: Array.from(fleets[strategies.indexOf(way)]!.workers),
    summaries: fleets.map(({ drifted, messages, workers, outOfSync: count }, strategy) => ({
      outOfSync: count,
      crashed: Math.min(count, sum(drifted)),
      rate: now > 0 ? (messages * 1000) / now : 0,
      signs: Array.from(workers, (actual, agent) =>
        actual === desired.workers ? 'o' : willRecover[strategy]?.(agent) ? '!' : 'x',
      ).join(''),
    })),
  }
}

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, FleetWorld>[] = [{ key: 'agents', tab: 'Agents', read, first: true }]
