import { formatNumber, pluralize } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { RunState } from '../../contract/run-state.ts'
import { addFailureNotice, isRecentFailure } from '../../kits/failure-notice.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type BudgetEvent, type BudgetWorld, CELL_COUNT, cellArrivalRate } from './model/index.ts'
import type { params } from './params.ts'
import { listCells } from './view/data.ts'

const { exceeds, parentNo, quarterNo } = partRegistry.parts.call

/** Describes the cells, and warns while the selected strategy rejects requests or overloads the database. */
export function caption(state: RunState<typeof params, BudgetWorld>): Caption {
  const { last, now } = state
  const summary = describeCells(state)
  if (state.params.way === 'central')
    return addFailureNotice(summary, now - last(parentNo), 'It rejects those above the budget.')
  if (state.params.way === 'own')
    return addFailureNotice(summary, now - last(quarterNo), 'Some requests were just rejected.')
  if (isRecentFailure(now - last(exceeds)))
    return { tone: 'failed', text: `${summary.text} Together, the cells overload the database.` }
  const { hotspotCell } = state.world
  const rejecting = listCells(state.world, state.params, now).filter(({ isRejecting }) => isRejecting)
  const short = rejecting.find(({ admitted, demand }) => admitted < demand)
  const which = state.params.crowd === 1 ? 'A' : short?.number === hotspotCell + 1 ? 'The busiest' : 'A quieter'
  const notice = short
    ? `${which} cell rejects the requests above its quota.`
    : `Cell ${rejecting[0]?.number} rejected a brief spike, but its quota covers its average load.`
  const needsNotice = summary.tone !== 'failed' && rejecting.length > 0
  return needsNotice ? { tone: 'caution', text: `${summary.text} ${notice}` } : summary
}

/** Reports the busiest cell's load and limit, and any expired leases. */
function describeCells({ params: values, world }: RunState<typeof params, BudgetWorld>): Caption {
  const { behind, hotspotCell, leases, states } = world
  const wants = formatNumber(Math.round(cellArrivalRate(hotspotCell, hotspotCell, values)))
  const limit = formatNumber(Math.round(leases[hotspotCell]!.limit))
  const isEven = values.crowd === 1
  const subject = isEven ? 'Each cell receives' : `Cell ${hotspotCell + 1} is the hotspot, with`
  const hotspot = `${subject} **${wants} requests per second**.`
  if (values.way === 'own') {
    const fits = values.rate * values.crowd <= values.budget / CELL_COUNT
    return fits
      ? { tone: 'fine', text: `${hotspot} This fits within its static quota.` }
      : { tone: 'caution', text: `${hotspot} Its static quota cannot grow.` }
  }
  if (values.way === 'central')
    return world.cut > 0 || values.loss > 0
      ? { tone: 'failed', text: `${hotspot} Cells reject every request whose check does not reach the parent.` }
      : { tone: 'fine', text: `${hotspot} The parent checks every request against the budget.` }
  const text = isEven ? hotspot : `${hotspot} The parent has leased it a quota of ${limit}.`
  const alone = states.filter((state) => state === 'alone').length
  if (alone === 0 && (world.cut > 0 || values.loss > 0))
    return { tone: 'caution', text: '**Reports to the parent are being lost**, but every lease is still valid.' }
  const lacksQuota = behind && leases[hotspotCell]!.limit < cellArrivalRate(hotspotCell, hotspotCell, values)
  if (alone === 0) return { tone: lacksQuota ? 'caution' : 'fine', text }
  const cells = `${alone} ${pluralize(alone, 'cell has', 'cells have')} no lease`
  return { tone: 'failed', text: `**${cells}**, because no renewal from the parent arrived in time.` }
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
