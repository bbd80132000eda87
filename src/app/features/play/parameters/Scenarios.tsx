import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { PLAY } from '../../../../contract/play.ts'
import { choosePreset } from '../../../state/routing/choose-preset.ts'
import { findPreset } from '../../../state/session/scenario-edits.ts'
import { useSession } from '../../../state/session/session.ts'

/** A collapsible list of the lab's presets, starting with Play's own. */
export function Scenarios({ lab }: { readonly lab: AnyLab }) {
  const [open, setOpen] = useState(false)
  const running = useSession((state) => findPreset(lab, state.preset))
  const presets = lab.presets.toSorted((a, b) => Number(b.key === PLAY) - Number(a.key === PLAY))
  const choose = (event: React.MouseEvent, key: string): void => {
    event.currentTarget.closest('.scenarios')?.querySelector('button')?.focus({ preventScroll: true })
    setOpen(false)
    choosePreset(lab, key)
    event.currentTarget.closest('.column-body')?.scrollTo(0, 0)
    scrollTo(0, 0)
  }
  return (
    <div className="scenarios">
      <button type="button" className="disclosure" aria-expanded={open} onClick={() => setOpen(!open)}>
        <ChevronRight size={15} strokeWidth={1.75} aria-hidden />
        Scenarios <small className="unseen">{running?.key !== PLAY && (running?.title ?? 'Custom')}</small>
      </button>
      {open && (
        <ul ref={reveal}>
          {presets.map(({ key, title, description }) => (
            <li key={key}>
              <button
                type="button"
                className="menu-item"
                aria-current={key === running?.key}
                onClick={(event) => choose(event, key)}
              >
                <span>
                  <span className="menu-label">{title}</span>
                  <span className="menu-note">{description}</span>
                </span>
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}

function reveal(list: HTMLElement | null): void {
  list?.parentElement?.querySelector('button')?.scrollIntoView({ block: 'start' })
}
