import { formatNumber } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { isSystem } from '../../../../contract/system/lab.ts'
import { labelLines } from '../../../../machine/mermaid-text.ts'
import type { Frame, FrameDetail } from '../../../../worker/protocol.ts'
import { chartsToCsv } from '../../../charts/csv.ts'
import { diagramToSvg, svgToPng } from '../../../charts/image-export.ts'
import { listVisibleCharts } from '../../../charts/rows.ts'
import { getDiagramDefinition, type LabDiagram } from '../../../diagram/source.ts'
import { nodeInfo } from '../../../diagram/topology.ts'
import { sendCommand } from '../../../state/run/simulation-connection.ts'
import { graphToMermaid } from '../../builder/system/graph/mermaid.ts'
import { readGraphAsSvg } from '../../builder/system/graph/snapshot.ts'
import { viewToPng } from '../capture/view-camera.ts'
import { frameToMarkdown, frameToMermaid, logToCsv } from './text-formats.ts'

/** An export of the current frame that can be copied or downloaded. */
export interface ExportFormat {
  readonly label: string
  readonly hint: string
  readonly file: string
  /** Rejects if the content is unavailable. The message completes "Export failed: ". */
  readonly content: () => Promise<string | Blob>
}

/** A diagram of the lab, or the graph of a system. */
interface ExportedDiagram {
  readonly key: string
  readonly tab: string
  readonly legend: () => readonly string[]
  readonly mermaid: () => string
}

const findVisibleDrawing = (key: string): SVGSVGElement | HTMLElement | undefined =>
  [
    ...document.querySelectorAll<SVGSVGElement | HTMLElement>(
      `#view [data-diagram="${key}"] :is(.d-drawing, .graph-canvas)`,
    ),
  ].find((drawing) => drawing.getClientRects().length > 0)

/** Lists the visible diagrams. A system always offers its graph. */
export function listExportedDiagrams(lab: AnyLab, frame: Frame): readonly ExportedDiagram[] {
  const all = lab.diagrams.map((diagram) => ({
    key: diagram.key,
    tab: diagram.tab,
    legend: () => populationOf(lab, diagram, frame),
    mermaid: () => frameToMermaid(lab, diagram, frame),
  }))
  const visible = all.filter(({ key }) => findVisibleDrawing(key))
  if (!isSystem(lab)) return visible
  const mermaid = (): string => graphToMermaid(required(frame.view, 'open the “Overview” view first').data)
  return [{ key: 'graph', tab: 'Overview', legend: () => [], mermaid }, ...visible]
}

/** Formats the number of members in each state: "Ready: 9". */
function populationOf(lab: AnyLab, diagram: LabDiagram, frame: Frame): readonly string[] {
  const drawn = getDiagramDefinition(lab, diagram)
  return Object.entries(frame.highlight[diagram.key]?.population ?? {}).map(
    ([key, count]) => `${labelLines(nodeInfo(drawn, key).label).join(' ')}: ${formatNumber(count)}`,
  )
}

function required<T>(value: T | undefined, otherwise: string): T {
  if (value === undefined) throw new Error(otherwise)
  return value
}

function listDiagramFormats(lab: AnyLab, diagram: ExportedDiagram): readonly ExportFormat[] {
  const name = `${lab.id}-${diagram.key}`
  const svg = (): Promise<string> => {
    const drawing = required(findVisibleDrawing(diagram.key), `open the “${diagram.tab}” view first`)
    const write = (element: SVGSVGElement): Promise<string> => diagramToSvg(element, diagram.legend())
    return drawing instanceof SVGSVGElement ? write(drawing) : readGraphAsSvg(drawing, write)
  }
  return [
    {
      label: 'Diagram as PNG',
      hint: `“${diagram.tab}”, whole`,
      file: `${name}.png`,
      content: async () => svgToPng(await svg()),
    },
    { label: 'Diagram as SVG', hint: `“${diagram.tab}”, scalable`, file: `${name}.svg`, content: async () => svg() },
    {
      label: 'Diagram as Mermaid',
      hint: `“${diagram.tab}”, editable`,
      file: `${name}.mmd`,
      content: async () => diagram.mermaid(),
    },
  ]
}

/** Lists the exports of a frame. `address` is its URL, or undefined if the run is too long for a link. */
export function listExportFormats(
  lab: AnyLab,
  diagram: ExportedDiagram | undefined,
  frame: Frame,
  address: string | undefined,
): readonly ExportFormat[] {
  const charts = (detail: FrameDetail) => chartsToCsv(lab, listVisibleCharts(lab, frame.params), detail, detail.window)
  return [
    {
      label: 'View as PNG',
      hint: 'this view, its caption and the main chart',
      file: `${lab.id}.png`,
      content: viewToPng,
    },
    ...(diagram ? listDiagramFormats(lab, diagram) : []),
    {
      label: 'Summary as Markdown',
      hint: diagram ? 'link, diagram, metrics, actions' : 'link, metrics, actions',
      file: `${lab.id}.md`,
      content: async () =>
        frameToMarkdown(lab, diagram?.mermaid(), frame, required(address, 'this run is too long for a link')),
    },
    {
      label: 'Log as CSV',
      hint: 'up to 20,000 recent entries',
      file: `${lab.id}-log.csv`,
      content: async () => logToCsv(lab, await sendCommand({ kind: 'inspect', log: true })),
    },
    {
      label: 'Charts as CSV',
      hint: 'the visible time range',
      file: `${lab.id}-charts.csv`,
      content: async () => charts(required(frame.detail, 'the run has not started')),
    },
  ]
}
