import { useEffect, useState } from 'react'
import { selectScope, useSelectedScope } from '../../../state/page/scope.ts'

const panes = ['Settings', 'Charts'] as const

interface DrillSheetProps {
  readonly isFixing: boolean
  readonly settings: React.ReactNode
  readonly charts: React.ReactNode
  readonly actions: React.ReactNode
}

/** The end of a drill on a phone. While a part is selected, its settings or charts slide over the graph. */
export function DrillSheet({ isFixing, settings, charts, actions }: DrillSheetProps) {
  const isOpen = useSelectedScope() !== undefined
  const [pane, setPane] = useState<(typeof panes)[number]>('Settings')
  useEffect(() => {
    if (isFixing) setPane('Settings')
  }, [isFixing])
  function close({ currentTarget }: React.MouseEvent): void {
    currentTarget.closest('main')?.querySelector<HTMLElement>('.drill-stage')?.focus({ preventScroll: true })
    selectScope(undefined)
  }
  return (
    <div className="drill-sheet" data-open={isOpen}>
      {isOpen && (
        <header>
          <fieldset className="segments" aria-label="Details of the selected part">
            {panes.map((name) => (
              <button
                key={name}
                type="button"
                className="segment"
                aria-pressed={name === pane}
                onClick={() => setPane(name)}
              >
                {name}
              </button>
            ))}
          </fieldset>
          <button type="button" className="button" onClick={close}>
            Close
          </button>
        </header>
      )}
      <div className="drill-sheet-body">
        {(!isOpen || pane === 'Settings') && settings}
        {(!isOpen || pane === 'Charts') && charts}
      </div>
      {actions}
    </div>
  )
}
