import './chart-tools.css'
import { Ellipsis } from 'lucide-react'
import { memo, type RefObject } from 'react'
import type { Chart } from '../../contract/chart.ts'
import { zoomRange } from '../state/session/time-range.ts'
import { ChartMenu } from './ChartMenu.tsx'
import type { ChartsProps } from './chart-props.ts'
import type { ChartColumnLayout } from './column-layout.ts'
import type { RedrawScheduler } from './redraw-scheduler.ts'
import { useChartExports } from './use-exports.ts'

interface ToolsProps extends Pick<ChartsProps, 'lab' | 'zoomed' | 'onView'> {
  /** Read when a tool is used, so that playback does not render the tools again. */
  readonly latest: RefObject<ChartsProps>
  readonly layout: ChartColumnLayout
  readonly figure: RefObject<HTMLElement | null>
  readonly scheduler: RedrawScheduler
  /** Hidden probes by chart key. */
  readonly hidden: Readonly<Record<string, ReadonlySet<string>>>
  readonly onToggle: (chart: string, probe: string) => void
}

/** The menu's right edge, plus the gap between a plot and its values. Reset zoom starts to the right of those. */
const MENU_REACH = 31
const ICON = { size: 15, strokeWidth: 1.75 }

/** A menu that exports, zooms and hides series, and the way back from a zoom. They sit beside the first time axis. */
export const ChartTools = memo(function ChartTools(props: ToolsProps) {
  const { lab, latest, layout, onView } = props
  const drawn = [
    ...new Map(layout.rows.flatMap(({ row }) => (row.kind === 'chart' ? [[row.key, row.chart]] : []))).values(),
  ]
  const charts = drawn.flatMap((chart) => (lab.charts as readonly Chart[]).filter(({ key }) => key === chart.key))
  const { status, copyCsv, saveSvg, savePng } = useChartExports({ ...props, charts })
  const above = layout.rows.find(({ hasAxis }) => hasAxis)
  const top = above ? above.top + above.height : layout.axis
  const zoom = (factor: number): void => {
    const { view, cursor, position } = latest.current
    const at = cursor ?? position
    const center = at >= view.from && at <= view.to ? at : (view.from + view.to) / 2
    onView(zoomRange(view, factor, center, lab.sampleInterval))
  }
  const zooms: readonly Action[] = [
    { label: 'Zoom in', act: () => zoom(1 / 2) },
    { label: 'Zoom out', act: () => zoom(2) },
  ]
  const exports: readonly Action[] = [
    { label: 'Copy as CSV', act: copyCsv },
    { label: 'Save as SVG', act: saveSvg },
    { label: 'Save as PNG', act: savePng },
  ]
  return (
    <div className="chart-tools" data-picture="out" style={{ top, '--room': `${top}px` } as React.CSSProperties}>
      <ChartMenu label="Chart options" icon={<Ellipsis {...ICON} />}>
        <Items actions={exports} />
        <Items actions={zooms} />
        <Switches {...props} charts={drawn} />
      </ChartMenu>
      {props.zoomed && (
        <button
          type="button"
          className="chart-reset"
          style={{ marginLeft: layout.left - MENU_REACH }}
          onClick={() => onView(undefined)}
        >
          Reset zoom
        </button>
      )}
      <span className="chart-status" role="status">
        {status}
      </span>
    </div>
  )
})

interface Action {
  readonly label: string
  readonly act: () => void
}

function Items({ actions }: { readonly actions: readonly Action[] }) {
  return actions.map(({ label, act }) => (
    <button key={label} type="button" onClick={act}>
      {label}
    </button>
  ))
}

/** A visibility toggle for each series. */
function Switches({ charts, hidden, onToggle }: ToolsProps & { readonly charts: readonly Chart[] }) {
  return charts.map(({ key, title, series }) => (
    <fieldset key={key}>
      <legend>{title}</legend>
      {series.map(({ probe, label }) => (
        <button key={probe} type="button" aria-pressed={!hidden[key]?.has(probe)} onClick={() => onToggle(key, probe)}>
          {label}
        </button>
      ))}
    </fieldset>
  ))
}
