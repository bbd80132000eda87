import { useRef, useState } from 'react'
import { formatCount, formatDuration, formatNumber, pluralize } from '../../../base/units.ts'
import { runsCode } from '../../../contract/design/code-slot.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { StatusGridPicker } from '../../../view/StatusGrid.tsx'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { useWidth } from '../../../view/use-width.ts'
import type { TraceViewData } from './data.ts'
import { buildWaterfallLanes, describeFirstDeadline, describeSegments } from './lanes.ts'
import { Waterfall } from './Waterfall.tsx'
import './view.css'

/**
 * Caps the initial axis length, in service times, so that a long timeout does not make fast requests unreadably narrow.
 */
const SERVICE_TIMES = 5
/** Below this width in pixels, the time axis is vertical. */
const NARROW = 480

type Props = LabViewProps & { readonly traced: TraceViewData }

/** Shows the traced request as a waterfall, with C's workers and each service's worst case. */
function RequestTrace(props: Props) {
  const { compact, onWhy, params, traced } = props
  const container = useRef<HTMLElement>(null)
  const upright = useWidth(container) < NARROW
  const [cursor, onMove] = useState(-1)
  const { lanes, more } = buildWaterfallLanes(traced)
  const bars = lanes.flatMap(describeSegments)
  const text = bars[cursor]?.text
  const timeout = Number(params['callTimeout'])
  const onOpen = (item: number): void => {
    const why = bars[item]?.why
    if (why) onWhy?.(`request.${why[0]}`, why[1])
  }
  const busy = traced.workers.filter(({ request }) => request > 0).length
  const wasted = traced.workers.filter(({ sign }) => sign === 'x').length
  return (
    <SystemLayout
      ref={container}
      className={compact ? 'chain-view chain-compact' : 'chain-view'}
      summary={`C is processing ${formatCount(busy, 'calls')}, ${wasted} of them abandoned.`}
    >
      <Waterfall
        lanes={lanes}
        now={traced.now - (traced.spans[0]?.sentAt ?? traced.now)}
        minDuration={Math.min(timeout, SERVICE_TIMES * Number(params['serviceTime']))}
        upright={upright}
        picking={{ label: 'Request spans', hint: 'Select a span to explain it', cursor, text, onMove, onOpen }}
      />
      <p className="chain-reading">
        {traced.user > 0 && <b>Request {formatNumber(traced.user)}.</b>}{' '}
        {text ?? describeFirstDeadline(traced) ?? <span data-picture="out">Select a span to explain it.</span>}
        {more > 0 && ` ${formatNumber(more)} more ${pluralize(more, 'attempt is', 'attempts are')} not shown.`}
      </p>

      <div className="chain-beside">
        {!compact && <Workers {...props} />}
        <p>
          {busy} busy, {wasted} wasted
        </p>
        {!runsCode(params) && <WorstCases worst={traced.worst} />}
      </div>
    </SystemLayout>
  )
}

/** Shows a marker for each worker at C. Selecting one traces its request. */
function Workers({ onSet, params, traced: { workers } }: Props) {
  const [cursor, onMove] = useState(-1)
  const { request, sign } = workers[cursor] ?? {}
  const text = `Worker ${cursor + 1}: ${request ? `request ${request}` : 'free'}${sign === 'x' ? ', abandoned' : ''}`
  const onOpen = (worker: number) => workers[worker]?.request && onSet('followed', workers[worker].request)
  const picking = { label: 'Workers at C', hint: 'Select a worker to trace its request', cursor, text, onMove, onOpen }
  return (
    <section>
      <h2>{workers.length < Number(params['workers']) ? `Workers 1–${workers.length}` : 'Workers at C'}</h2>
      <StatusGridPicker cells={workers.map((worker) => worker.sign).join('')} row={10} {...picking} />
    </section>
  )
}

/** Compares each service's worst-case duration with its caller's timeout. */
function WorstCases({ worst }: { readonly worst: TraceViewData['worst'] }) {
  return (
    <section className="chain-worst">
      <h2>Worst case</h2>
      <ul>
        {worst.map(({ allowed, attempts, fits, name, worst: max }) => (
          <li key={name} data-fits={fits}>
            <ToneShape tone={fits ? 'fine' : 'failed'} />
            {attempts > 1 ? `${name}’s ${attempts} attempts` : name} can take {formatDuration(max)},{' '}
            {fits ? 'and its caller waits' : 'but its caller waits only'} {formatDuration(allowed)}.
          </li>
        ))}
      </ul>
    </section>
  )
}

export default function TraceTab(props: LabViewProps) {
  return <RequestTrace {...props} traced={props.data as TraceViewData} />
}
