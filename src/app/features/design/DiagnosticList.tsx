import { useEffect, useRef, useState } from 'react'
import { formatCount } from '../../../base/units.ts'
import { applyQuickFix, type DesignSlot, type Diagnostic } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { ChooseRuleDialog } from './pickers/ChooseRuleDialog.tsx'

const severityStyles = {
  stops: { tone: 'failed', words: ' has an error' },
  'left out': { tone: 'caution', words: ' is ignored' },
  note: { tone: 'idle', words: '' },
} as const

interface Props {
  readonly designSlot: DesignSlot<AnyLab>
  readonly diagnostics: readonly Diagnostic[]
  /** The source that the diagnostics refer to. Undefined while it is being edited. */
  readonly text: string | undefined
  /** Whether the source and its line numbers are on screen. */
  readonly showsLines: boolean
  readonly onChange: (text: string) => void
}

/** Lists a design's diagnostics with their quick fixes and questions. */
export function DiagnosticList({ designSlot, diagnostics, text, showsLines, onChange }: Props) {
  const list = useRef<HTMLUListElement>(null)
  const hasAnswered = useRef(false)
  const [asked, setAsked] = useState<Diagnostic>()
  useEffect(() => {
    if (!asked && hasAnswered.current) list.current?.focus()
    hasAnswered.current = false
  }, [asked])
  const applyFix = (diagnostic: Diagnostic): void => {
    if (text !== undefined) onChange(applyQuickFix(text, diagnostic))
    // Move focus to the list, because the button disappears with its diagnostic.
    list.current?.focus()
  }
  return (
    <>
      <p className="unseen" role="status">
        {formatCount(diagnostics.length, 'diagnostics')} for your design
      </p>
      <ul
        ref={list}
        className="design-faults"
        aria-label="Design diagnostics"
        tabIndex={diagnostics.length > 0 ? 0 : -1}
      >
        {diagnostics.map((diagnostic) => (
          <li key={`${diagnostic.line} ${diagnostic.message}`} data-tone={severityStyles[diagnostic.severity].tone}>
            <ToneShape tone={severityStyles[diagnostic.severity].tone} />
            <p>
              {(showsLines || diagnostic.severity !== 'note') && (
                <b>
                  Line {diagnostic.line}
                  {severityStyles[diagnostic.severity].words}.{' '}
                </b>
              )}
              {diagnostic.message}
            </p>
            {diagnostic.fix && (
              <button
                type="button"
                className="button small"
                aria-disabled={text === undefined}
                onClick={() => applyFix(diagnostic)}
              >
                {diagnostic.fix.label}
              </button>
            )}
            {diagnostic.question && (
              <button
                type="button"
                className="button small"
                aria-disabled={text === undefined}
                onClick={() => text !== undefined && setAsked(diagnostic)}
              >
                Choose rule
              </button>
            )}
          </li>
        ))}
      </ul>
      {asked?.question && text !== undefined && (
        <ChooseRuleDialog
          designSlot={designSlot}
          question={asked.question}
          diagnostic={asked}
          text={text}
          onChange={(answered) => {
            hasAnswered.current = true
            onChange(answered)
          }}
          onClose={() => setAsked(undefined)}
        />
      )}
    </>
  )
}
