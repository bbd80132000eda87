import { useRef } from 'react'
import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import { computeRowHeights } from '../../../view/time-scale.ts'
import { useWidth } from '../../../view/use-width.ts'
import type { WorkerTimelineData } from './data.ts'
import { TimeLanes } from './TimeLanes.tsx'
import './view.css'

const CHART_HEIGHT = 330
const MAX = 30
const WASTED = { variant: 'failed', labels: ['wasted'] } as const
const USED = { variant: 'fine', labels: ['in time'] } as const

/** Shows each worker's recent calls at C, with abandoned calls in red. */
export default function WorkerTimeline({ data }: { readonly data: unknown }) {
  const work = data as WorkerTimelineData
  const container = useRef<HTMLDivElement>(null)
  const width = useWidth(container)
  const { blocks, now, span, workers } = work
  const from = Math.max(0, now - span)
  const lanes = Array.from({ length: workers }, (_, n) => ({
    key: String(n),
    name: `Worker ${n + 1}`,
    segments: blocks
      .filter(({ worker }) => worker === n)
      .map((block) => ({ ...block, ...(block.orphan ? WASTED : USED) })),
  }))
  const { row } = computeRowHeights(workers, CHART_HEIGHT, MAX)
  const wasted = blocks.filter(({ orphan }) => orphan).length
  return (
    <div className="chain-work" ref={container}>
      <TimeLanes lanes={lanes} from={from} to={from + span} now={now} width={width} row={row} />
      <p>
        {blocks.length === 0
          ? 'C has not started any calls yet.'
          : `${formatCount(blocks.length, 'calls')} in the last ${formatDuration(span)}, ${formatNumber(wasted)} of them wasted.`}
      </p>
    </div>
  )
}
