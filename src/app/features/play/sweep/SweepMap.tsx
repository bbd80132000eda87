import { useMemo, useState } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { getParam, type Params, type ParamValues } from '../../../../contract/param.ts'
import { formatCsv } from '../../../../scenario/csv.ts'
import {
  type AnySweepMap,
  createMapSweep,
  mapCellsToTable,
  type SweepMapCell,
  summarizeMapCells,
} from '../../../../scenario/sweep/cell.ts'
import { getSweepRunScenario } from '../../../../scenario/sweep/sweep.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { useAutoSweep } from '../../../state/jobs/sweep.ts'
import { openScenario } from '../../../state/run/run.ts'
import { useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { useLabTools } from '../../../state/session/lab-tools.ts'
import type { HeatMapCell, HeatMapData } from './grid.ts'
import { HeatMapGrid, HeatMapTable } from './MapGrid.tsx'
import { CopyButton, SweepProgress } from './SweepProgress.tsx'

interface SweepMapProps {
  readonly lab: AnyLab
  readonly name: string
}

/** A lab's predefined two-parameter sweep. It reruns when any other setting changes, and each cell opens its run. */
export default function SweepMap({ lab, name }: SweepMapProps) {
  const map = (useLabTools(lab)?.maps as readonly AnySweepMap[] | undefined)?.find(({ key }) => key === name)
  const params = useDisplayedRun((state) => state.frame?.params)
  if (!map || !params) return null
  const declared = lab.params as Params
  const cellParams = { ...params, ...map.set } as typeof params
  const inactiveAxis = [map.x, map.y].find(({ param }) => declared[param]?.shownWhen?.(cellParams) === false)
  if (inactiveAxis)
    return <p className="map-idle">With these settings “{declared[inactiveAxis.param]?.label}” has no effect.</p>
  return <SweepOutput lab={lab} map={map} params={params} />
}

interface SweepOutputProps {
  readonly lab: AnyLab
  readonly map: AnySweepMap
  readonly params: ParamValues
}

function SweepOutput({ lab, map, params }: SweepOutputProps) {
  const sweep = useMemo(() => createMapSweep(lab, map, params), [lab, map, params])
  const sweeping = useAutoSweep(sweep)
  const { results, running } = sweeping
  const [asTable, setAsTable] = useState(false)
  // During a rerun, cells show their previous result until the new one arrives.
  const [before, setBefore] = useState(results)
  if (!running && before !== results) setBefore(results)
  const cells = useMemo(() => summarizeMapCells(map, sweep, results), [map, sweep, results])
  const grid = useMemo(() => {
    const old = summarizeMapCells(map, sweep, before)
    return gridOf(
      { lab, map, params },
      cells.map((cell, index) => (cell.seeds[1] > 0 ? cell : (old[index] ?? cell))),
    )
  }, [lab, map, params, sweep, cells, before])
  const note = map.note?.(params)
  const open = (index: number): void => openScenario(getSweepRunScenario(sweep, cells[index]?.run ?? index), true)
  return (
    <section className="sweep-map" aria-label={map.title}>
      {asTable ? <HeatMapTable grid={grid} /> : <HeatMapGrid grid={grid} onOpen={open} />}
      <div className="map-foot">
        {note !== undefined && <p className="map-note">{note}</p>}
        <button type="button" className="button small" aria-pressed={asTable} onClick={() => setAsTable(!asTable)}>
          Table
        </button>
        {asTable && <CopyButton label="Copy as CSV" text={() => formatCsv(mapCellsToTable(map, cells))} />}
        <SweepProgress sweeping={sweeping} done="Select a cell to open its run." />
      </div>
    </section>
  )
}

function gridOf({ lab, map, params }: SweepOutputProps, cells: readonly SweepMapCell[]): HeatMapData {
  const toGridAxis = ({ label, param, values }: AnySweepMap['x']) => ({
    label,
    values,
    unit: getParam(lab, param, 'number').unit,
    current: Number(params[param]),
  })
  const cellParams = { ...params, ...(map.set as ParamValues) }
  return {
    title: map.title,
    x: toGridAxis(map.x),
    y: toGridAxis(map.y),
    classes: map.classes,
    cells: cells.map((cell) => toGridCell(map, cell)),
    theoryLines: map.laws.map(({ label, x }) => ({ label, points: map.y.values.map((y) => [x(y, cellParams), y]) })),
  }
}

function toGridCell(map: AnySweepMap, { curve, found, seeds: [matching, played] }: SweepMapCell): HeatMapCell {
  const { label, tone } = map.classes[found] ?? {}
  if (!tone) return { tone, description: played === 0 ? 'not run yet' : 'cannot be run', content: null }
  return {
    tone,
    description: `${label}${map.seeds.length > 1 ? ` in ${matching} of ${played} seeds` : ''}`,
    content: (
      <>
        {curve.length > 0 && <Curve values={curve} range={map.range} />}
        <ToneShape tone={tone} />
      </>
    ),
  }
}

function Curve({
  range: [min, max],
  values,
}: {
  readonly values: Float64Array
  readonly range: readonly [number, number]
}) {
  const points = Array.from(values, (value, n) =>
    Number.isNaN(value) ? '' : `${n},${(max - Math.min(max, Math.max(min, value))).toFixed(2)}`,
  )
  return (
    <svg viewBox={`0 0 ${values.length - 1} ${max - min}`} preserveAspectRatio="none" aria-hidden>
      <polyline points={points.join(' ')} vectorEffect="non-scaling-stroke" />
    </svg>
  )
}
