import { formatQuantity, type Millis } from '../../../base/units.ts'
import type { TrackedStop } from '../../../contract/play.ts'
import { partRegistry } from '../diagrams/parts.ts'

const { call, report } = partRegistry.parts

/** The parent's response to a report, in requests per second. */
export interface Grant {
  readonly share: number
  readonly limit: number
}

/** What the static and the centralized limiter did with one request. */
export type Admission = Readonly<Record<'own' | 'central' | 'reachedParent', boolean>>

const lost = { text: 'never reached the parent', outcome: 'failed' } as const
const admitted = { object: 'database', text: 'was admitted to the database', outcome: 'fine' } as const

/** The path of a demand report, which was lost if it has no grant. Messages have no latency. */
export function listReportStops(cell: number, grant: Grant | undefined, at: Millis): readonly TrackedStop[] {
  const sent = { at, object: `cell${cell + 1}`, parts: [], text: `reported the demand of cell ${cell + 1}` }
  if (!grant) return [sent, { ...sent, ...lost, parts: [report.unheard] }]
  const isFull = grant.limit >= grant.share
  const text = `returned with a quota of ${formatQuantity(Math.round(grant.limit), '/s')}`
  return [
    sent,
    {
      at,
      object: 'parent',
      parts: [report.heard, isFull ? report.yes : report.no],
      text: `got a ${isFull ? 'full' : 'partial'} grant`,
    },
    { ...sent, parts: [isFull ? report.leasesAll : report.leasesPart], text, outcome: isFull ? 'fine' : 'caution' },
  ]
}

/** The path of a request under a strategy without leases. */
export function listRequestStops(
  cell: number,
  way: 'own' | 'central',
  admission: Admission,
  at: Millis,
): readonly TrackedStop[] {
  const [asks, yes, no] =
    way === 'own'
      ? [call.asksQuarter, call.quarterYes, call.quarterNo]
      : [call.asksParent, call.parentYes, call.parentNo]
  const arrived = { at, object: `cell${cell + 1}`, parts: [asks], text: `arrived at cell ${cell + 1} as a request` }
  if (way === 'central' && !admission.reachedParent) return [arrived, { ...arrived, ...lost, parts: [no] }]
  const checked = way === 'central' ? [{ at, object: 'parent', parts: [], text: 'was checked by the parent' }] : []
  const rejected: TrackedStop = { ...arrived, parts: [no], text: 'was rejected as over the limit', outcome: 'refused' }
  return [arrived, ...checked, admission[way] ? { at, ...admitted, parts: [yes] } : rejected]
}
