import { formatCount, formatDuration, formatTimestamp } from '../../../../base/units.ts'
import type { RecentRequests } from '../../../../contract/system/tracing.ts'
import { openTrace } from '../../../state/page/traces.ts'
import { useSession } from '../../../state/session/session.ts'
import { useReplay } from './use-replay.ts'
import { OutcomeLabel } from './Waterfall.tsx'

export type Filter = keyof RecentRequests['lists']

const filters: Readonly<Record<Filter, string>> = { all: 'All', failed: 'Failed', slowest: 'Slowest' }
const selections: Readonly<Record<Filter, string>> = { all: 'newest', failed: 'newest that failed', slowest: 'slowest' }
const command = { kind: 'requests' } as const

export function FilterButtons({ filter, onChange }: { readonly filter: Filter; onChange(filter: Filter): void }) {
  return (
    <fieldset className="chips">
      <legend className="unseen">Requests to list</legend>
      {(Object.keys(filters) as Filter[]).map((key) => (
        <button
          key={key}
          type="button"
          className="button small"
          aria-pressed={key === filter}
          onClick={() => onChange(key)}
        >
          {filters[key]}
        </button>
      ))}
    </fieldset>
  )
}

/** The client requests that completed shortly before the current position. Each opens its trace. */
export function RequestList({ filter }: { readonly filter: Filter }) {
  const playing = useSession((state) => state.playing)
  const [recent, refresh] = useReplay(command, 'requests', ({ lists }) => lists[filter].length > 0)
  if (!recent) return <p className="note">Replaying recent requests…</p>
  const { completed, from, lists, to } = recent
  const requests = lists[filter]
  const longest = Math.max(...requests.map(({ latency }) => latency))
  const selection =
    requests.length > 0
      ? `Showing the ${requests.length} ${selections[filter]}. Select one to open its trace.`
      : completed > 0 && 'None of them failed.'
  return (
    <>
      <p className="note">
        {formatCount(completed, 'requests')} completed from {formatTimestamp(from)} to {formatTimestamp(to)}.{' '}
        {selection}{' '}
        {playing && (
          <button type="button" className="text-button" onClick={refresh}>
            Update the list
          </button>
        )}
      </p>
      <ul className="request-list" aria-label="Requests">
        {requests.map(({ hasFailed, latency, request, start }) => (
          <li key={request}>
            <button type="button" onClick={() => openTrace({ request })}>
              <b>Request {request}</b>
              <span className="request-time">{formatTimestamp(start)}</span>
              <OutcomeLabel
                span={hasFailed ? { outcome: 'Failed', tone: 'failed' } : { outcome: 'Succeeded', tone: 'fine' }}
              />
              <span className="request-latency">{formatDuration(latency)}</span>
              <span className="request-bar" style={{ width: `${(100 * latency) / (longest || 1)}%` }} />
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
