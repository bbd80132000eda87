import { escapeLabel } from '../../../../../machine/mermaid-text.ts'
import type { GraphData } from '../../../../../system/view-data.ts'
import { describeCall, describeMessages, describeRole, formatErrors, formatReplicas } from './status.ts'

const label = (...lines: readonly string[]): string => `"${escapeLabel(lines.filter(Boolean).join('\n'))}"`

/** The graph as a Mermaid flowchart with its current figures. Ids are generated, and names are escaped. */
export function graphToMermaid(viewData: unknown): string {
  const { clients, services, calls } = viewData as GraphData
  const idOf = (name: string | undefined): string => `n${1 + services.findIndex(({ scope }) => scope === name)}`
  const lines = [
    `n0([${label(clients.title)}])`,
    ...services.map((service) => {
      const { messages, queue, title } = service
      const figures = messages
        ? describeMessages(queue, messages)
        : [formatErrors(service), `queue ${queue}`, formatReplicas(service)]
      const text = label(title, ...figures, describeRole(service))
      if (messages) return `${idOf(service.scope)}[[${text}]]`
      return `${idOf(service.scope)}[${service.kind === 'database' ? `(${text})` : text}]`
    }),
    ...calls.map((call) => {
      const text = label(...describeCall(call), describeRole(call))
      return `${idOf(call.from)} ${call.isAsync ? '-.->' : '-->'}|${text}| ${idOf(call.to)}`
    }),
  ]
  return `flowchart LR\n${lines.map((line) => `  ${line}\n`).join('')}`
}
