import type { Size } from '../../../../diagram/fit.ts'
import type { NodeData } from './status.ts'

const rounded = ({ width, height }: Size, radius: number): string => {
  const arc = `A${radius} ${radius} 0 0 1`
  const top = `M0 ${radius}${arc} ${radius} 0H${width - radius}${arc} ${width} ${radius}`
  return `${top}V${height - radius}${arc} ${width - radius} ${height}H${radius}${arc} 0 ${height - radius}z`
}

const outlines: Readonly<Record<NodeData['kind'], (size: Size) => string>> = {
  service: (size) => rounded(size, Math.min(7, size.height / 5)),
  clients: (size) => rounded(size, Math.min(22, size.height / 3, size.width / 5)),
  database: ({ width, height }) => {
    const cap = Math.min(6, height / 5)
    const arc = `A${width / 2} ${cap} 0 0 1`
    return `M0 ${cap}${arc} ${width} ${cap}V${height - cap}${arc} 0 ${height - cap}z`
  },
  cache: ({ width, height }) => {
    const cut = Math.min(9, height / 4)
    return `M0 ${cut}L${cut} 0H${width - cut}L${width} ${cut}V${height - cut}L${width - cut} ${height}H${cut}L0 ${height - cut}z`
  },
  queue: ({ width, height }) => `M0 0H${width}V${height}H0zM3 0V${height}M${width - 3} 0V${height}`,
}

/** The outline of a node, whose shape shows its kind. A cause has a halo, and guessed values are marked in a corner. */
export function NodeFrame({ node, size }: { readonly node: NodeData; readonly size: Size }) {
  const outline = outlines[node.kind](size)
  return (
    <>
      {node.role.kind === 'cause' && <path className="graph-halo" d={outline} />}
      <path className="graph-frame" d={outline} />
      {node.isGuessed && (
        <g className="graph-guess" transform={`translate(${size.width - 4} 1)`}>
          <circle r={size.height < 40 ? 3 : 6.5} />
          {size.height >= 40 && <text>?</text>}
        </g>
      )}
    </>
  )
}
