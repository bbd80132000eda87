import { Panel } from '@xyflow/react'
import { LayoutGrid, type LucideIcon, Maximize, Minus, Plus } from 'lucide-react'
import type { ReactNode } from 'react'
import { type Box, centreOf, enclose } from './geometry.ts'
import { useLiveGraph } from './live-graph.ts'
import type { GraphViewport } from './use-viewport.ts'

interface GraphFooterProps {
  readonly camera: GraphViewport
  /** What zooming in keeps in view. */
  readonly focus: Box | undefined
  /** Present if the system has saved positions that the user may discard. */
  readonly onArrange: (() => void) | undefined
  /** Further controls. */
  readonly children: ReactNode
}

/** The graph's buttons, beside a line that explains what it shows. */
export function GraphFooter({ camera, focus, onArrange, children }: GraphFooterProps) {
  const buttons: readonly (readonly [string, LucideIcon, (() => void) | undefined])[] = [
    ['Zoom graph out', Minus, camera.zoomOut],
    ['Zoom graph in', Plus, () => camera.zoomIn(focus)],
    ['Fit graph', Maximize, camera.fit],
    ['Arrange automatically', LayoutGrid, onArrange],
  ]
  return (
    <Panel position="bottom-left" className="graph-footer">
      <div className="graph-buttons" data-picture="out">
        {buttons.map(
          ([label, Icon, onClick]) =>
            onClick && (
              <button key={label} type="button" aria-label={label} title={label} onClick={onClick}>
                <Icon size={16} strokeWidth={1.75} aria-hidden />
              </button>
            ),
        )}
        {children}
      </div>
      <Key />
    </Panel>
  )
}

/** A longer list of names would cover the graph. */
const MAX_NAMES = 14

/** Names the emphasised node's neighbours in full, or else the cause of a failure, or else the colours. */
function Key() {
  const { calls, emphasis, hasFigures, layout, nodes } = useLiveGraph()
  const titlesOf = (...relations: readonly string[]): readonly string[] =>
    [...(emphasis?.nodes ?? [])].flatMap(
      ([id, relation]) => (relations.includes(relation) && nodes.get(id)?.title) || [],
    )
  const list = (titles: readonly string[]): string =>
    titles.slice(0, MAX_NAMES).join(', ') + (titles.length > MAX_NAMES ? ` and ${titles.length - MAX_NAMES} more` : '')
  const [subject] = titlesOf('subject')
  const callers = titlesOf('caller', 'both')
  const callees = titlesOf('callee', 'both')
  const emphasised = [...(emphasis?.nodes.keys() ?? [])].flatMap((id) => layout.nodes.get(id) ?? [])
  if (subject !== undefined || callers.length > 0)
    return (
      <p
        className="graph-neighbours"
        data-side={centreOf(enclose(emphasised)).y > centreOf(layout.bounds).y ? 'top' : 'bottom'}
      >
        <span data-key="caller">
          <b>{subject === undefined ? 'Caller' : `Callers of ${subject}`}:</b> {list(callers) || 'none'}
        </span>
        <span data-key="callee">
          <b>{subject === undefined ? 'Callee' : 'Callees'}:</b> {list(callees) || 'none'}
        </span>
      </p>
    )
  const parts = [...nodes.values(), ...calls.values()]
  const causes = parts.filter(({ role }) => role.kind === 'cause').map(({ role, title }) => `${title} (${role.text})`)
  if (causes.length > 0) return <p className="graph-causes">Cause: {causes.join(', ')}</p>
  const keys = [
    ...(hasFigures ? ['working', 'blocked', 'retries', 'replica'] : []),
    ...(parts.some(({ isGuessed }) => isGuessed) ? ['guessed'] : []),
  ]
  return (
    <p className="graph-legend" aria-hidden>
      {keys.map((key) => (
        <span key={key} data-key={key}>
          {key}
        </span>
      ))}
    </p>
  )
}
