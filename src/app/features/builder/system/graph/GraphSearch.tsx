import { Search } from 'lucide-react'
import { useEffect, useEffectEvent, useId, useRef, useState } from 'react'
import { useLiveGraph } from './live-graph.ts'
import type { NodeData } from './status.ts'

const MAX_RESULTS = 6

interface GraphSearchProps {
  /** Gets the best match while the user types, and undefined once the search closes. */
  readonly onPreview: (scope: string | undefined) => void
  readonly onChoose: (scope: string) => void
}

/** A button that opens a field for finding a node by a part of its name. */
export function GraphSearch({ onPreview, onChoose }: GraphSearchProps) {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const close = (byKey: boolean): void => {
    setOpen(false)
    onPreview(undefined)
    if (byKey) button.current?.focus()
  }
  return (
    <>
      <button
        ref={button}
        type="button"
        aria-label="Find in graph"
        title="Find in graph"
        aria-expanded={isOpen}
        onClick={() => setOpen(true)}
      >
        <Search size={16} strokeWidth={1.75} aria-hidden />
      </button>
      {isOpen && <SearchField onPreview={onPreview} onChoose={onChoose} onClose={close} />}
    </>
  )
}

function SearchField({
  onPreview,
  onChoose,
  onClose,
}: GraphSearchProps & { readonly onClose: (byKey: boolean) => void }) {
  const { nodes } = useLiveGraph()
  const input = useRef<HTMLInputElement>(null)
  const id = useId()
  const [query, setQuery] = useState('')
  const [index, setIndex] = useState(0)
  const results = findNodes([...nodes.values()], query)
  const active = results[index]?.scope
  useEffect(() => input.current?.focus(), [])
  const preview = useEffectEvent(onPreview)
  useEffect(() => preview(active), [active])
  const choose = (scope: string): void => {
    onChoose(scope)
    onClose(true)
  }
  const onKeyDown = (event: React.KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step) setIndex((index + step + results.length) % Math.max(1, results.length))
    else if (event.key === 'Enter' && active !== undefined) choose(active)
    else if (event.key === 'Escape') onClose(true)
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className="graph-search">
      <Results id={id} results={results} index={index} onChoose={choose} />
      <p role="status">{query.trim() !== '' && results.length === 0 && 'No node has this name.'}</p>
      <input
        ref={input}
        role="combobox"
        aria-label="Name of a node"
        aria-controls={id}
        aria-expanded={results.length > 0}
        aria-activedescendant={active && `${id}-${index}`}
        placeholder="Name of a node"
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={query}
        onChange={({ target }) => {
          setQuery(target.value)
          setIndex(0)
        }}
        onKeyDown={onKeyDown}
        onBlur={() => onClose(false)}
      />
    </div>
  )
}

function findNodes(nodes: readonly NodeData[], query: string): readonly NodeData[] {
  const wanted = query.trim().toLowerCase()
  return nodes
    .filter(({ scope, title }) => wanted !== '' && `${title}\n${scope}`.toLowerCase().includes(wanted))
    .toSorted((a, b) => a.title.length - b.title.length)
    .slice(0, MAX_RESULTS)
}

interface ResultsProps extends Pick<GraphSearchProps, 'onChoose'> {
  readonly id: string
  readonly results: readonly NodeData[]
  readonly index: number
}

function Results({ id, results, index, onChoose }: ResultsProps) {
  return (
    <div id={id} role="listbox" aria-label="Matching nodes" hidden={results.length === 0}>
      {results.map(({ scope, title }, row) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the field handles the keys
        <div
          key={scope}
          id={`${id}-${row}`}
          role="option"
          tabIndex={-1}
          aria-selected={row === index}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onChoose(scope)}
        >
          {title}
        </div>
      ))}
    </div>
  )
}
