import { ChevronRight, Search } from 'lucide-react'
import { useState } from 'react'
import { listButtonActs } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import { useFocusRequest } from '../../../state/lesson/setting-focus.ts'
import { findChangedParams } from '../../../state/session/scenario-edits.ts'
import { SettingsGroup } from './SettingsGroup.tsx'
import { isSettingVisible, useSettings } from './use-settings.ts'

const groupTitles = { mechanism: 'Mechanism', load: 'Load', faults: 'Faults' }

interface AllSettingsProps {
  readonly lab: AnyLab
  /** Parameters that already have a control above. They are repeated only in search results. */
  readonly listed: readonly string[]
}

/** A collapsible, searchable list of settings and actions. */
export function AllSettings({ lab, listed }: AllSettingsProps) {
  const { values, baseline } = useSettings(lab)
  const [open, setOpen] = useState(false)
  const [query, setQuery] = useState('')
  const hasFocusRequest = useFocusRequest(({ name }) => name !== undefined && !listed.includes(name))
  if (hasFocusRequest && (!open || query !== '')) {
    setOpen(true)
    setQuery('')
  }
  const changed = findChangedParams(values, baseline).length
  return (
    <div className="all-settings" data-open={open}>
      <button type="button" className="disclosure" aria-expanded={open} onClick={() => setOpen(!open)}>
        <ChevronRight size={15} strokeWidth={1.75} aria-hidden />
        All settings
        <small data-testid="changed">{changed > 0 && `${changed} changed`}</small>
      </button>
      {open && (
        <>
          <label className="filter" ref={scrollIntoView}>
            <Search size={14} strokeWidth={1.75} aria-hidden />
            <input
              type="search"
              aria-label="Search settings"
              placeholder="Search settings and actions"
              value={query}
              onChange={({ target }) => setQuery(target.value)}
            />
          </label>
          <MatchingSettings lab={lab} listed={query.trim() ? [] : listed} query={query} />
        </>
      )}
    </div>
  )
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'center' })
}

function MatchingSettings({ lab, listed, query }: AllSettingsProps & { readonly query: string }) {
  const { values } = useSettings(lab)
  const words = query.toLowerCase().split(/\s+/)
  const isMatch = ([key, { label, help }]: readonly [string, { label: string; help: string }]): boolean =>
    words.every((word) => `${key} ${label} ${help}`.toLowerCase().includes(word))
  const acts = listButtonActs(lab).filter(isMatch)
  const params = Object.entries(lab.params as Params)
    .filter(isMatch)
    .filter(([name]) => !listed.includes(name) && isSettingVisible(lab, name, values))
    .sort(([, a], [, b]) => Number(a.advanced ?? false) - Number(b.advanced ?? false))
  if (params.length + acts.length === 0)
    return (
      <p className="note" role="status">
        No setting in the current mode matches “{query}”.
      </p>
    )
  return Object.entries(groupTitles).map(([key, title]) => (
    <SettingsGroup
      key={key}
      lab={lab}
      title={title}
      params={params.filter(([, { group }]) => group === key).map(([name]) => name)}
      acts={acts.filter(([, { group }]) => group === key).map(([name]) => name)}
    />
  ))
}
