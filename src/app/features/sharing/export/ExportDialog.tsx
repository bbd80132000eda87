import { Check, Copy, Download } from 'lucide-react'
import { useEffect, useState } from 'react'
import { formatScope } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import { isSystem } from '../../../../contract/system/lab.ts'
import type { Exporter } from '../../../../contract/tools.ts'
import { LIMITATIONS_WARNING, renderExport } from '../../../../scenario/config/export.ts'
import { useImportedNames } from '../../../state/page/imported-names.ts'
import { finishStep } from '../../../state/page/journey.ts'
import { useSelectedScope } from '../../../state/page/scope.ts'
import { pause } from '../../../state/run/playback.ts'
import { useLabTools } from '../../../state/session/lab-tools.ts'
import { useSession } from '../../../state/session/session.ts'
import { copyText, downloadText } from '../../../ui/clipboard.ts'
import { Dialog } from '../../../ui/Dialog.tsx'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { useSettings } from '../../play/parameters/use-settings.ts'
import { currentRunUrl } from '../share/share-url.ts'
import { FormatList } from './FormatList.tsx'

const SystemExport = lazyComponent('The system', () => import('../../builder/system/SystemExport.tsx'))

const extensions: Readonly<Record<Exporter<Params>['language'], string>> = {
  yaml: 'yaml',
  csharp: 'cs',
  javascript: 'js',
  json: 'json',
  nginx: 'conf',
  shell: 'sh',
  go: 'go',
  vcl: 'vcl',
  hcl: 'hcl',
  java: 'java',
  scala: 'scala',
  conf: 'conf',
  mermaid: 'mmd',
}

interface ExportDialogProps {
  readonly lab: AnyLab
  /** Key of the initially selected exporter. */
  readonly target: string | undefined
  readonly onClose: () => void
}

/** Exports configuration, images and data. The run pauses so that all of them describe the same instant. */
export default function ExportDialog({ lab, target, onClose }: ExportDialogProps) {
  const frame = useSession((state) => state.frame)
  const sentence = useSession((state) => state.sentence)
  const exporters = useLabTools(lab)?.exporters
  useEffect(pause, [])
  if (!exporters) return null
  return (
    <Dialog title="Export" shape="wide" onClose={onClose}>
      {(isSystem(lab) || exporters.length > 0) && <ConfigurationExport lab={lab} all={exporters} target={target} />}
      {frame && <FormatList lab={lab} frame={frame} address={currentRunUrl(true, sentence)} />}
    </Dialog>
  )
}

interface ConfigurationExportProps extends Omit<ExportDialogProps, 'onClose'> {
  readonly all: readonly Exporter<Params>[]
}

/** A system offers its YAML first, and the formats of one service or call at a time. */
function ConfigurationExport({ lab, all, target: wanted }: ConfigurationExportProps) {
  const scopes = [...new Set(all.flatMap(({ scope }) => scope ?? []))]
  const selected = useSelectedScope()
  const [key, setKey] = useState(wanted ?? (isSystem(lab) ? undefined : all[0]?.key))
  const target = all.find((candidate) => candidate.key === key)
  const [scope, setScope] = useState(target?.scope ?? scopes.find((candidate) => candidate === selected) ?? scopes[0])
  const chooseScope = (chosen: string): void => {
    setScope(chosen)
    setKey(all.find((candidate) => candidate.scope === chosen)?.key)
  }
  const chip = (own: string | undefined, label: string) => (
    <button key={label} type="button" className="button" aria-pressed={own === key} onClick={() => setKey(own)}>
      {label}
    </button>
  )
  return (
    <>
      <h3>Configuration</h3>
      <p>
        {target
          ? 'The current settings for a real system. Review the file and its comments before you deploy it.'
          : 'The whole system with its current settings. Open it here again, or run it with setpoint-sim.'}
      </p>
      <fieldset className="chips export-targets">
        <legend className="unseen">System</legend>
        {isSystem(lab) && chip(undefined, 'System as YAML')}
        {scopes.length > 1 && (
          <select
            className="menu"
            aria-label="Service or call"
            value={scope}
            onChange={(event) => chooseScope(event.target.value)}
          >
            {scopes.map((candidate) => (
              <option key={candidate} value={candidate}>
                {formatScope(lab, candidate)}
              </option>
            ))}
          </select>
        )}
        {all.filter((candidate) => candidate.scope === scope).map((candidate) => chip(candidate.key, candidate.label))}
      </fieldset>
      {target ? (
        <ExportedFile lab={lab} target={target} />
      ) : (
        <SystemExport lab={lab}>
          {(text) => <FileText lab={lab} label="System as YAML" file="system.yaml" text={text} />}
        </SystemExport>
      )}
    </>
  )
}

function ExportedFile({ lab, target }: { readonly lab: AnyLab; readonly target: Exporter<Params> }) {
  const { values } = useSettings(lab)
  const name = useImportedNames((names) => names[lab.id])
  const { text, evidence, limitations } = renderExport(lab, target, values, { name })
  return (
    <>
      <div role="status">
        {limitations.length > 0 && <Limitations sentences={limitations} />}
        <p>{evidence}</p>
      </div>
      <FileText
        lab={lab}
        label={`Configuration for ${target.label}`}
        file={`${lab.id}-${target.key}.${extensions[target.language]}`}
        text={text}
      />
    </>
  )
}

interface FileTextProps {
  readonly lab: AnyLab
  readonly label: string
  readonly file: string
  readonly text: string
}

function FileText({ file, lab, label, text }: FileTextProps) {
  const [copied, setCopied] = useState<string>()
  const finish = (): void => {
    if (isSystem(lab)) finishStep('export')
  }
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(text)
    setCopied(isCopied ? text : undefined)
    if (isCopied) finish()
  }
  const download = (): void => {
    downloadText(file, text)
    finish()
  }
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling text must be reachable by keyboard */}
      <section className="code" tabIndex={0} aria-label={label}>
        <pre>
          <code>{text}</code>
        </pre>
      </section>
      <div className="dialog-buttons">
        <button type="button" className="button primary" onClick={() => void copy()}>
          {copied === text ? <Check size={16} aria-hidden /> : <Copy size={16} aria-hidden />}
          Copy
        </button>
        <button type="button" className="button" onClick={download}>
          <Download size={16} strokeWidth={1.75} aria-hidden />
          Download
        </button>
      </div>
    </>
  )
}

function Limitations({ sentences }: { readonly sentences: readonly string[] }) {
  return (
    <div className="export-limitations">
      <strong>{LIMITATIONS_WARNING}</strong>
      <ul>
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </div>
  )
}
