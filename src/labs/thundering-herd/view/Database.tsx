import { useRef, useState } from 'react'
import { formatCount, formatNumber, formatRoundedDuration } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { StatusGrid, StatusGridPicker } from '../../../view/StatusGrid.tsx'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { useSize } from '../../../view/use-width.ts'
import { formatQueries } from '../lesson/captions.ts'
import type { CacheViewProps } from './data.ts'

/** An idle database shows an empty cell per core, up to this many. */
const MAX_IDLE_CELLS = 50
/** The grid takes the shape of its box, and widens in steps so that cells rarely move. */
const COLUMN_STEP = 5

/** Shows a cell per query. Selecting one shows its reader and age, and opens the Why panel. */
export function Database({ compact, onWhy, params, system: { cells, now } }: LabViewProps & CacheViewProps) {
  const { each, event, read, running, signs, since, stores, wasted } = cells
  const [cursor, onMove] = useState(-1)
  const box = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(box)
  const aspect = width > 0 && height > 0 ? width / height : 1
  const cores = Number(params['cores'])
  const health = running > cores && params['database'] === 'up' ? 'overloaded' : String(params['database'])
  const tone = health === 'up' ? 'fine' : health === 'slow' ? 'caution' : 'failed'
  const text = read[cursor]
    ? `Read ${formatNumber(read[cursor])} queried ${formatRoundedDuration(now - since[cursor]!)} ago`
    : 'No query is running here'
  const onOpen = (cell: number) => event[cell] && onWhy?.(stores[cell] ? 'read.queries' : 'read.bypasses', event[cell])
  const picking = { label: 'Queries', hint: 'Select a running query to explain it', cursor, text, onMove, onOpen }
  const grid = (running > 0 ? signs : '').padEnd(Math.min(cores, MAX_IDLE_CELLS), '.')
  const row = COLUMN_STEP * Math.max(1, Math.round(Math.sqrt(aspect * grid.length) / COLUMN_STEP))
  const load =
    running === 0
      ? `${formatCount(cores, 'cores')}, all idle`
      : `${formatQueries(running)}${wasted > 0 ? `, ${formatNumber(wasted)} wasted` : ' running'}`
  const note = read[cursor] ? text : `${load}${each > 1 && running > 0 ? ` (${each} per cell)` : ''}`
  return (
    <ServiceBox title="Database" state={[tone, health]} note={note} object="database">
      <div ref={box} className="herd-queries">
        {compact ? (
          <div className="picker">
            <StatusGrid cells={grid} row={row} rows={row / aspect} />
          </div>
        ) : (
          <StatusGridPicker cells={grid} row={row} rows={row / aspect} {...picking} />
        )}
      </div>
    </ServiceBox>
  )
}
