import type { ReactNode } from 'react'
import { formatNumber } from '../../../../base/units.ts'
import type { CallData, GraphData, ServiceData } from '../../../../labs/system/view/data.ts'
import type { Box, Density } from './geometry.ts'
import { truncateTitle } from './layout.ts'
import {
  callTone,
  describeCall,
  describeMessages,
  flowTone,
  formatErrors,
  formatRate,
  formatReplicas,
  isCallBlocked,
  type StatusTone,
  serviceTone,
  summarizeService,
} from './status.ts'

/** How the parts of a graph are selected. A read-only graph has no `onSelect`. */
export interface Selection {
  readonly scope: string | undefined
  readonly onSelect: ((scope: string) => void) | undefined
}

interface PartProps {
  readonly box: Box
  readonly density: Density
  readonly selection: Selection
}

interface SelectableProps {
  readonly kind: 'node' | 'call'
  readonly scope: string
  readonly name: string
  readonly status: string
  readonly tone: StatusTone
  readonly selection: Selection
  readonly children: ReactNode
}

/** A toggle button in the drawing. Its name is stable, and the live figures are its description. */
function Selectable({ kind, scope, name, status, tone, selection, children }: SelectableProps) {
  const { onSelect } = selection
  const onKeyDown = (event: React.KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    onSelect?.(scope)
  }
  const behaviour = onSelect
    ? {
        role: 'button',
        tabIndex: 0,
        'aria-pressed': selection.scope === scope,
        onClick: () => onSelect(scope),
        onKeyDown,
      }
    : { role: 'img' }
  return (
    <g className={`graph-${kind}`} data-tone={tone} aria-label={name} {...behaviour}>
      <desc>{status}</desc>
      {children}
    </g>
  )
}

function Frame({ box: { x, y, width, height }, radius }: { readonly box: Box; readonly radius: number }) {
  return <rect className="graph-frame" x={x - width / 2} y={y - height / 2} width={width} height={height} rx={radius} />
}

const LINE_HEIGHT = 18

/** Centred lines of text. The first is the title. */
function Lines({ box, lines }: { readonly box: Box; readonly lines: readonly string[] }) {
  return lines.map((line, index) => (
    <text
      // biome-ignore lint/suspicious/noArrayIndexKey: a line keeps its element while its text changes
      key={index}
      className={index === 0 ? 'graph-title' : undefined}
      x={box.x}
      y={box.y + (index - (lines.length - 1) / 2) * LINE_HEIGHT}
    >
      {line}
    </text>
  ))
}

export function ClientsNode({ clients, box, selection }: PartProps & { readonly clients: GraphData['clients'] }) {
  const status = `${formatRate(clients)}, ${formatErrors(clients)}`
  return (
    <Selectable
      kind="node"
      scope={clients.scope}
      name={clients.title}
      status={status}
      selection={selection}
      tone={flowTone(clients)}
    >
      <Frame box={box} radius={box.height / 2} />
      <Lines box={box} lines={[clients.title, formatErrors(clients)]} />
    </Selectable>
  )
}

export function ServiceNode({ service, box, density, selection }: PartProps & { readonly service: ServiceData }) {
  const { scope, title, fault, messages } = service
  const flow = [formatRate(service), formatErrors(service)]
  const figures = messages
    ? describeMessages(service.queue, messages)
    : [
        ...(box.height > 5 * LINE_HEIGHT ? flow : [flow.join(' · ')]),
        `queue ${formatNumber(service.queue)}`,
        formatReplicas(service),
      ]
  const status = [...figures, ...(fault ? [fault] : [])].join(', ')
  const detailed = density === 'detailed'
  return (
    <Selectable
      kind="node"
      name={`${messages ? 'Queue' : 'Service'} ${title}`}
      scope={scope}
      status={status}
      selection={selection}
      tone={serviceTone(service)}
    >
      <Frame box={box} radius={messages ? 16 : 8} />
      <Lines box={box} lines={[truncateTitle(title), ...(detailed ? figures : [summarizeService(service)])]} />
      {detailed && fault && <Pill className="graph-fault" x={box.x} y={box.y + box.height / 2 + 6} lines={[fault]} />}
    </Selectable>
  )
}

interface PillProps {
  readonly className: string
  readonly x: number
  readonly y: number
  readonly lines: readonly string[]
}

/** Text on a background that fits it. */
function Pill({ className, x, y, lines }: PillProps) {
  const width = 14 + 7.4 * Math.max(...lines.map((line) => line.length))
  const box = { x, y, width, height: lines.length * LINE_HEIGHT + 4 }
  return (
    <g className={className}>
      <Frame box={box} radius={6} />
      <Lines box={box} lines={lines} />
    </g>
  )
}

interface CallProps extends PartProps {
  readonly call: CallData
  readonly path: string
  /** Prefix of the ids of the arrowhead markers, which end with a tone. */
  readonly markers: string
}

/** An arrow whose width grows with the logarithm of its request rate. */
export function CallEdge({ call, path, box, density, markers, selection }: CallProps) {
  const tone = callTone(call)
  const state = describeCall(call)
  const isBlocked = isCallBlocked(call)
  const lines = density === 'detailed' ? state : [isBlocked ? (call.isCut ? 'cut' : 'open') : '']
  const width = Math.round(2 + Math.log10(1 + call.rate) * (density === 'detailed' ? 1.6 : 0.6)) / 2
  return (
    <Selectable
      kind="call"
      scope={call.scope}
      status={state.join(', ')}
      name={call.title}
      tone={tone}
      selection={selection}
    >
      <path className="graph-line" d={path} strokeWidth={width} data-blocked={isBlocked || undefined} />
      {density === 'detailed' && call.rate > 0 && !isBlocked && <path className="graph-requests" d={path} />}
      <path className="graph-hit" d={path} markerEnd={`url(#${markers}${tone})`} />
      {lines[0] && <Pill className="graph-label" x={box.x} y={box.y} lines={lines} />}
    </Selectable>
  )
}
