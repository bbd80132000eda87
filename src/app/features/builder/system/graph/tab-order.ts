import type { GraphData } from '../../../../../system/view-data.ts'

/**
 * Handles Tab so that each node is followed by its outgoing calls. React Flow puts all edges before all nodes in the
 * document, so calls are not tab stops of their own.
 */
export function moveFocusOnTab(event: React.KeyboardEvent<HTMLElement>, { clients, services, calls }: GraphData): void {
  if (event.key !== 'Tab') return
  const find = (kind: 'node' | 'call', id: string): SVGElement | null =>
    event.currentTarget.querySelector(`[data-${kind}="${CSS.escape(id)}"]`)
  const order = [clients, ...services].flatMap(({ scope }) => [
    find('node', scope),
    ...calls.filter(({ from = clients.scope }) => from === scope).map(({ key }) => find('call', key)),
  ])
  const index = event.target instanceof SVGElement ? order.indexOf(event.target) : -1
  if (index < 0) return
  const next = order[index + (event.shiftKey ? -1 : 1)]
  if (next) {
    event.preventDefault()
    next.focus({ preventScroll: true })
    // The browser continues from the last node, and so leaves the graph.
  } else if (!event.shiftKey) find('node', (services.at(-1) ?? clients).scope)?.focus({ preventScroll: true })
}
