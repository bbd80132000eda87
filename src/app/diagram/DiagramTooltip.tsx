import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { formatNumber, formatTimestamp } from '../../base/units.ts'
import type { DiagramDefinition } from '../../machine/mermaid.ts'
import { TermsOf } from '../ui/terms/TermsOf.tsx'
import { placeTooltip } from '../ui/tooltip-place.ts'
import type { DiagramFrame } from './diagram-frame.ts'
import type { DiagramTarget } from './interaction.ts'
import { getEdgeEndpoints, type NodeInfo, nodeInfo } from './topology.ts'

export interface DiagramTooltipProps {
  readonly id: string
  readonly target: DiagramTarget
  readonly definition: DiagramDefinition
  /** Returns the state itself, or its parent in a drawing without nested states. */
  readonly toDrawn: (state: string) => string
  readonly offset: number
  readonly playing: boolean
  readonly frame: () => DiagramFrame | undefined
}

/** Milliseconds between updates of an open tooltip. */
const refresh = 250

/**
 * Describes the hovered or focused element, with how often and when a transition was last taken. A screen reader skips
 * the states and the keys, which it has from the element's name and from the diagram.
 */
export default function DiagramTooltip({
  id,
  target,
  definition,
  toDrawn,
  offset,
  frame,
  playing,
}: DiagramTooltipProps) {
  const tip = useRef<HTMLDivElement>(null)
  const [, setTick] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => setTick((tick) => tick + 1), refresh)
    return () => clearInterval(timer)
  }, [])
  useLayoutEffect(() => {
    if (tip.current) placeTooltip(tip.current, target.element, '.d-value')
  }, [target])
  const part = target.kind === 'part'
  const route = part ? getEdgeEndpoints(definition, target.key) : undefined
  const description = part ? definition.partText(target.key).description : nodeInfo(definition, target.key).description
  return (
    <div className="diagram-tip" role="tooltip" id={id} ref={tip}>
      <div className="diagram-tip-way" aria-hidden>
        {route ? (
          [...new Set(route.from.map(toDrawn))].map((key) => <Badge key={key} node={nodeInfo(definition, key)} />)
        ) : (
          <Badge node={nodeInfo(definition, target.key)} />
        )}
        {route && <span>→</span>}
        {route && <Badge node={nodeInfo(definition, toDrawn(route.to))} />}
      </div>
      {description !== '' && <p>{description}</p>}
      {!part && <TermsOf name={nodeInfo(definition, target.key).label} />}
      {part && (
        <TransitionCount index={offset + definition.partKeys.indexOf(target.key)} frame={frame()} playing={playing} />
      )}
      <div className="diagram-tip-keys" aria-hidden>
        <span>
          <kbd>Enter</kbd> why
        </span>
        {part && (
          <span>
            <kbd>B</kbd> breakpoint
          </span>
        )}
      </div>
    </div>
  )
}

const Badge = ({ node }: { readonly node: NodeInfo }) => (
  <span className={`diagram-badge d-tone-${node.tone}`}>{node.label.replace(/<br\s*\/?>/g, ' ')}</span>
)

interface CountProps {
  readonly index: number
  readonly frame: DiagramFrame | undefined
  readonly playing: boolean
}

/** How often an arrow was taken. Screen readers skip the count during playback, because it keeps changing. */
function TransitionCount({ index, frame, playing }: CountProps) {
  const count = frame?.counts[index] ?? 0
  if (count === 0)
    return (
      <p className="diagram-tip-taken" aria-hidden={playing}>
        not taken yet
      </p>
    )
  return (
    <p className="diagram-tip-taken" aria-hidden={playing}>
      <span>{count === 1 ? 'taken once' : `taken ${formatNumber(count)} times`}</span>
      <span>last {formatTimestamp(frame?.lastTime[index] ?? 0)}</span>
    </p>
  )
}
