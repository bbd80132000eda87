import type { Millis } from '../../../base/units.ts'
import type { TimeScale } from '../../../view/time-scale.ts'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Grip } from '../../../view/touch/Grip.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { GRANTED, PAUSED } from '../model/spans.ts'
import type { LockTimeline } from './data/timeline.ts'

/** The least height of a button, and of one that has room for its label below the client's name, in pixels. */
const MIN_TARGET = 24
const MIN_LABELLED = 38

interface ClientButtonsProps {
  readonly clients: readonly number[]
  readonly top: number
  readonly row: number
  readonly bar: number
}

/** Makes each client's name a button. Rows that are too low for that share one, which pauses the holder. */
export function ClientButtons({ bar, clients, row, top }: ClientButtonsProps) {
  const column = { left: 2, width: 56 }
  if (row < MIN_TARGET)
    return (
      <Press
        name="lock holder"
        act="pause"
        label="Pause"
        quiet
        style={{ ...column, top, height: row * clients.length }}
      />
    )
  const height = Math.max(MIN_TARGET, bar)
  return clients.map((client, index) => (
    <Press
      key={client}
      object={`client-${client}`}
      name={`client ${client}`}
      act="pause"
      args={{ client }}
      label="Pause"
      quiet={bar < MIN_LABELLED}
      style={{ ...column, top: top + index * row + (bar - height) / 2, height }}
    />
  ))
}

/** Returns when the latest paused holder last renewed its lease, ignoring network latency. */
function findLastRenewal({ spans }: LockTimeline, heartbeat: Millis): Millis | undefined {
  const pause = spans.findLast(({ kind }) => kind === PAUSED)
  if (!pause) return undefined
  const grant = spans.find(
    ({ client, from, kind, to }) =>
      kind === GRANTED && client === pause.client && from <= pause.from && to >= pause.from,
  )
  return grant && (heartbeat > 0 ? pause.from - ((pause.from - grant.from) % heartbeat) : grant.from)
}

interface TtlRulerProps {
  readonly timeline: LockTimeline
  readonly heartbeat: Millis
  readonly x: TimeScale
  readonly top: number
}

/** Draws the TTL on the time axis, so that it can be compared with a pause. Its end is a handle. */
export function TtlRuler({ heartbeat, timeline, top, x }: TtlRulerProps) {
  const ttl = usePictureControls().number('ttl')
  if (!ttl) return null
  const { from, to } = timeline
  const renewal = findLastRenewal(timeline, heartbeat) ?? -1
  // A later start would leave no room to drag.
  const start = renewal >= from && renewal < (from + to) / 2 ? renewal : from
  const place = (length: Millis): number => length / (to - start)
  return (
    <div className="lock-ttl" data-object="ttl" style={{ top, left: x(start), width: x(to) - x(start) }}>
      <span>
        <b>TTL {ttl.text}</b>
        {start === renewal && ' from the last renewal'}
      </span>
      <i style={{ width: `${100 * Math.min(1, place(ttl.value))}%` }} />
      <Grip param="ttl" label="End of the TTL" place={place} />
    </div>
  )
}
