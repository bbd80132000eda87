import './search.css'
import { Search } from 'lucide-react'
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import type { Millis } from '../../../../base/units.ts'
import { focusSetting } from '../../../state/lesson/setting-focus.ts'
import { closeDialog, useDialogs } from '../../../state/page/dialogs.ts'
import { setPageShortcuts } from '../../../state/page/shortcuts.ts'
import { continueInPlay } from '../../../state/routing/lab-tabs.ts'
import { usePage } from '../../../state/routing/navigation.ts'
import { useLoadedLabs } from '../../../state/session/loaded-labs.ts'
import { useSession } from '../../../state/session/session.ts'
import { listLabs } from '../catalog/lab-list.ts'
import { useAllLabs } from '../catalog/use-all-labs.ts'
import { listCommands } from './commands.ts'
import { buildSearchEntries, type SearchEntry } from './entries.ts'
import { createSearch, type SearchResults } from './search.ts'
import { usePastedSearch, usePendingPastes } from './store.ts'

const openLab = () => (usePage.getState().page.kind === 'lab' ? useSession.getState().lab : undefined)

function choose({ lab, setting, target }: SearchEntry): void {
  closeDialog()
  if (setting && lab?.id === openLab()?.id) continueInPlay()
  if (lab && setting) focusSetting(lab, setting)
  if (typeof target !== 'string') target()
  // A setting of the open lab leaves its run as it is.
  else if (!setting || lab?.id !== openLab()?.id) location.hash = target
}

/** Debounce delay that batches newly loaded labs into one index rebuild. */
const INDEX_DEBOUNCE: Millis = 150

function useSearchResults(typed: string, palette: boolean): SearchResults {
  const isReading = usePendingPastes() > 0
  const isCovered = useDialogs(({ shown }) => shown !== 'none')
  // A pasted configuration also lands in the search field. Do not load every lab for it, which would delay its import.
  useAllLabs(palette || (typed !== '' && !isReading && !isCovered))
  const loaded = useLoadedLabs()
  const [{ labs, tools }, setLabs] = useState(loaded)
  useEffect(() => {
    const settled = setTimeout(() => setLabs(loaded), INDEX_DEBOUNCE)
    return () => clearTimeout(settled)
  }, [loaded])
  const search = useMemo(() => {
    const lab = openLab()
    return createSearch(
      [...buildSearchEntries(listLabs(labs), tools), ...(palette ? listCommands(lab, lab && tools[lab.id]) : [])],
      {
        presetsFirst: palette,
        lab: lab?.id,
      },
    )
  }, [labs, tools, palette])
  return useMemo(() => search(typed), [search, typed])
}

/** A search field with results. In `palette` mode the list is always open and includes commands. */
export default function SearchBox({ palette = false }: { readonly palette?: boolean }) {
  const [{ typed, at }, setQuery] = useState({ typed: '', at: 0 })
  const [focused, setFocused] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  const id = useId()
  const found = useSearchResults(typed, palette)
  const open = palette || (focused && typed.trim() !== '')
  const count = found.entries.length
  const highlight = Math.min(at, count - 1)
  useEffect(() => (palette ? undefined : setPageShortcuts({ '/': () => field.current?.focus() })), [palette])
  const pasted = usePastedSearch()
  useEffect(() => {
    if (pasted === '' || palette) return
    setQuery({ typed: pasted, at: 0 })
    field.current?.focus()
    usePastedSearch.setState('')
  }, [palette, pasted])
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (!open || event.nativeEvent.isComposing || !['ArrowDown', 'ArrowUp', 'Enter'].includes(event.key)) return
    event.preventDefault()
    if (event.key === 'Enter') choose(found.entries[highlight] as SearchEntry)
    else setQuery({ typed, at: (highlight + (event.key === 'ArrowDown' ? 1 : -1) + count) % count })
  }
  return (
    <div className="finder">
      <label className={palette ? 'finder-field' : 'filter'}>
        <Search size={16} strokeWidth={1.75} aria-hidden />
        <input
          ref={field}
          type="search"
          placeholder={palette ? 'Search labs, symptoms, commands' : 'Timeouts, 429, split brain …'}
          value={typed}
          role="combobox"
          aria-label="Search"
          aria-expanded={open}
          aria-controls={id}
          aria-activedescendant={open ? `${id}-${highlight}` : undefined}
          autoComplete="off"
          onChange={({ target }) => setQuery({ typed: target.value, at: 0 })}
          onKeyDown={handleKeyDown}
          onFocus={() => setFocused(true)}
          onBlur={() => setFocused(false)}
        />
        {!palette && <kbd aria-hidden>/</kbd>}
      </label>
      {open && <Hits id={id} found={found} highlight={highlight} />}
    </div>
  )
}

const scrollIntoView = (row: HTMLElement | null): void => void row?.scrollIntoView({ block: 'nearest' })

function describeMiss({ gap }: SearchResults): string {
  const reason = gap
    ? `Setpoint does not model ${gap.topic}.`
    : 'Nothing matches, so Setpoint may not cover this topic.'
  return `${reason} ${gap?.nearestLab ? 'The nearest lab:' : 'Some symptoms that it does cover:'}`
}

function Hits({
  id,
  found,
  highlight,
}: {
  readonly id: string
  readonly found: SearchResults
  readonly highlight: number
}) {
  const rows = found.entries.map((entry, index) => ({ entry, place: index }))
  return (
    <div className="finder-hits" ref={scrollIntoView}>
      <p className="finder-none" role="status">
        {found.nearest && describeMiss(found)}
      </p>
      {/* Keep focus in the input, or the list would close before the click lands. */}
      <div
        id={id}
        className="finder-list"
        role="listbox"
        aria-label="Results"
        tabIndex={-1}
        onMouseDown={(event) => event.preventDefault()}
      >
        {rows.map(({ entry, place: index }) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the field above handles the keys of the list
          <div
            key={index}
            id={`${id}-${index}`}
            className="finder-row"
            role="option"
            tabIndex={-1}
            aria-selected={index === highlight}
            ref={index === highlight ? scrollIntoView : undefined}
            onClick={() => choose(entry)}
          >
            <span className="finder-title">{entry.title}</span>
            <span className="finder-kind">{entry.kind}</span>
            <span className="finder-note">{entry.note}</span>
          </div>
        ))}
      </div>
    </div>
  )
}
