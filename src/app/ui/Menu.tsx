import { Check } from 'lucide-react'
import { useEffect, useId, useRef, useState } from 'react'

export interface MenuItem {
  readonly key: string
  readonly label: string
  readonly note?: string
  /** The heading above this item and the others that name it. */
  readonly group?: string
  readonly checked?: boolean
  readonly disabled?: boolean
  readonly onSelect: () => void
  /** Replaces the check mark. */
  readonly icon?: React.ReactNode
  /** For an item that can also be dragged out of the menu. `close` closes the menu. */
  readonly onPointerDown?: (event: React.PointerEvent<HTMLElement>, close: () => void) => void
}

interface MenuProps {
  readonly label: string
  readonly button: React.ReactNode
  readonly className?: string
  readonly items: readonly MenuItem[]
  /** The edge of the button that the list is aligned with. */
  readonly align?: 'start' | 'end'
  /** Checked items are independent toggles rather than one selection. */
  readonly multiple?: boolean
  /** Text below the items, which describes the menu. */
  readonly footer?: React.ReactNode
}

/** A menu button. Arrow keys move focus; Escape or an outside click closes it. */
export function Menu({
  label,
  button,
  className = 'button',
  items,
  align = 'start',
  multiple = false,
  footer,
}: MenuProps) {
  const [open, setOpen] = useState(false)
  const id = useId()
  const root = useRef<HTMLDivElement>(null)
  const close = (): void => {
    setOpen(false)
    root.current?.querySelector<HTMLElement>('button')?.focus()
  }
  useOutside(root, open, () => setOpen(false))
  return (
    <div className="menu-root" ref={root}>
      <button
        type="button"
        className={className}
        aria-haspopup="menu"
        aria-expanded={open}
        aria-controls={open ? id : undefined}
        aria-label={label}
        onClick={() => setOpen(!open)}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown') return
          event.preventDefault()
          setOpen(true)
        }}
      >
        {button}
      </button>
      {open && (
        <MenuList
          id={id}
          label={label}
          items={items}
          align={align}
          multiple={multiple}
          footer={footer}
          onClose={close}
        />
      )}
    </div>
  )
}

interface MenuListProps extends Pick<MenuProps, 'label' | 'items' | 'multiple' | 'footer'> {
  readonly id: string
  readonly align: 'start' | 'end'
  readonly onClose: () => void
}

function MenuList({ id, label, items, align, multiple, footer, onClose }: MenuListProps) {
  const list = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const chosen = list.current?.querySelector<HTMLElement>('[aria-checked="true"]')
    const first = list.current?.querySelector<HTMLElement>('button:not(:disabled)')
    const start = chosen ?? first
    start?.focus()
  }, [])
  const toButton = (item: MenuItem): React.ReactNode => (
    <button
      key={item.key}
      type="button"
      className="menu-item"
      role={item.checked === undefined ? 'menuitem' : multiple ? 'menuitemcheckbox' : 'menuitemradio'}
      {...(item.checked !== undefined && { 'aria-checked': item.checked })}
      disabled={item.disabled}
      tabIndex={-1}
      onPointerDown={(event) => item.onPointerDown?.(event, onClose)}
      onClick={() => {
        onClose()
        item.onSelect()
      }}
    >
      <span className="menu-check">{item.checked ? <Check size={14} /> : item.icon}</span>
      <span>
        <span className="menu-label">{item.label}</span>
        {item.note !== undefined && <span className="menu-note">{item.note}</span>}
      </span>
    </button>
  )
  return (
    <div
      ref={list}
      id={id}
      className={`menu-list ${align}`}
      role="menu"
      aria-describedby={footer ? `${id}-footer` : undefined}
      aria-label={label}
      tabIndex={-1}
      onKeyDown={(event) => {
        if (event.key === 'Escape') onClose()
        if (moveFocus(list.current, event.key) || event.key === 'Escape') event.preventDefault()
        event.stopPropagation()
      }}
    >
      {items.map((item) => {
        const { group } = item
        if (group === undefined) return toButton(item)
        const members = items.filter((other) => other.group === group)
        return (
          item === members[0] && (
            <fieldset key={group} className="menu-group" aria-label={group}>
              <div className="menu-heading" aria-hidden>
                {group}
              </div>
              {members.map(toButton)}
            </fieldset>
          )
        )
      })}
      {footer && <div id={`${id}-footer`}>{footer}</div>}
    </div>
  )
}

function moveFocus(list: HTMLElement | null, key: string): boolean {
  const items = [...(list?.querySelectorAll<HTMLElement>('button:not(:disabled)') ?? [])]
  const at = items.indexOf(document.activeElement as HTMLElement)
  const indexByKey: Readonly<Record<string, number>> = {
    ArrowDown: (at + 1) % items.length,
    ArrowUp: (at - 1 + items.length) % items.length,
    Home: 0,
    End: items.length - 1,
  }
  const index = indexByKey[key]
  if (index === undefined) return false
  items[index]?.focus()
  return true
}

function useOutside(root: React.RefObject<HTMLElement | null>, active: boolean, onOutside: () => void): void {
  useEffect(() => {
    if (!active) return undefined
    const listener = (event: Event): void => {
      if (event.target instanceof Node && !root.current?.contains(event.target)) onOutside()
    }
    document.addEventListener('pointerdown', listener)
    document.addEventListener('focusin', listener)
    return () => {
      document.removeEventListener('pointerdown', listener)
      document.removeEventListener('focusin', listener)
    }
  })
}
