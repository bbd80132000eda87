import type { View } from '../../../contract/lab.ts'
import { recentHistoryRows } from '../../../kits/control/loop.ts'
import type { SwitchingWorld } from '../model/index.ts'
import { type params, type SwitchingParams, userSwitchRules } from '../params.ts'

/** One reading and the resulting state of each switch. */
export interface SwitchReading {
  readonly number: number
  readonly value: number
  /** The true utilization at the time of the reading. */
  readonly level: number
  readonly single: boolean
  readonly own: boolean
  readonly needed: boolean
}

/** Data for the side-by-side switch plots. */
export interface SwitchPlotData {
  /** Readings from the last minute, oldest first. */
  readonly reads: readonly SwitchReading[]
  readonly single: number
  readonly own: number
  /** Number of consecutive readings past the threshold. */
  readonly asked: number
  /** Remaining cooldown, in readings. */
  readonly left: number
}

function planes({ loop, own, single }: SwitchingWorld, values: SwitchingParams): SwitchPlotData {
  const { history } = loop
  const rows = recentHistoryRows(loop, 120)
  return {
    reads: rows.map((at, n) => ({
      number: history.total - rows.length + n,
      value: history.reading[at]!,
      level: history.level[at]!,
      single: history.single[at] === 1,
      own: history.own[at] === 1,
      needed: history.needed[at] === 1,
    })),
    single: single.switch.changeCount,
    own: own.switch.changeCount,
    asked: own.switch.consecutiveBreaches,
    left: Math.max(0, userSwitchRules(values).hold - own.switch.readingsSinceChange),
  }
}

/** Data sources for this lab's custom views. */
export const views: readonly View<typeof params, SwitchingWorld>[] = [
  { key: 'readings', tab: 'Over time', read: planes, first: true },
  { key: 'planes', tab: 'Two switches', read: planes, first: true },
  { key: 'delay', tab: 'Flapping vs. delay', read: () => 0 },
]
