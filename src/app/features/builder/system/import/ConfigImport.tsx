import { useMemo, useState } from 'react'
import { parseSystem } from '../../../../../system/format/parse.ts'
import { useSelectedScope } from '../../../../state/page/scope.ts'
import { listCalls, listServices } from '../builder/parts.ts'
import { editSystem } from '../run-system.ts'
import { ImportButtons } from './ImportButtons.tsx'
import { ImportPreview } from './ImportPreview.tsx'
import { useImport } from './use-import.ts'

interface ConfigImportProps {
  readonly text: string
  /** The text of the running system. */
  readonly running: string
  /** Why the last file or paste was rejected. */
  readonly error: string | undefined
  readonly onImported: () => void
  readonly onClose: () => void
}

/** Previews what a configuration file changes in one service or call. */
export function ConfigImport({ error, onClose, onImported, running, text }: ConfigImportProps) {
  const parts = useMemo(() => {
    const { spec } = parseSystem(running)
    return spec ? [...listServices(spec), ...listCalls(spec)] : []
  }, [running])
  const scope = useSelectedScope()
  const [part, setPart] = useState((parts.find(({ key }) => key === scope) ?? parts[0])?.key ?? '')
  const [entry, setEntry] = useState<{ readonly text: string; readonly part: string; readonly name: string }>()
  const wanted = entry?.text === text && entry.part === part ? entry.name : undefined
  const { outcome, isCurrent } = useImport({ text, current: running, target: part, wanted })
  const names = outcome?.names ?? []
  const apply = (result: string): void => {
    editSystem('import', () => result)
    onImported()
  }
  return (
    <>
      <fieldset className="system-import-options" aria-label="Destination">
        <Choice label="Apply to" value={part} options={parts} onChange={setPart} />
        {names.length > 1 && (
          <Choice
            label="Entry"
            value={wanted ?? names[0]}
            options={names.map((name) => ({ key: name, title: name }))}
            onChange={(name) => setEntry({ text, part, name })}
          />
        )}
      </fieldset>
      <ImportPreview outcome={error === undefined ? outcome : { failed: error }} text={text} />
      <ImportButtons
        label="Apply settings"
        result={outcome && 'text' in outcome && isCurrent && error === undefined ? outcome.text : undefined}
        onApply={apply}
        onClose={onClose}
      />
    </>
  )
}

interface ChoiceProps {
  readonly label: string
  readonly value: string | undefined
  readonly options: readonly { readonly key: string; readonly title: string }[]
  readonly onChange: (key: string) => void
}

function Choice({ label, value, options, onChange }: ChoiceProps) {
  return (
    <label className="import-choice">
      {label}
      <select className="menu" value={value} onChange={({ target }) => onChange(target.value)}>
        {options.map(({ key, title }) => (
          <option key={key} value={key}>
            {title}
          </option>
        ))}
      </select>
    </label>
  )
}
