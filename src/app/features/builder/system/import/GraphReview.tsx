import { Undo2, X } from 'lucide-react'
import { useMemo, useRef, useState } from 'react'
import { callsOf, targetKey } from '../../../../../system/format/operations.ts'
import { parseSystem } from '../../../../../system/format/parse.ts'
import type { SystemSpec } from '../../../../../system/format/types.ts'
import type { ImportChoices, Outline, ServicePair } from '../../../../../system/import/write/index.ts'
import { lazyComponent } from '../../../../ui/lazy.tsx'
import { listSources, nodeTitle } from '../builder/parts.ts'
import { chooseCall, chooseService, chooseTraffic } from './choices.ts'

const PreviewGraph = lazyComponent('The graph', async () => ({
  default: (await import('../graph/PreviewGraph.tsx')).PreviewGraph,
}))

interface GraphReviewProps {
  /** The resulting system, unless the choices have made it invalid. */
  readonly text: string | undefined
  readonly outline: Outline
  readonly choices: ImportChoices
  readonly onChange: (choices: ImportChoices) => void
}

/** A button's text, and the choices that it leads to. */
type Change = readonly [title: string, choices: ImportChoices]

const titleOf = ({ services }: Outline, name: string): string =>
  services.find((service) => service.name === name)?.title ?? name

const describePair = (outline: Outline, { from, to }: ServicePair): string =>
  `${titleOf(outline, from)} → ${titleOf(outline, to)}`

/** Lists what can be removed of a selection: a call, the traffic sources, or a service with its traffic and calls. */
function listRemovable(spec: SystemSpec, scope: string, { choices, outline }: GraphReviewProps): readonly Change[] {
  const isService = spec.services.some(({ name }) => name === scope)
  const sources = listSources(spec).flatMap(({ key, title }, index): Change[] => {
    const source = spec.traffic[index]!
    return ['traffic', key, source.to].includes(scope)
      ? [[title, chooseTraffic(choices, targetKey(source), false)]]
      : []
  })
  const calls = spec.services.flatMap(callsOf).flatMap(({ call: { to }, key, operation }): Change[] => {
    const pair = { from: operation.service.name, to }
    const isSelected = `${scope}.`.startsWith(`${key}.`) || pair.from === scope || to === scope
    return isSelected ? [[describePair(outline, pair), chooseCall(choices, pair, false)]] : []
  })
  const service: Change[] = isService ? [[nodeTitle(spec, scope), chooseService(choices, scope, false)]] : []
  return [...new Map([...service, ...sources, ...calls])]
}

const listRemoved = (spec: SystemSpec | undefined, { choices, outline }: GraphReviewProps): readonly Change[] => [
  ...(choices.omitted ?? []).map((name): Change => [titleOf(outline, name), chooseService(choices, name, true)]),
  ...(choices.removedTraffic ?? []).map(
    (key): Change => [`Traffic to ${spec ? nodeTitle(spec, key) : key}`, chooseTraffic(choices, key, true)],
  ),
  ...(choices.removedCalls ?? []).map((pair): Change => [describePair(outline, pair), chooseCall(choices, pair, true)]),
]

/** The graph of an import, from which a wrong service, call or entry point can be removed and restored. */
export function GraphReview(props: GraphReviewProps) {
  const { onChange, text } = props
  const spec = useMemo(() => (text === undefined ? undefined : parseSystem(text).spec), [text])
  const [selected, select] = useState<string>()
  const bar = useRef<HTMLDivElement>(null)
  const removable = spec && selected !== undefined ? listRemovable(spec, selected, props) : []
  const removed = listRemoved(spec, props)
  const buttons = (verb: string, Icon: typeof X, changes: readonly Change[]) => (
    <fieldset className="chips" aria-label={verb}>
      <b aria-hidden>{verb}</b>
      {changes.map(([title, choices]) => (
        <button
          key={title}
          type="button"
          className="button small"
          aria-label={`${verb} ${title}`}
          onClick={() => {
            // The button is about to disappear.
            bar.current?.focus()
            onChange(choices)
          }}
        >
          {title} <Icon size={13} aria-hidden />
        </button>
      ))}
    </fieldset>
  )
  return (
    <div className="import-graph">
      <div>
        {text !== undefined && (
          <PreviewGraph text={text} selected={removable.length > 0 ? selected : undefined} onSelect={select} />
        )}
      </div>
      <div ref={bar} className="import-corrections" tabIndex={-1}>
        {removed.length > 0 && buttons('Restore', Undo2, removed)}
        {removable.length > 0 ? (
          buttons('Remove', X, removable)
        ) : (
          <p className="note">Select a node or an arrow to remove a wrong service, call or entry point.</p>
        )}
      </div>
    </div>
  )
}
