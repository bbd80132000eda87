import { createCircularLog, push } from '../../../base/circular-log.ts'
import { sum } from '../../../base/math.ts'
import type { Millis } from '../../../base/units.ts'
import type { TrackedStop } from '../../../contract/play.ts'
import { expireLease, fairShares, type Lease, renewLease } from '../../../engines/leasing-budget.ts'
import {
  type TokenBucket,
  type TokenBucketConfig,
  tokenBucket,
  tokensAt,
} from '../../../engines/rate-limit/token-bucket.ts'
import { type ArrowSources, recordSource } from '../../../kits/arrow-sources.ts'
import { createTimerState, defineTimer, type TimerTick } from '../../../kits/control/timer.ts'
import { createDispatcher } from '../../../kits/events.ts'
import type { Model, SimContext } from '../../../sim/model.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { BudgetParams } from '../params.ts'
import { type Admission, type Grant, listReportStops, listRequestStops } from './tracking.ts'

export type BudgetEvent =
  | { readonly type: 'call' }
  | { readonly type: 'sendOne' }
  | { readonly type: 'report'; readonly cell: number; readonly generation: number }
  | { readonly type: 'expires'; readonly cell: number; readonly until: Millis }
  /** The hotspot moves on a timer (`moves`) or by user action (`moved`). */
  | TimerTick<'moves'>
  | { readonly type: 'moved' }
  /** Partitions the first `cells` cells from the parent. 0 heals the partition. */
  | { readonly type: 'cuts'; readonly cells: number }

export interface Report {
  readonly id: number
  readonly sentAt: Millis
  readonly isLost: boolean
}

/** Why a message did not reach the parent: its cell was cut off, or the network lost it. */
export type LossReason = 'cut' | 'loss'

/** How many reports of each cell the picture can show in flight. */
const REPORTS_KEPT = 4

type BudgetContext = SimContext<BudgetParams, BudgetEvent, 'calls' | 'cells' | 'loss'>

/** Number of cells that share the budget. */
export const CELL_COUNT = 4
/** Token bucket capacity, expressed as the time needed to fill an empty bucket. */
const BURST_DURATION: Millis = 500
/** Minimum reported demand per second, so that a cell's bucket can hold one token. */
const MIN = 2
/** A lease counts as fully granted at this fraction of the cell's fair share. */
const GRANTED_RATIO = 0.9

const { budget, call: callEdges, lease: leased, report: reportEdges } = partRegistry.parts

const bucketFor = (limit: number): TokenBucketConfig => ({
  kind: 'tokenBucket',
  rate: limit / 1000,
  capacity: (limit * BURST_DURATION) / 1000,
})

/** Takes a token from a bucket that refills at `limit` per second, and returns whether one was available. */
function tryAcquire(limit: number, bucket: TokenBucket, now: Millis): boolean {
  const config = bucketFor(limit)
  if (tokensAt(config, bucket, now) < 1) return false
  tokenBucket.take(config, bucket, now, 1)
  return true
}

/** Mean arrival rate at a cell, in requests per second. */
export const cellArrivalRate = (cell: number, hotspotCell: number, { crowd, rate }: BudgetParams): number =>
  cell === hotspotCell ? rate * crowd : rate

function createWorld({ alone, budget: all, lease, rate, reportEvery }: BudgetParams) {
  const quarter = all / CELL_COUNT
  const full = (limit: number): TokenBucket => tokenBucket.create(bucketFor(limit), 0)
  const cells = Array.from({ length: CELL_COUNT }, (_, cell) => cell)
  return {
    /** The hotspot's cell, when it moved there, and how long rebalancing took (−1 until it completes). */
    hotspotCell: 0,
    movedAt: 0,
    followed: -1,
    behind: false,
    timers: { moves: createTimerState() },
    reportGeneration: 0,
    /** Cells with an index below this value cannot reach the parent. */
    cut: 0,
    leases: cells.map((): Lease => ({ limit: quarter, held: quarter, wants: rate, until: lease * reportEvery })),
    states: cells.map((): 'held' | 'waiting' | 'alone' => 'held'),
    sources: {} as ArrowSources,
    /** Requests received and admitted per cell since its last report. */
    seen: cells.map(() => 0),
    used: cells.map(() => 0),
    reportedAt: cells.map(() => 0),
    /** The demand in each cell's last report, whether or not it arrived. */
    demands: cells.map(() => rate),
    /** Each cell's latest reports, and when it last rejected a request under each strategy. NaN if it never has. */
    latest: cells.map(() => ({
      reports: [] as readonly Report[],
      rejectedAt: { handed: NaN, own: NaN, central: NaN },
      /** Why its latest report was lost, if it was. */
      reportLoss: undefined as LossReason | undefined,
      /** The limit and length with which its lease was last granted, and the fallback that it last used. */
      granted: quarter,
      term: lease * reportEvery,
      fallback: alone,
    })),
    /** Why the latest lost check of the centralized strategy was lost. */
    checkLoss: undefined as LossReason | undefined,
    /** The path of the latest message that the user sent by hand. */
    stops: [] as readonly TrackedStop[],
    buckets: {
      leased: cells.map(() => full(quarter)),
      own: cells.map(() => full(quarter)),
      central: full(all),
      /**
       * An ideal global limiter that measures achievable throughput. `database` limits the traffic admitted under
       * leases.
       */
      possible: full(all),
      database: full(all),
    },
    calls: 0,
    possible: 0,
    served: { handed: 0, own: 0, central: 0 },
    /** Requests that cells admitted but that exceeded the database's capacity. */
    over: 0,
    /** Requests rejected because a cell's lease had expired, or because the central limiter was unreachable. */
    cutOff: { handed: 0, own: 0, central: 0 },
    /** Cumulative achievable and served requests at the start of each of the last ten seconds. */
    seconds: createCircularLog({ possible: new Float64Array(), handed: new Float64Array() }, 10),
    reports: 0,
    /** Set once a cell continues at an expired limit, after which the budget may be exceeded. */
    usedExpiredLease: false,
  }
}

export type BudgetWorld = ReturnType<typeof createWorld>

/** Sends a message to the parent, and returns why it was lost, if it was. */
function drawLoss({ cut }: BudgetWorld, cell: number, { params, random }: BudgetContext): LossReason | undefined {
  if (cell < cut) return 'cut'
  return params.loss > 0 && random.loss.bernoulli(params.loss) ? 'loss' : undefined
}

/** Runs one request through all three admission strategies. */
function decide(world: BudgetWorld, cell: number, ctx: BudgetContext): Admission {
  const { now, params } = ctx
  const { buckets, seconds, served } = world
  const { rejectedAt } = world.latest[cell]!
  while (seconds.total * 1000 <= now) {
    const at = push(seconds)
    seconds.possible[at] = world.possible
    seconds.handed[at] = served.handed
  }
  world.calls += 1
  world.seen[cell]! += 1
  if (tryAcquire(params.budget, buckets.possible, now)) world.possible += 1

  ctx.recordPart(callEdges.asksLimit, world.calls)
  const { limit } = world.leases[cell]!
  if (tryAcquire(limit, buckets.leased[cell]!, now)) {
    world.used[cell]! += 1
    const hasCapacity = tryAcquire(params.budget, buckets.database, now)
    if (hasCapacity) served.handed += 1
    else world.over += 1
    ctx.recordPart(hasCapacity ? callEdges.limitYes : callEdges.exceeds, world.calls, cell + 1, limit)
  } else {
    rejectedAt.handed = now
    if (now >= world.leases[cell]!.until) world.cutOff.handed += 1
    ctx.recordPart(callEdges.limitNo, world.calls, cell + 1, limit)
  }

  ctx.recordPart(callEdges.asksQuarter, world.calls)
  const own = tryAcquire(params.budget / CELL_COUNT, buckets.own[cell]!, now)
  if (own) served.own += 1
  else rejectedAt.own = now
  ctx.recordPart(own ? callEdges.quarterYes : callEdges.quarterNo, world.calls, cell + 1, params.budget / CELL_COUNT)

  ctx.recordPart(callEdges.asksParent, world.calls)
  const loss = drawLoss(world, cell, ctx)
  if (loss) world.cutOff.central += 1
  if (loss) world.checkLoss = loss
  const reachedParent = !loss
  const central = reachedParent && tryAcquire(params.budget, buckets.central, now)
  if (central) served.central += 1
  else rejectedAt.central = now
  ctx.recordPart(
    central ? callEdges.parentYes : callEdges.parentNo,
    world.calls,
    cell + 1,
    params.budget,
    Number(reachedParent),
  )
  return { own, central, reachedParent }
}

/** Applies a new limit to a cell's bucket, retaining existing tokens up to the new capacity. */
function resizeBucket(world: BudgetWorld, cell: number, before: number, now: Millis): void {
  const { limit } = world.leases[cell]!
  const bucket = world.buckets.leased[cell]!
  tokenBucket.reconfigure(bucketFor(before), bucketFor(limit), bucket, now)
  bucket.tokens = Math.min(bucket.tokens, bucketFor(limit).capacity)
}

/** Reports a cell's demand and renews its lease if the parent is reachable. */
function requestLease(world: BudgetWorld, cell: number, wants: number, ctx: BudgetContext): Grant | undefined {
  const { now, params } = ctx
  world.reports += 1
  world.demands[cell] = wants
  const latest = world.latest[cell]!
  latest.reportLoss = drawLoss(world, cell, ctx)
  const isLost = latest.reportLoss !== undefined
  latest.reports = [...latest.reports, { id: world.reports, sentAt: now, isLost }].slice(-REPORTS_KEPT)
  if (isLost) {
    ctx.recordPart(reportEdges.unheard, world.reports, cell + 1)
    return undefined
  }
  const lease = world.leases[cell]!
  const before = lease.limit
  latest.term = params.lease * params.reportEvery
  const until = now + latest.term
  const share = renewLease(world.leases, cell, wants, params.budget, until)
  latest.granted = lease.limit
  resizeBucket(world, cell, before, now)
  ctx.after(until - now, { type: 'expires', cell, until })
  ctx.recordPart(reportEdges.heard, world.reports, share, lease.limit)
  ctx.recordPart(lease.limit < share ? reportEdges.no : reportEdges.yes, world.reports, share, lease.limit, cell + 1)
  ctx.recordPart(
    lease.limit < share ? reportEdges.leasesPart : reportEdges.leasesAll,
    world.reports,
    share,
    lease.limit,
  )
  if (world.states[cell] === 'alone') setLeaseState(world, cell, 'held', leased.returns, ctx)
  const waits = lease.limit < GRANTED_RATIO * share
  if (waits && world.states[cell] === 'held') setLeaseState(world, cell, 'waiting', leased.waits, ctx)
  if (!waits && world.states[cell] === 'waiting') setLeaseState(world, cell, 'held', leased.grows, ctx)
  checkRebalanced(world, ctx)
  return { share, limit: lease.limit }
}

/** Sets the limit of a cell without a lease. The fallback is the cell's own decision, so it needs no parent. */
function fallBack(world: BudgetWorld, cell: number, { now, params }: BudgetContext): void {
  const lease = world.leases[cell]!
  const latest = world.latest[cell]!
  const { held, limit: before } = lease
  lease.limit = latest.granted
  expireLease(lease, params.alone, params.budget / CELL_COUNT)
  resizeBucket(world, cell, before, now)
  latest.fallback = params.alone
  // The parent may have leased to others whatever it had stopped reserving for this cell.
  const overbooked = sum(world.leases.map((each) => each.held)) - params.budget
  if (lease.held > held && overbooked > 0) lease.held -= overbooked
  if (params.alone === 'goOn' || lease.limit > lease.held) world.usedExpiredLease = true
}

function setLeaseState(
  world: BudgetWorld,
  cell: number,
  state: BudgetWorld['states'][number],
  edge: number,
  ctx: BudgetContext,
): void {
  if (state === 'alone') recordSource(world.sources, partRegistry.diagrams.lease, 'expires', world.states[cell]!)
  world.states[cell] = state
  ctx.recordPart(edge, cell + 1, world.leases[cell]!.limit)
}

/** Marks rebalancing as complete once the busiest cell has nearly its fair share. */
function checkRebalanced(world: BudgetWorld, ctx: BudgetContext): void {
  if (!world.behind) return
  const { now, params } = ctx
  const rates = world.leases.map((_, cell) => cellArrivalRate(cell, world.hotspotCell, params))
  const { limit } = world.leases[world.hotspotCell]!
  if (limit < GRANTED_RATIO * fairShares(rates, params.budget)[world.hotspotCell]!) return
  world.behind = false
  world.followed = now - world.movedAt
  ctx.recordPart(budget.follows, world.followed, limit)
}

/** Staggers the cells' reports evenly across the reporting interval. */
function scheduleReports(world: BudgetWorld, ctx: BudgetContext): void {
  for (let cell = 0; cell < CELL_COUNT; cell += 1) {
    const wait = (ctx.params.reportEvery * (cell + 1)) / CELL_COUNT
    ctx.after(wait, { type: 'report', cell, generation: world.reportGeneration })
  }
}

function scheduleArrival(ctx: BudgetContext): void {
  const { crowd, rate } = ctx.params
  ctx.after(ctx.random.calls.exponential(1000 / (rate * (CELL_COUNT - 1 + crowd))), { type: 'call' })
}

function move(world: BudgetWorld, ctx: BudgetContext): void {
  world.hotspotCell = (world.hotspotCell + 1) % CELL_COUNT
  world.movedAt = ctx.now
  world.followed = -1
  ctx.recordPart(world.behind ? budget.again : budget.moves, world.hotspotCell + 1)
  world.behind = true
}

const moves = defineTimer('moves', ({ params }) => params.moveEvery, move)

/** Simulates four cells that share a budget, running all three strategies on the same traffic. */
export const model: Model<BudgetParams, BudgetWorld, BudgetEvent, 'calls' | 'cells' | 'loss'> = {
  streams: ['calls', 'cells', 'loss'],
  start(ctx) {
    const world = createWorld(ctx.params)
    for (const [cell, { until }] of world.leases.entries()) ctx.at(until, { type: 'expires', cell, until })
    scheduleArrival(ctx)
    moves.start(world, ctx)
    scheduleReports(world, ctx)
    return world
  },
  handle: createDispatcher<BudgetWorld, BudgetEvent, BudgetContext>({
    call(world, _, ctx) {
      scheduleArrival(ctx)
      const { crowd } = ctx.params
      const drawn = ctx.random.cells.uniform() * (CELL_COUNT - 1 + crowd) - crowd
      decide(world, drawn < 0 ? world.hotspotCell : (world.hotspotCell + 1 + Math.floor(drawn)) % CELL_COUNT, ctx)
    },
    report(world, event, ctx) {
      const { cell, generation } = event
      if (generation !== world.reportGeneration) return
      const { now, params } = ctx
      ctx.after(params.reportEvery, event)
      const reported = (params.hears === 'used' ? world.used : world.seen)[cell]!
      const wants = (reported * 1000 * (1 + params.extra)) / (now - world.reportedAt[cell]!)
      world.seen[cell] = 0
      world.used[cell] = 0
      world.reportedAt[cell] = now
      requestLease(world, cell, Math.max(MIN, wants), ctx)
    },
    expires(world, { cell, until }, ctx) {
      if (until !== world.leases[cell]!.until || world.states[cell] === 'alone') return
      fallBack(world, cell, ctx)
      setLeaseState(world, cell, 'alone', leased.expires, ctx)
    },
    sendOne(world, _, ctx) {
      const { way } = ctx.params
      const cell = world.hotspotCell
      world.stops =
        way === 'handed'
          ? listReportStops(cell, requestLease(world, cell, world.demands[cell]!, ctx), ctx.now)
          : listRequestStops(cell, way, decide(world, cell, ctx), ctx.now)
    },
    moves: moves.handle,
    moved(world, _, ctx) {
      move(world, ctx)
      moves.start(world, ctx)
    },
    cuts(world, { cells }) {
      world.cut = cells
    },
  }),
  changed(world, before, ctx) {
    const { params } = ctx
    if (params.moveEvery !== before.moveEvery) moves.start(world, ctx)
    if (params.alone !== before.alone)
      for (const [cell, state] of world.states.entries()) if (state === 'alone') fallBack(world, cell, ctx)
    if (params.reportEvery === before.reportEvery) return
    // Renew all leases now, because they could otherwise expire before the first report at the new interval.
    world.reportGeneration += 1
    for (const [cell, { wants }] of world.leases.entries()) requestLease(world, cell, wants, ctx)
    scheduleReports(world, ctx)
  },
}
