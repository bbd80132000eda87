import { formatCount } from '../../../../base/units.ts'
import { formatTemplateValue } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { listTheoryBoundaries, type SweepSpec, sweepableParams } from '../../../../scenario/sweep/question.ts'
import type { Sweep, SweepAxis } from '../../../../scenario/sweep/sweep.ts'
import {
  formatPercentile,
  type SweepAnalysis,
  type SweepCellSummary,
} from '../../../../scenario/sweep/sweep-analysis.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { useLabTools } from '../../../state/session/lab-tools.ts'
import type { HeatMapCell, HeatMapData, TheoryLine } from './grid.ts'
import { HeatMapGrid } from './MapGrid.tsx'

/** Props shared by the chart, map and table of a sweep's results. */
export interface SweepViewProps {
  readonly lab: AnyLab
  readonly question: SweepSpec
  readonly sweep: Sweep
  readonly analysis: SweepAnalysis
  readonly onOpen: (cell: SweepCellSummary) => void
}

/** Colour categories. A cell belongs to the first one that matches. */
type Classes = readonly (HeatMapData['classes'][number] & { readonly has: (cell: SweepCellSummary) => boolean })[]

const byGoals: Classes = [
  { label: 'all seeds meet the goals', tone: 'fine', has: ({ passed, played }) => passed === played },
  { label: 'some seeds meet the goals', tone: 'caution', has: ({ passed }) => passed > 0 },
  { label: 'no seed meets the goals', tone: 'failed', has: () => true },
]

const unfinishedClass: Classes[number] = {
  label: 'has unfinished runs',
  tone: 'failed',
  has: ({ unfinished }) => unfinished > 0,
}

/** Splits the range from the best median to the worst into three equal categories. */
function byThirds({ analysis, question }: SweepViewProps, text: (value: number) => string): Classes {
  const sign = question.best === 'lowest' ? 1 : -1
  const costs = analysis.cells.filter(({ median }) => Number.isFinite(median)).map(({ median }) => sign * median)
  const min = Math.min(...costs)
  const max = Math.max(...costs)
  const tones = (['fine', 'caution', 'failed'] as const).slice(0, min < max ? 3 : Math.sign(costs.length))
  return tones.map((tone, third) => {
    const limit = max - ((max - min) * (2 - third)) / 3
    return {
      tone,
      label: `${sign > 0 ? 'up to' : 'down to'} ${text(sign * limit)}`,
      has: ({ median }) => sign * median <= limit,
    }
  })
}

/**
 * Shows the medians of a two-parameter sweep. Cells are coloured by goal results, or by median if there are no goals.
 */
export function ResultMap(props: SweepViewProps) {
  const { lab, question, sweep, analysis, onOpen } = props
  const [x, y] = question.axes as readonly [SweepAxis, SweepAxis]
  const scenario = sweep.scenarios[0]!
  const numbers = sweepableParams(lab, scenario)
  const probe = lab.probes[question.probe]!
  const text = (value: number): string => formatTemplateValue(value, probe.unit)
  const tools = useLabTools(lab)
  const hasGoals = sweep.goals.length > 0
  const classes = hasGoals
    ? byGoals
    : [...(analysis.cells.some(unfinishedClass.has) ? [unfinishedClass] : []), ...byThirds(props, text)]
  const toGridAxis = ({ param, values }: SweepAxis) => {
    const { label, unit, default: current } = numbers.get(param)!
    return { label, unit, current, values }
  }
  const theoryLinesAlong = (along: SweepAxis, other: SweepAxis): readonly TheoryLine[] =>
    listTheoryBoundaries(lab, tools, along.param, scenario.params).map(({ label, at }) => ({
      label,
      points: other.values.map((value) =>
        along === x ? [at({ [other.param]: value }), value] : [value, at({ [other.param]: value })],
      ),
    }))
  const grid = {
    title: probe.label,
    x: toGridAxis(x),
    y: toGridAxis(y),
    classes,
    cells: analysis.cells.map((cell) => toGridCell(cell, classes, props)),
    theoryLines: [...theoryLinesAlong(x, y), ...theoryLinesAlong(y, x)],
  }
  return (
    <div className="table-scroll answer-map" style={{ '--columns': x.values.length } as React.CSSProperties}>
      <HeatMapGrid grid={grid} onOpen={(index) => onOpen(analysis.cells[index]!)} />
    </div>
  )
}

function toGridCell(
  cell: SweepCellSummary,
  classes: Classes,
  { lab, question, sweep, analysis }: SweepViewProps,
): HeatMapCell {
  const { unit } = lab.probes[question.probe]!
  const hasGoals = sweep.goals.length > 0
  const { passed, played } = cell
  const [median, p5, p95] = (['median', 'p5', 'p95'] as const).map((name) => formatPercentile(cell, name, unit))
  if (played === 0) return { tone: undefined, description: 'not run yet', content: null }
  const tone = classes.find(({ has }) => has(cell))?.tone
  const best = cell === analysis.best
  const verdict = hasGoals ? `, goals met on ${passed} of ${formatCount(played, 'seeds')}` : ''
  return {
    tone,
    description: `${median}, 90% from ${p5} to ${p95}${verdict}${best ? `, the ${question.best}` : ''}`,
    content: (
      <>
        {tone && <ToneShape tone={tone} />}
        <span>{best ? <b>★ {median}</b> : median}</span>
      </>
    ),
    ...(hasGoals && { met: passed === played }),
  }
}
