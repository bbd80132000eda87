import { useContext, useState } from 'react'
import { formatNumber } from '../../../base/units.ts'
import { type HealthStatus, statusLabels } from '../../../engines/health/aggregate.ts'
import type { Endpoint } from '../../../engines/health/endpoint.ts'
import type { Tone } from '../../../machine/part.ts'
import { Legend } from '../../../view/Legend.tsx'
import { InitialSelection } from '../../../view/selection.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { checkLabels } from '../model/topology.ts'
import type {
  CellStatus,
  DashboardCell,
  Dashboard as Data,
  ReplicaRow,
  RotationStatus,
  ServiceRows,
} from './data/dashboard.ts'
import { ResponsePanel } from './ResponsePanel.tsx'

/** Shows a health matrix of all services, and the endpoint responses of the selected replica. */
export function Dashboard({ data }: { readonly data: unknown }) {
  const board = data as Data
  const initial = useContext(InitialSelection)
  const [host, choose] = useState(Number(initial?.['host'] ?? 1))
  const [endpoint, call] = useState((initial?.['endpoint'] ?? 'ready') as Endpoint)
  const rows = board.services.flatMap(({ replicas }) => replicas)
  const chosen = rows.find((row) => row.host === host) ?? rows[0]
  const hidden = board.services.reduce((sum, { total }) => sum + total, -rows.length)
  const omission = hidden > 0 ? ` Rows not shown: ${formatNumber(hidden)}. Pods out of rotation take priority.` : ''
  return (
    <div className="health-board">
      <div className="health-matrix">
        <table>
          <caption className="unseen">Service health matrix</caption>
          <thead>
            <tr>
              <th scope="col">Service</th>
              {checkLabels.map((label, source) => (
                <th key={label} scope="col" data-critical={board.critical[source]}>
                  {label}
                </th>
              ))}
              <th scope="col">Status</th>
              <th scope="col">Rotation</th>
            </tr>
          </thead>
          {board.services.map((service) => (
            <tbody key={service.name}>
              <ServiceLine service={service} />
              {service.replicas.map((row) => (
                <ReplicaLine key={row.host} row={row} chosen={row === chosen} onChoose={() => choose(row.host)} />
              ))}
            </tbody>
          ))}
        </table>
        <Legend
          items={signs}
          note={`Bold columns are critical checks. Each cell shows the age of its cached result.${omission}`}
        />
      </div>
      {chosen && <ResponsePanel board={board} row={chosen} endpoint={endpoint} onCall={call} />}
    </div>
  )
}

const statusTone: Readonly<Record<HealthStatus, Tone>> = { healthy: 'fine', degraded: 'caution', unhealthy: 'failed' }

function StatusLabel({ status }: { readonly status: HealthStatus | undefined }) {
  return (
    <span className="health-status" data-tone={status ? statusTone[status] : 'suspect'}>
      <ToneShape tone={status ? statusTone[status] : 'suspect'} />
      {status ? statusLabels[status] : 'NO RESPONSE'}
    </span>
  )
}

function ServiceLine({ service }: { readonly service: ServiceRows }) {
  const { available, name, panic, passing, status, total: all } = service
  return (
    <tr className="health-service">
      <th scope="rowgroup">{name}</th>
      {passing.map((count, source) => (
        <td key={checkLabels[source]} data-whole={count === all}>
          {count}/{all}
        </td>
      ))}
      <td>
        <StatusLabel status={status} />
      </td>
      <td data-whole={available === all}>
        {available}/{all}
        {panic ? ', panic' : ''}
      </td>
    </tr>
  )
}

interface ReplicaLineProps {
  readonly row: ReplicaRow
  readonly chosen: boolean
  readonly onChoose: () => void
}

function ReplicaLine({ row, chosen, onChoose }: ReplicaLineProps) {
  const { cells, host, name, state, status, rotation } = row
  return (
    <tr className="health-replica" data-chosen={chosen}>
      <th scope="row">
        <button type="button" aria-pressed={chosen} onClick={onChoose}>
          {name}
          <small>#{host}</small>
        </button>
      </th>
      {cells.map((cell, source) => (
        <CheckCell key={checkLabels[source]} cell={cell} />
      ))}
      <td>{state === 'waiting' ? <Idle text="down" /> : <StatusLabel status={status} />}</td>
      <td>
        <RotationLabel rotation={rotation} state={state} />
      </td>
    </tr>
  )
}

const cellTones: Readonly<Record<CellStatus, Tone>> = {
  pass: 'fine',
  fail: 'failed',
  timeout: 'suspect',
  doubt: 'caution',
  unknown: 'idle',
}

const cellLabels: Readonly<Record<CellStatus, string>> = {
  pass: 'passes',
  fail: 'fails',
  timeout: 'timed out',
  doubt: 'last run failed',
  unknown: 'unknown',
}

const seconds = (age: number): string => (Number.isNaN(age) ? '–' : `${Math.floor(age / 1000)} s`)

function CheckCell({ cell }: { readonly cell: DashboardCell }) {
  const { age, status, running } = cell
  return (
    <td className="health-cell" data-running={running}>
      <ToneShape tone={cellTones[status]} />
      <span className="unseen">{cellLabels[status]}, result age </span>
      <small>{seconds(age)}</small>
    </td>
  )
}

function Idle({ text }: { readonly text: string }) {
  return (
    <span className="health-status" data-tone="idle">
      <ToneShape tone="idle" />
      {text}
    </span>
  )
}

const rotationTones: Readonly<Record<RotationStatus, Tone>> = {
  in: 'fine',
  out: 'idle',
  ejected: 'caution',
  panic: 'caution',
}
const stateLabels: Readonly<Record<ReplicaRow['state'], string>> = {
  waiting: ', waiting to start',
  starting: ', starting',
  unready: '',
  ready: '',
  stopping: ', stopping',
}

function RotationLabel({ state, rotation }: Pick<ReplicaRow, 'state' | 'rotation'>) {
  return (
    <span className="health-turn">
      <ToneShape tone={rotationTones[rotation]} />
      {rotation}
      {stateLabels[state]}
    </span>
  )
}

const shown: readonly CellStatus[] = ['pass', 'fail', 'timeout', 'doubt', 'unknown']
const signs = shown.map((status) => [<ToneShape key={status} tone={cellTones[status]} />, cellLabels[status]] as const)
