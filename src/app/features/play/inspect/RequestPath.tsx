import './request-path.css'
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Flow, FlowNode } from '../../../../machine/flow.ts'
import type { Drawable } from '../../../../machine/part.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import type { FlowPath } from '../../../../worker/protocol.ts'
import { showResultsTab } from '../../../state/page/panels.ts'
import { explainTransition } from '../../../state/run/inspection.ts'
import { useSession } from '../../../state/session/session.ts'

/** Returns the visible flowchart, or else the first one with a recorded path. */
function flowOf(lab: AnyLab, paths: readonly FlowPath[], shown: string | undefined): string | undefined {
  const diagrams = lab.partRegistry.diagrams as Readonly<Record<string, Drawable>>
  const flows = lab.diagrams.map(({ key }) => key).filter((key) => diagrams[key]?.kind === 'flow')
  if (flows.some((key) => key === shown)) return shown
  return flows.find((key) => paths.some(({ diagram }) => diagram === key)) ?? flows[0]
}

const none: readonly FlowPath[] = []

interface RequestPathProps {
  readonly lab: AnyLab
  readonly shown: string | undefined
}

/** The path of one recent request or decision through a flowchart. */
export function RequestPath({ lab, shown }: RequestPathProps) {
  const paths = useSession((state) => state.detail?.paths ?? none)
  const diagram = flowOf(lab, paths, shown)
  const [subject, setSubject] = useState<number>()
  if (diagram === undefined) return null
  const own = paths.filter((path) => path.diagram === diagram)
  const chosen = own.findIndex((path) => path.subject === subject)
  const at = chosen < 0 ? own.length - 1 : chosen
  const path = own[at]
  const go = (to: number): void => setSubject(to >= own.length - 1 ? undefined : own[to]?.subject)
  return (
    <section className="panel-section request-path" aria-label="Latest path">
      <h4>Latest path</h4>
      {path ? <Steps lab={lab} path={path} /> : <span className="path-steps">No path has been recorded yet.</span>}
      <span className="path-buttons">
        <button type="button" disabled={at <= 0} onClick={() => go(at - 1)}>
          <ChevronLeft size={14} strokeWidth={1.75} aria-hidden />
          Previous
        </button>
        <button type="button" disabled={chosen < 0} onClick={() => go(at + 1)}>
          Next
          <ChevronRight size={14} strokeWidth={1.75} aria-hidden />
        </button>
      </span>
    </section>
  )
}

const plain = (label: string | undefined): string => (label ?? '').replace(/<br\s*\/?>/g, ' ')

function Steps({ lab, path }: { readonly lab: AnyLab; readonly path: FlowPath }) {
  const flow = lab.partRegistry.diagrams[path.diagram] as Flow
  const taken = path.parts.flatMap((part) => {
    const edge = flow.edges[part.slice(path.diagram.length + 1)]
    return edge ? [{ part, edge }] : []
  })
  // Edges that converge on one node, such as aggregated results, count as one step.
  const edges = taken.filter(({ edge }, i) => {
    const before = taken[i - 1]?.edge.to
    return edge.to !== before || edge.from === before
  })
  const first = edges[0]?.edge.from
  return (
    <span className="path-steps">
      <span className="path-subject">
        {flow.subject} {path.subject}
      </span>
      {first !== undefined && flow.nodes[first]?.shape !== 'start' && <Node node={flow.nodes[first]} />}
      {edges.map(({ part, edge }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a loop repeats the same edge
        <span key={`${part} ${i}`} className="path-step">
          {i > 0 && (
            <button
              type="button"
              className="path-edge"
              aria-label={edge.label === undefined ? edge.description : undefined}
              onClick={() => inspect(part)}
            >
              {plain(edge.label)} <span aria-hidden>→</span>
            </button>
          )}
          <Node node={flow.nodes[edge.to]} />
        </span>
      ))}
    </span>
  )
}

function inspect(part: string): void {
  showResultsTab('why')
  explainTransition(part)
}

function Node({ node }: { readonly node: FlowNode | undefined }) {
  if (!node) return null
  const { label, shape, tone, description } = node
  return (
    <span className={`path-node ${shape}`} data-tone={tone} data-hint={description}>
      {tone && <ToneShape tone={tone} />}
      {plain(label)}
    </span>
  )
}
