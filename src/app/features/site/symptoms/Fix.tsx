import { ArrowRight, Check, Copy } from 'lucide-react'
import { useMemo, useState } from 'react'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { showNotice } from '../../../state/session/session.ts'
import { copyText } from '../../../ui/clipboard.ts'
import { Diff } from '../../../ui/Diff.tsx'
import { buildLabLink, type Diagnosis, describeCapacityNeed, describeEffect } from './diagnosis.ts'
import { type FixOption, listFixes } from './fixes.ts'

interface FixPanelProps {
  readonly diagnosis: Diagnosis
  readonly selectedKey: string | undefined
  readonly onSelect: (key: string) => void
}

/** The selected fix with its measured effect, configuration and trade-off. */
export function FixPanel({ diagnosis, selectedKey, onSelect }: FixPanelProps) {
  const { symptom, inputs, fix, fixed } = diagnosis
  const { offered, unsupported } = useMemo(() => listFixes(diagnosis), [diagnosis])
  const selected = offered.find(({ key }) => key === selectedKey) ?? fix
  const shortfall = describeCapacityNeed(diagnosis)
  return (
    <>
      {shortfall && (
        <p className="symptom-advice">
          <strong>You need more capacity.</strong> {shortfall}
        </p>
      )}
      <fieldset className="chips">
        <legend className="unseen">Fix to simulate</legend>
        {offered.map(({ key, label }) => (
          <button
            key={key}
            type="button"
            className="button small"
            aria-pressed={key === selected.key}
            onClick={() => onSelect(key)}
          >
            {label}
          </button>
        ))}
      </fieldset>
      <p aria-live="polite">
        {selected.key === fix.key ? (
          <>
            <ToneShape tone={fixed.verdict} /> {describeEffect(diagnosis)}
          </>
        ) : (
          'Simulating this change…'
        )}
      </p>
      <p className="symptom-advice">{selected.advice}</p>
      <Configuration fix={selected} />
      <p>
        <strong>Trade-off.</strong> {selected.tradeOff}
      </p>
      <p>
        <strong>Pitfall.</strong> {symptom.pitfall}
      </p>
      <div className="chips">
        <a className="button primary" href={buildLabLink(diagnosis, selected)}>
          Open in the lab <ArrowRight size={16} strokeWidth={1.75} aria-hidden />
        </a>
        <CopyButton label="Copy link" text={location.href} />
      </div>
      <SystemNotes title="Other systems (not simulated)" notes={Object.entries(symptom.otherSystems?.(inputs) ?? {})} />
      <SystemNotes
        title="Exports that cannot express this fix"
        notes={unsupported.map(({ label, file }) => [label, file?.limitations.join(' ') ?? ''])}
      />
    </>
  )
}

function Configuration({ fix: { label, file, diff, note } }: { readonly fix: FixOption }) {
  if (!file) return null
  if (diff.length === 0) return <p>Your configuration already has these settings.</p>
  return (
    <>
      {note && <p>{note}</p>}
      <Diff lines={diff} label={label} />
      <small>{file.evidence}</small>
      <div>
        <CopyButton label="Copy the whole file" text={file.text} />
      </div>
    </>
  )
}

interface SystemNotesProps {
  readonly title: string
  readonly notes: readonly (readonly [system: string, text: string])[]
}

function SystemNotes({ title, notes }: SystemNotesProps) {
  if (notes.length === 0) return null
  return (
    <>
      <h3 className="symptom-aside">{title}</h3>
      {notes.map(([system, text]) => (
        <p key={system}>
          <strong>{system}.</strong> {text}
        </p>
      ))}
    </>
  )
}

function CopyButton({ label, text }: { readonly label: string; readonly text: string }) {
  const [copied, setCopied] = useState<string>()
  const copy = async (): Promise<void> => {
    if (await copyText(text)) setCopied(text)
    else showNotice('Nothing was copied.', ['The browser blocked clipboard access.'])
  }
  return (
    <button type="button" className="button" onClick={() => void copy()}>
      {copied === text ? <Check size={16} aria-label="Copied" /> : <Copy size={16} aria-hidden />}
      {label}
    </button>
  )
}
