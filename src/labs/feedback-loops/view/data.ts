import type { Millis } from '../../../base/units.ts'
import type { Point, XYPlot } from '../../../contract/chart.ts'
import { xyPlot } from '../../../contract/declare.ts'
import type { View } from '../../../contract/lab.ts'
import { recentHistoryRows } from '../../../kits/control/loop.ts'
import type { Tone } from '../../../machine/part.ts'
import { condition } from '../diagrams/parts.ts'
import { backlogSeconds, counterIncrease, type FeedbackWorld, NOMINAL_CAPACITY } from '../model/index.ts'
import type { params } from '../params.ts'
import { EVALUATIONS_PER_MINUTE, EVALUATIONS_PER_SECOND, isStarved } from '../probes.ts'

/** What the system view draws. */
export interface LoopViewData {
  readonly now: Millis
  readonly status: readonly [Tone, string]
  /** Rates over the last second. */
  readonly users: number
  readonly repeated: number
  readonly held: number
  readonly answered: number
  readonly failedAttempts: number
  readonly timeouts: number
  readonly capacity: number
  /** Queued work, in milliseconds. */
  readonly work: number
  readonly queued: number
  /** Queued attempts whose client has already timed out. */
  readonly expired: number
  /** Requests that have failed since the run started. */
  readonly failed: number
  /** The used fraction of the retry budget, from 0 to 1. */
  readonly budgetUsed: number
  /** When the last pause ends, or −1 if there has been none. */
  readonly resumeAt: Millis
}

/** The retry budget's window, in evaluations. */
const BUDGET_WINDOW = 10 * EVALUATIONS_PER_SECOND

/** Returns the service's state as the diagram and the timeline name it, unless the service is paused or starved. */
function readStatus(world: FeedbackWorld, now: Millis): LoopViewData['status'] {
  const { resumeAt, state } = world
  const { label, tone } = condition.states[state]!
  if (now < resumeAt) return [state === 'collapsed' ? tone : 'caution', 'paused']
  return isStarved(world) ? ['idle', 'underused'] : [tone, label.toLowerCase()]
}

function countExpired({ requests: { calls, services } }: FeedbackWorld, now: Millis): number {
  let expired = 0
  for (let row = services.queues.first[0]!; row >= 0; row = services.queues.next[row]!)
    if (calls.deadline[row]! <= now) expired += 1
  return expired
}

function measureBudgetUse(world: FeedbackWorld, budget: number): number {
  const allowed = budget * counterIncrease(world, 'users', BUDGET_WINDOW)
  return allowed > 0 ? Math.min(1, counterIncrease(world, 'repeated', BUDGET_WINDOW) / allowed) : 0
}

/** Plots goodput against load for the last two minutes, using 4 s averages. */
function path({ loop }: FeedbackWorld): XYPlot {
  const { answered, users } = loop.history
  const rows = recentHistoryRows(loop, 2 * EVALUATIONS_PER_MINUTE)
  const points = rows.slice(4 * EVALUATIONS_PER_SECOND).map((at, index): Point => {
    const from = rows[index]!
    return [(users[at]! - users[from]!) / 4, (answered[at]! - answered[from]!) / 4]
  })
  const step = 100 * Math.ceil(Math.max(1, ...points.flat()) / 400)
  const ticks = [0, 1, 2, 3, 4].map((count) => count * step)
  return {
    x: { label: 'requests per second', ticks },
    y: { label: 'successful requests per second', ticks },
    curves: [
      { name: 'the last two minutes', points },
      {
        name: 'ideal goodput',
        points: [0, NOMINAL_CAPACITY, 4 * step].map((load) => [load, Math.min(load, NOMINAL_CAPACITY)]),
      },
    ],
    here: points.at(-1),
    note: 'A loop in the curve shows hysteresis: the service can be healthy or collapsed at the same load.',
  }
}

/** Data sources for this lab's custom views. */
export const views: readonly View<typeof params, FeedbackWorld>[] = [
  {
    key: 'loops',
    tab: 'Loops',
    first: true,
    read: (world, { budget }, now): LoopViewData => ({
      now,
      status: readStatus(world, now),
      users: counterIncrease(world, 'users', EVALUATIONS_PER_SECOND),
      repeated: counterIncrease(world, 'repeated', EVALUATIONS_PER_SECOND),
      held: counterIncrease(world, 'held', EVALUATIONS_PER_SECOND),
      answered: counterIncrease(world, 'answered', EVALUATIONS_PER_SECOND),
      failedAttempts: counterIncrease(world, 'failedAttempts', EVALUATIONS_PER_SECOND),
      timeouts: counterIncrease(world, 'timeouts', EVALUATIONS_PER_SECOND),
      capacity: world.capacity,
      work: backlogSeconds(world) * 1000,
      queued: world.requests.services.waiting[0]!,
      expired: countExpired(world, now),
      failed: world.lost,
      budgetUsed: measureBudgetUse(world, budget),
      resumeAt: world.resumeAt,
    }),
  },
  xyPlot('path', 'Load and goodput', path),
]
