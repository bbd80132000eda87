import type { ReactNode } from 'react'
import type { CallData } from '../../../../../system/view-data.ts'
import { useLiveGraph } from './live-graph.ts'
import type { NodeData, StatusTone } from './status.ts'

interface SelectableProps {
  readonly part: NodeData | CallData
  readonly name: string
  readonly status: string
  readonly tone: StatusTone
  readonly children: ReactNode
}

/** A toggle button in the drawing. Its name is stable, and the live figures are its description. */
export function Selectable({ part, name, status, tone, children }: SelectableProps) {
  const { emphasis, folded, hasFigures, selection } = useLiveGraph()
  const { scope } = part
  const { onSelect } = selection
  const onKeyDown = (event: React.KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    onSelect?.(scope)
  }
  const behaviour = onSelect
    ? {
        role: 'button',
        tabIndex: 'key' in part ? -1 : 0,
        'aria-pressed': selection.scope === scope,
        onClick: () => onSelect(scope),
        onKeyDown,
      }
    : { role: 'img' }
  const identity =
    'key' in part
      ? { className: 'graph-call', 'data-call': part.key }
      : { className: 'graph-node', 'data-node': scope, 'data-object': scope }
  const relation = emphasis && (('key' in part ? emphasis.calls.get(part.key) : emphasis.nodes.get(scope)) ?? 'none')
  const isFolded =
    'key' in part && folded.includes(part.to) && part.role.kind === 'fine' && !emphasis?.calls.has(part.key)
  return (
    <g
      data-tone={tone}
      data-role={part.role.kind}
      data-relation={relation}
      data-folded={isFolded || undefined}
      aria-label={name}
      {...identity}
      {...behaviour}
    >
      {hasFigures && <desc>{status}</desc>}
      {children}
    </g>
  )
}
