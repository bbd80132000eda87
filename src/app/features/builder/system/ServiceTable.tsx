import './service-table.css'
import { useState } from 'react'
import { formatDuration, formatNumber, formatPercent } from '../../../../base/units.ts'
import type { ServiceData } from '../../../../system/view-data.ts'
import { toggleScope, useSelectedScope } from '../../../state/page/scope.ts'
import { useSession } from '../../../state/session/session.ts'
import { useGraphData } from './graph/use-graph-data.ts'
import { sortByBottleneck, sortByName } from './service-order.ts'

/** More rows than this would push the charts out of view, so they are shown on request. */
const FIRST_ROWS = 5

const orDash = (value: number, format: (value: number) => string): string => (Number.isNaN(value) ? '–' : format(value))

/** Rounds to the digits that fit a column and can be read during playback. */
const formatLatency = (latency: number): string => formatDuration(Number(latency.toPrecision(2)))
const formatRatio = (ratio: number): string =>
  ratio > 0 && ratio < 0.01 ? '<1%' : formatPercent(Math.round(100 * ratio) / 100)

function ServiceRow({ isSelected, service }: { readonly isSelected: boolean; readonly service: ServiceData }) {
  const { errorRatio, latency, messages, queue, rate, role, scope, title, utilisation } = service
  return (
    <tr data-role={role.kind} data-selected={isSelected}>
      <th scope="row">
        <button type="button" aria-pressed={isSelected} title={title} onClick={() => toggleScope(scope)}>
          {title}
          {role.kind === 'cause' && <small> (cause)</small>}
        </button>
      </th>
      <td>{formatNumber(Math.round(rate))}/s</td>
      <td>{messages ? '–' : formatRatio(errorRatio)}</td>
      <td>{orDash(utilisation, formatRatio)}</td>
      <td>{formatNumber(queue)}</td>
      <td>{orDash(latency, formatLatency)}</td>
    </tr>
  )
}

/** The last second's figures for every service and queue. The bottleneck comes first, unless `byName` sorts by name. */
export default function ServiceTable({ byName = false }: { readonly byName?: boolean }) {
  const data = useGraphData(useSession((state) => state.labView) ?? '')
  const selected = useSelectedScope()
  const [showsAll, setShowsAll] = useState(false)
  // The rows keep their order under the pointer, so that a click selects the service that it was aimed at.
  const [heldOrder, holdOrder] = useState<readonly string[]>()
  if (!data) return null
  const sorted = (byName ? sortByName : sortByBottleneck)(data.services)
  const rows = heldOrder ? sorted.toSorted((a, b) => heldOrder.indexOf(a.scope) - heldOrder.indexOf(b.scope)) : sorted
  return (
    <div className="service-table">
      <div className="service-table-rows">
        <table
          className="rows"
          aria-label={byName ? 'Services' : 'Services, bottleneck first'}
          onPointerEnter={() => holdOrder(sorted.map(({ scope }) => scope))}
          onPointerLeave={() => holdOrder(undefined)}
        >
          <thead>
            <tr>
              <th scope="col">Service</th>
              <th scope="col">Rate</th>
              <th scope="col">Errors</th>
              <th scope="col">
                <abbr title="Utilisation of the workers or the CPU, whichever is higher">Util.</abbr>
              </th>
              <th scope="col">Queue</th>
              <th scope="col">Latency</th>
            </tr>
          </thead>
          <tbody>
            {rows
              .filter(({ scope }, index) => byName || showsAll || index < FIRST_ROWS || scope === selected)
              .map((service) => (
                <ServiceRow key={service.scope} service={service} isSelected={service.scope === selected} />
              ))}
          </tbody>
        </table>
      </div>
      {!byName && rows.length > FIRST_ROWS && (
        <button type="button" className="button small" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? `Show the first ${FIRST_ROWS}` : `Show all ${rows.length}`}
        </button>
      )}
    </div>
  )
}
