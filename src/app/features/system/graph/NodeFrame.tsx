import type { Size } from '../../../diagram/fit.ts'
import type { NodeData } from './status.ts'

const rounded = ({ width, height }: Size, radius: number): string => {
  const arc = `A${radius} ${radius} 0 0 1`
  const top = `M0 ${radius}${arc} ${radius} 0H${width - radius}${arc} ${width} ${radius}`
  return `${top}V${height - radius}${arc} ${width - radius} ${height}H${radius}${arc} 0 ${height - radius}z`
}

const outlines: Readonly<Record<NodeData['kind'], (size: Size) => string>> = {
  service: (size) => rounded(size, 7),
  clients: (size) => rounded(size, Math.min(22, size.height / 2)),
  database: ({ width, height }) => {
    const arc = `A${width / 2} 6 0 0 1`
    return `M0 6${arc} ${width} 6V${height - 6}${arc} 0 ${height - 6}z`
  },
  cache: ({ width, height }) =>
    `M0 9L9 0H${width - 9}L${width} 9V${height - 9}L${width - 9} ${height}H9L0 ${height - 9}z`,
  queue: ({ width, height }) => `M0 0H${width}V${height}H0zM3 0V${height}M${width - 3} 0V${height}`,
}

/** The outline of a node. Its shape shows the kind, and it is dashed while the node has guessed values. */
export function NodeFrame({ node, size }: { readonly node: NodeData; readonly size: Size }) {
  return <path className="graph-frame" d={outlines[node.kind](size)} data-guessed={node.isGuessed || undefined} />
}
