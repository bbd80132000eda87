import { type KeyboardEvent, type MouseEvent, type ReactNode, useId } from 'react'
import './picture.css'

/** How the things of a drawing are chosen. They are numbered from 0. */
export interface Picking {
  readonly label: string
  /** What a click or Enter does. */
  readonly hint: string
  /** The thing under the cursor, −1 for none, and that thing in words. */
  readonly cursor: number
  readonly text: string | undefined
  readonly onMove: (item: number) => void
  readonly onOpen: (item: number) => void
}

interface PickerProps extends Picking {
  readonly count: number
  /** Things in a row: the step of the arrows up and down. */
  readonly row?: number
  /** The thing that was clicked; by default the `data-item` of the element. */
  readonly itemAt?: (click: MouseEvent) => number
  readonly children: ReactNode
}

const marked = ({ target }: MouseEvent): number =>
  Number((target as Element).closest('[data-item]')?.getAttribute('data-item') ?? -1)

/**
 * Makes a drawing of any number of things one stop of Tab: arrows, Home and End move a cursor, Enter or a click opens.
 * Screen readers get a list of which only the option under the cursor exists.
 */
export function Picker(props: PickerProps) {
  const { children, count, cursor, hint, itemAt = marked, label, onMove, onOpen, row = 1, text } = props
  const id = useId()
  const exists = (item: number): boolean => item >= 0 && item < count
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    ArrowUp: -row,
    ArrowDown: row,
    Home: -Infinity,
    End: Infinity,
  }
  const press = (event: KeyboardEvent): void => {
    const step = steps[event.key]
    if (event.key === 'Enter' && exists(cursor)) onOpen(cursor)
    if (step === undefined || event.altKey) return
    event.preventDefault()
    onMove(Math.max(0, Math.min(count - 1, cursor + step)))
  }
  const click = (event: MouseEvent): void => {
    const item = itemAt(event)
    if (!exists(item)) return
    onMove(item)
    onOpen(item)
  }
  return (
    <div
      className="picker"
      role="listbox"
      tabIndex={0}
      aria-label={label}
      aria-activedescendant={exists(cursor) ? `${id}${cursor}` : undefined}
      data-hint={hint}
      onFocus={({ target }) => cursor < 0 && target.matches(':focus-visible') && onMove(0)}
      onKeyDown={press}
      onClick={click}
    >
      {children}
      {exists(cursor) && (
        // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus and names its active option
        <div
          key={cursor}
          id={`${id}${cursor}`}
          className="unseen"
          role="option"
          aria-selected
          aria-posinset={cursor + 1}
          aria-setsize={count}
          aria-label={text}
        />
      )}
    </div>
  )
}
