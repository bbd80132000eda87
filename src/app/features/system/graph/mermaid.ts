import type { GraphData } from '../../../../labs/system/view/data.ts'
import { escapeLabel } from '../../../../machine/mermaid-text.ts'
import { describeCall, describeMessages, describeRole, formatErrors, formatReplicas } from './status.ts'

const label = (...lines: readonly string[]): string => `"${escapeLabel(lines.filter(Boolean).join('\n'))}"`

/** The graph as a Mermaid flowchart with its current figures. Ids are generated, and names are escaped. */
export function graphToMermaid(viewData: unknown): string {
  const { clients, services, calls } = viewData as GraphData
  const idOf = (name: string | undefined): string => `n${1 + services.findIndex(({ scope }) => scope === name)}`
  const lines = [
    `n0([${label(clients.title)}])`,
    ...services.map((service) => {
      if (service.messages)
        return `${idOf(service.scope)}[[${label(service.title, ...describeMessages(service.queue, service.messages), describeRole(service))}]]`
      const text = label(
        service.title,
        formatErrors(service),
        `queue ${service.queue}`,
        formatReplicas(service),
        describeRole(service),
      )
      return `${idOf(service.scope)}[${service.kind === 'database' ? `(${text})` : text}]`
    }),
    ...calls.map(
      (call) =>
        `${idOf(call.from)} ${call.isAsync ? '-.->' : '-->'}|${label(...describeCall(call), describeRole(call))}| ${idOf(call.to)}`,
    ),
  ]
  return `flowchart LR\n${lines.map((line) => `  ${line}\n`).join('')}`
}
