import './chart-tools.css'
import { Ellipsis, Maximize, ZoomIn, ZoomOut } from 'lucide-react'
import { memo, type ReactNode, type RefObject } from 'react'
import type { Chart } from '../../contract/chart.ts'
import { zoomRange } from '../state/session/time-range.ts'
import { ChartMenu } from './ChartMenu.tsx'
import type { ChartsProps } from './chart-props.ts'
import type { RedrawScheduler } from './redraw-scheduler.ts'
import { useChartExports } from './use-exports.ts'

interface ToolsProps extends Pick<ChartsProps, 'lab' | 'zoomed' | 'onView'> {
  /** Read when a tool is used, so that playback does not render the tools again. */
  readonly latest: RefObject<ChartsProps>
  readonly charts: readonly Chart[]
  readonly figure: RefObject<HTMLElement | null>
  readonly scheduler: RedrawScheduler
  /** Hidden probes by chart key. */
  readonly hidden: Readonly<Record<string, ReadonlySet<string>>>
  readonly onToggle: (chart: string, probe: string) => void
}

const ICON = { size: 15, strokeWidth: 1.75 }

/** Zoom buttons and a menu. The menu repeats them at a size suitable for touch, and hides or shows each series. */
export const ChartTools = memo(function ChartTools(props: ToolsProps) {
  const { lab, latest, onView } = props
  const { status, copyCsv, saveSvg, savePng } = useChartExports(props)
  const zoom = (factor: number): void => {
    const { view, cursor, position } = latest.current
    const at = cursor ?? position
    const center = at >= view.from && at <= view.to ? at : (view.from + view.to) / 2
    onView(zoomRange(view, factor, center, lab.sampleInterval))
  }
  const zooms: readonly Action[] = [
    { label: 'Zoom in', icon: <ZoomIn {...ICON} />, act: () => zoom(1 / 2) },
    { label: 'Zoom out', icon: <ZoomOut {...ICON} />, act: () => zoom(2) },
    { label: 'Reset zoom', icon: <Maximize {...ICON} />, act: () => onView(undefined), disabled: !props.zoomed },
  ]
  const exports: readonly Action[] = [
    { label: 'Copy as CSV', act: copyCsv },
    { label: 'Save as SVG', act: saveSvg },
    { label: 'Save as PNG', act: savePng },
  ]
  return (
    <div className="chart-tools" data-picture="out">
      <ChartMenu label="Chart options" icon={<Ellipsis {...ICON} />}>
        <Items actions={exports} />
        <Items actions={zooms} />
        <Switches {...props} />
      </ChartMenu>
      <Buttons actions={zooms} />
      <span className="chart-status" role="status">
        {status}
      </span>
    </div>
  )
})

interface Action {
  readonly label: string
  readonly icon?: ReactNode
  readonly disabled?: boolean
  readonly act: () => void
}

function Buttons({ actions }: { readonly actions: readonly Action[] }) {
  return actions.map(({ label, icon, disabled = false, act }) => (
    <button
      key={label}
      type="button"
      className="chart-tool"
      aria-label={label}
      data-hint={label}
      disabled={disabled}
      onClick={act}
    >
      {icon}
    </button>
  ))
}

function Items({ actions }: { readonly actions: readonly Action[] }) {
  return actions.map(({ label, disabled = false, act }) => (
    <button key={label} type="button" disabled={disabled} onClick={act}>
      {label}
    </button>
  ))
}

/** A visibility toggle for each series. */
function Switches({ charts, hidden, onToggle }: ToolsProps) {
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
