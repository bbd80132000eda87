import { type KeyboardEvent, useRef, useState } from 'react'
import { formatQuantity } from '../../../../base/units.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { fractionalIndex, goalBoundaryPath, type HeatMapData, theoryPaths } from './grid.ts'
import './map.css'

interface GridProps {
  readonly grid: HeatMapData
  /** Called with the index of the selected cell. */
  readonly onOpen: (index: number) => void
}

/** A two-parameter heat map with its axes and legend. */
export function HeatMapGrid(props: GridProps) {
  const { grid } = props
  return (
    <div className="map-frame">
      <p className="map-side-y">{grid.y.label}</p>
      <div className="map-values-y">
        {grid.y.values.toReversed().map((value) => (
          <span key={value}>{formatQuantity(value, grid.y.unit)}</span>
        ))}
      </div>
      <MapCells {...props} />
      <div className="map-values-x">
        {grid.x.values.map((value) => (
          <span key={value}>{formatQuantity(value, grid.x.unit)}</span>
        ))}
      </div>
      <p className="map-side-x">{grid.x.label}</p>
      <ul className="map-legend">
        {grid.classes.map(({ label, tone }) => (
          <li key={label}>
            <ToneShape tone={tone} />
            {label}
          </li>
        ))}
        {theoryPaths(grid).map(({ label }, index) => (
          <li key={label}>
            <i data-dashed={index % 2 === 1} />
            {label}
          </li>
        ))}
        <li>
          <span className="map-current" />
          current settings
        </li>
        {goalBoundaryPath(grid.cells, grid.x.values.length) !== '' && (
          <li>
            <i className="map-border" />
            pass/fail boundary
          </li>
        )}
      </ul>
    </div>
  )
}

/** Draws the cells, the theoretical boundaries and a marker at the current settings. Arrow keys move the focus. */
function MapCells({ grid, onOpen }: GridProps) {
  const box = useRef<HTMLDivElement>(null)
  const columns = grid.x.values.length
  const rows = grid.y.values.length
  const column = fractionalIndex(grid.x.values, grid.x.current)
  const row = fractionalIndex(grid.y.values, grid.y.current)
  const [focused, setFocused] = useState(() => Math.max(0, Math.floor(row)) * columns + Math.max(0, Math.floor(column)))
  const move = (event: KeyboardEvent): void => {
    const step = steps[event.key]
    if (!step) return
    event.preventDefault()
    event.stopPropagation()
    const across = Math.min(columns - 1, Math.max(0, (focused % columns) + step[0]))
    const up = Math.min(rows - 1, Math.max(0, Math.floor(focused / columns) + step[1]))
    box.current?.querySelector<HTMLElement>(`[data-index="${up * columns + across}"]`)?.focus()
  }
  return (
    <div
      ref={box}
      role="toolbar"
      aria-label={`${grid.title}. Use the arrow keys to move between runs.`}
      className="map-cells"
      style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
      onKeyDown={move}
    >
      {cellsOf(grid).map(([x, y, index]) => {
        const cell = grid.cells[index]
        const description = `${formatQuantity(x, grid.x.unit)}, ${formatQuantity(y, grid.y.unit)}: ${cell?.description}`
        return (
          <button
            key={index}
            type="button"
            data-index={index}
            data-tone={cell?.tone}
            data-hint={description}
            aria-label={description}
            tabIndex={index === focused ? 0 : -1}
            onFocus={() => setFocused(index)}
            onClick={() => onOpen(index)}
          >
            {cell?.content}
          </button>
        )
      })}
      <svg
        className="map-laws"
        viewBox={`-0.5 ${0.5 - rows} ${columns} ${rows}`}
        preserveAspectRatio="none"
        aria-hidden
      >
        <path className="map-border" d={goalBoundaryPath(grid.cells, columns)} vectorEffect="non-scaling-stroke" />
        {theoryPaths(grid).map(({ d, label }, index) => (
          <path key={label} d={d} data-dashed={index % 2 === 1} vectorEffect="non-scaling-stroke" />
        ))}
      </svg>
      <span className="map-here" style={markerStyle(column / columns, row / rows, columns, rows)} />
    </div>
  )
}

/** Returns each cell's coordinates and index in display order, with the highest `y` first. */
const cellsOf = ({ x, y }: HeatMapData): readonly (readonly [x: number, y: number, place: number])[] =>
  y.values
    .flatMap((up, row) => [x.values.map((across, column) => [across, up, row * x.values.length + column] as const)])
    .toReversed()
    .flat()

/** Positions a cell-sized marker. The offsets are fractions of the map's width and height. */
const markerStyle = (across: number, up: number, columns: number, rows: number) => ({
  left: `${across * 100}%`,
  bottom: `${up * 100}%`,
  width: `${100 / columns}%`,
  height: `${100 / rows}%`,
})

const steps: Readonly<Record<string, readonly [right: number, up: number]>> = {
  ArrowRight: [1, 0],
  ArrowLeft: [-1, 0],
  ArrowUp: [0, 1],
  ArrowDown: [0, -1],
}

/** The map as an accessible table. */
export function HeatMapTable({ grid: { cells, title, x, y } }: Pick<GridProps, 'grid'>) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling table must be reachable by keyboard
    <section className="table-scroll map-table" aria-label={`${title} as a table`} tabIndex={0}>
      <table className="rows">
        <caption>Columns: {x.label}</caption>
        <thead>
          <tr>
            <th scope="col">{y.label}</th>
            {x.values.map((value) => (
              <th key={value} scope="col">
                {formatQuantity(value, x.unit)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {y.values.map((up, row) => (
            <tr key={up}>
              <th scope="row">{formatQuantity(up, y.unit)}</th>
              {x.values.map((across, column) => (
                <td key={across}>{cells[row * x.values.length + column]?.description}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
