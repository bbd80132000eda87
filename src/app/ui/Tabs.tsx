import { useEffect, useRef } from 'react'
import { useOverflowIndicator } from './use-overflow.ts'

interface Tab<Key> {
  readonly key: Key
  readonly label: string
  /** A small count beside the label. */
  readonly note?: string | undefined
  /** The id of this tab's panel, if it is not the list's. */
  readonly panel?: string
}

interface TabsProps<Key> {
  readonly label: string
  readonly tabs: readonly Tab<Key>[]
  readonly selected: Key
  /** The id of the panel that the tabs control. */
  readonly panel: string
  readonly onSelect: (key: Key) => void
}

/** A tab list with a single tab stop. Arrow keys change the selection. */
export function Tabs<Key extends string>({ label, tabs, selected, panel, onSelect }: TabsProps<Key>) {
  const list = useRef<HTMLDivElement>(null)
  useOverflowIndicator(list)
  const selectedId = `${tabs.find(({ key }) => key === selected)?.panel ?? panel}-${selected}`
  useEffect(() => {
    // Deferred, because measuring immediately would force a synchronous layout.
    const request = requestAnimationFrame(() => {
      const tab = document.getElementById(selectedId)
      if (list.current && tab) list.current.scrollLeft += scrollDistanceTo(list.current, tab)
    })
    return () => cancelAnimationFrame(request)
  }, [selectedId])
  const move = (event: React.KeyboardEvent): void => {
    const at = tabs.findIndex(({ key }) => key === selected)
    const indexByKey: Readonly<Record<string, number>> = {
      ArrowRight: (at + 1) % tabs.length,
      ArrowLeft: (at - 1 + tabs.length) % tabs.length,
      Home: 0,
      End: tabs.length - 1,
    }
    const index = indexByKey[event.key]
    const next = index === undefined ? undefined : tabs[index]
    if (!next) return
    event.preventDefault()
    onSelect(next.key)
    list.current?.querySelectorAll<HTMLElement>('[role="tab"]')[index as number]?.focus()
  }
  return (
    <div ref={list} className="tabs" role="tablist" aria-label={label} tabIndex={-1} onKeyDown={move}>
      {tabs.map((tab) => (
        <button
          key={tab.key}
          type="button"
          id={`${tab.panel ?? panel}-${tab.key}`}
          className="tab"
          role="tab"
          aria-selected={tab.key === selected}
          aria-controls={tab.panel ?? panel}
          tabIndex={tab.key === selected ? 0 : -1}
          onClick={() => onSelect(tab.key)}
        >
          <span>{tab.label}</span>
          {tab.note !== undefined && <span className="tab-note">{tab.note}</span>}
        </button>
      ))}
    </div>
  )
}

/** Width of the overflow indicator in pixels. */
const INDICATOR_WIDTH = 28

/** Returns the horizontal scroll distance that brings a tab into view. */
function scrollDistanceTo(list: HTMLElement, tab: HTMLElement): number {
  const space = list.getBoundingClientRect()
  const own = tab.getBoundingClientRect()
  if (own.right > space.right - INDICATOR_WIDTH) return own.right - space.right + INDICATOR_WIDTH
  return Math.min(0, own.left - space.left - INDICATOR_WIDTH)
}
