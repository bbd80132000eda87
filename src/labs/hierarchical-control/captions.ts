import { formatDuration, formatNumber, formatQuantity, pluralize } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import { defineCaption, type Inquiry, joinCaptions } from '../../contract/caption.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { isRecentFailure, withFailureNotice } from '../../kits/failure-notice.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type BudgetEvent, type BudgetWorld, CELL_COUNT, cellArrivalRate } from './model/index.ts'
import type { params } from './params.ts'

type BudgetRunState = RunState<typeof params, BudgetWorld>

const { budget, call, lease, report } = partRegistry.parts

const perSecond = (rate: number): string => formatNumber(Math.round(rate))

type Load = Numbers<'hotspot' | 'demand'> & { readonly isEven: boolean }

const describeLoad = ({ hotspot, demand, isEven }: Load): string =>
  `${isEven ? 'Each cell receives' : `Cell ${hotspot} is the hotspot, with`} **${perSecond(demand)} requests per second**.`

const staticQuota = defineCaption(
  'staticQuota',
  ({ fits }) => (fits ? 'fine' : 'caution'),
  (load: Load & { readonly fits: boolean }) =>
    `${describeLoad(load)} ${load.fits ? 'This fits within its static quota.' : 'Its static quota cannot grow.'}`,
)

const central = defineCaption(
  'central',
  'fine',
  (load: Load) => `${describeLoad(load)} The parent checks every request against the budget.`,
)

const unchecked = defineCaption(
  'unchecked',
  'failed',
  (load: Load) => `${describeLoad(load)} Cells reject every request whose check does not reach the parent.`,
)

const leased = defineCaption(
  'leased',
  ({ isShort }) => (isShort ? 'caution' : 'fine'),
  (load: Load & Numbers<'quota'> & { readonly isShort: boolean }) =>
    load.isEven
      ? describeLoad(load)
      : `${describeLoad(load)} The parent has leased it a quota of ${perSecond(load.quota)}.`,
)

const losingReports = defineCaption(
  'losingReports',
  ({ expired }) => (expired > 0 ? 'failed' : 'caution'),
  ({ expired }: Numbers<'expired'>) =>
    'Reports to the parent are being lost, ' +
    `and **${expired} of ${CELL_COUNT} leases** ${pluralize(expired, 'has', 'have')} expired.`,
)

const expiredLeases = defineCaption(
  'expired',
  'failed',
  ({ expired }: Numbers<'expired'>) =>
    `**${expired} ${pluralize(expired, 'cell has', 'cells have')} no lease**, ` +
    'because no renewal from the parent arrived in time.',
)

const overBudget = defineCaption('overBudget', 'failed', () => 'Together, the cells overload the database.')

const rejectedCentrally = defineCaption('rejectedCentrally', 'caution', ({ reached }: Numbers<'reached'>) =>
  reached ? 'It has just rejected some above the budget.' : 'Some whose check was lost have just been rejected.',
)

const rejecting = defineCaption(
  'rejecting',
  'caution',
  ({ cell, isSpike }: Numbers<'cell'> & { readonly isSpike: boolean }) =>
    isSpike
      ? `Cell ${cell} has just rejected some requests, but its quota now covers its average load.`
      : `Cell ${cell} rejected the requests above its quota.`,
)

/** Describes the cells, and warns while the selected strategy rejects requests or overloads the database. */
export function caption(run: BudgetRunState): Caption {
  const { last, latest, now, params: values, world } = run
  const { hotspotCell } = world
  const load = {
    hotspot: hotspotCell + 1,
    demand: cellArrivalRate(hotspotCell, hotspotCell, values),
    isEven: values.crowd === 1,
  }
  const isLossy = world.cut > 0 || values.loss > 0
  if (values.way === 'central') {
    if (isLossy) return unchecked(load, latest(call.parentNo))
    const rejection = latest<'reached'>(call.parentNo)
    return withFailureNotice(central(load, latest(call.parentYes)), now - last(call.parentNo), () =>
      rejectedCentrally({ reached: rejection!.values.reached }, rejection),
    )
  }
  if (values.way === 'own') {
    const fits = load.demand <= values.budget / CELL_COUNT
    const summary = staticQuota({ ...load, fits }, latest(fits ? call.quarterYes : call.quarterNo))
    return joinCaptions(summary, fits ? describeRejection(run, call.quarterNo) : undefined)
  }
  const overload = isRecentFailure(now - last(call.exceeds)) ? overBudget({}, latest(call.exceeds)) : undefined
  const expired = world.states.filter((state) => state === 'alone').length
  if (isLossy)
    return joinCaptions(losingReports({ expired }, latest(expired > 0 ? lease.expires : report.unheard)), overload)
  if (expired > 0) return joinCaptions(expiredLeases({ expired }, latest(lease.expires)), overload)
  const quota = world.leases[hotspotCell]!.limit
  const isShort = world.behind && quota < load.demand
  const summary = leased(
    { ...load, quota, isShort },
    isShort ? latest(budget.moves, budget.again) : latest(report.yes, report.no),
  )
  const notice = overload ?? describeRejection(run, call.limitNo)
  return notice ? { ...joinCaptions(summary, notice), event: notice.event } : summary
}

function describeRejection({ latest, now, params: values, world }: BudgetRunState, part: number): Caption | undefined {
  const rejection = latest<'cell'>(part)
  if (!rejection || !isRecentFailure(now - rejection.time)) return undefined
  const { cell } = rejection.values
  const limit = values.way === 'own' ? values.budget / CELL_COUNT : world.leases[cell - 1]!.limit
  return rejecting({ cell, isSpike: cellArrivalRate(cell - 1, world.hotspotCell, values) <= limit }, rejection)
}

const FALLBACKS: Readonly<Record<BudgetRunState['params']['alone'], string>> = {
  stop: 'rejects all of its requests',
  goOn: 'keeps its old limit, although the parent may give that budget to others',
  safe: 'falls back to a quarter of the budget',
}

/** Tells why a cell rejected a request or lost its lease. */
export function account({
  occurrence,
  params: values,
  world,
}: Inquiry<typeof params, BudgetWorld, BudgetEvent>): string | undefined {
  if (!occurrence)
    return world.cut > 0 || values.loss > 0
      ? 'The next message to the parent may be lost, but none has been yet.'
      : 'No cell has rejected a request or reported yet.'
  const { cell = 1, limit = 0, reached } = occurrence.values
  const demand = cellArrivalRate(cell - 1, world.hotspotCell, values)
  const receives = `Cell ${cell} receives ${perSecond(demand)} requests per second`
  const loss =
    cell <= world.cut
      ? `Cell ${cell} cannot reach the parent`
      : `The network loses ${formatQuantity(values.loss, 'share')} of the messages to the parent`
  const term = formatDuration(values.lease * values.reportEvery)
  const total = values.rate * (CELL_COUNT - 1 + values.crowd)
  switch (occurrence.part) {
    case report.unheard:
      return (
        `${loss}, so a report went unanswered and did not renew the lease of cell ${cell}. ` +
        `A lease lasts ${term} from its last renewal.`
      )
    case lease.expires:
      return (
        `${cell <= world.cut || values.loss > 0 ? `${loss}. ` : ''}No report of cell ` +
        `${cell} arrived for the ${term} of its lease, so it now ${FALLBACKS[values.alone]}.`
      )
    case call.exceeds:
      return (
        'A cell whose lease had expired kept its old limit, while the parent leased that budget to others. Together ' +
        `they admit more than the ${perSecond(values.budget)} requests per second that the database can take.`
      )
    case call.parentNo:
      return reached
        ? `The cells receive ${perSecond(total)} requests per second, ` +
            `and a request found the budget of ${perSecond(values.budget)} used up.`
        : `${loss}. A request without the parent’s approval is rejected.`
    case call.quarterNo:
      return `${receives}, and its static quota is ${perSecond(limit)}. It cannot use what the other cells leave idle.`
    case call.limitNo: {
      if (world.states[cell - 1] === 'alone')
        return `The lease of cell ${cell} has expired, so it ${FALLBACKS[values.alone]}.`
      if (demand <= limit)
        return `${receives} on average. A random burst emptied its token bucket, although its quota was then ${perSecond(limit)}.`
      const why =
        total > values.budget
          ? `All cells together want ${perSecond(total)}, and the budget is ${perSecond(values.budget)}`
          : `The quota follows the cell’s reports, which come only every ${formatDuration(values.reportEvery)}`
      return `${receives}, but its leased quota is ${perSecond(limit)}. ${why}.`
    }
    case budget.moves:
    case budget.again:
      return (
        `The hotspot moved to cell ${cell}. ` +
        `Its quota can grow only with its next reports, every ${formatDuration(values.reportEvery)}.`
      )
    default:
      return undefined
  }
}

/** Describes an event for the log. */
export function describeEvent(event: BudgetEvent): string | undefined {
  switch (event.type) {
    case 'call':
      return 'A request arrived'
    case 'sendOne':
      return 'One message was sent manually'
    case 'report':
      return `Cell ${event.cell + 1}’s demand report was due`
    case 'expires':
      return `Cell ${event.cell + 1}’s lease timer fired`
    case 'moves':
    case 'moved':
      return 'The hotspot moved'
    case 'cuts':
      return event.cells === 0 ? 'All cells reconnected to the parent' : 'The connection to the parent was lost'
  }
}
