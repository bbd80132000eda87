import { type ImportPlan, planImport, startImportedRun } from './start-run.ts'
import './import.css'
import { FileUp } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { formatParamValue } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { applyDependentBounds, type Params, type ParamValue, type ParamValues } from '../../../../contract/param.ts'
import type { Importer, ImportRules } from '../../../../contract/tools.ts'
import {
  countCharacters,
  formatOf,
  hasMatch,
  type Project,
  toFiles,
  toPastedFile,
} from '../../../../formats/syntax/project.ts'
import { loadImportRules } from '../../../../labs/breaking-point-catalog.ts'
import { labsWithBreakingPoints } from '../../../../labs/catalog.ts'
import { toChosenEntry } from '../../../../scenario/config/every-lab.ts'
import {
  type ImportError,
  type ImportSuccess,
  importersOf,
  importText,
  listRuleNotices,
  maxImportLength,
  mayBelongElsewhere,
} from '../../../../scenario/config/import.ts'
import { describeSkipped } from '../../../../scenario/config/project-files.ts'
import type { ValueSources } from '../../../../scenario/config/value-sources.ts'
import { sizeLimitNotice } from '../../../../scenario/notice.ts'
import { MAX_FILE_LENGTH } from '../../../../scenario/sharing/file.ts'
import { formatActiveWarnings } from '../../../../scenario/warnings.ts'
import { keepPaused } from '../../../state/run/keep-paused.ts'
import { preloadLab } from '../../../state/run/simulation-connection.ts'
import { useLabTools } from '../../../state/session/lab-tools.ts'
import { Dialog } from '../../../ui/Dialog.tsx'
import { describeReadError } from '../../../ui/file-text.ts'
import { LoadError } from '../../../ui/LoadError.tsx'
import { pickFiles } from '../../../ui/pick-files.ts'
import { FileLimits, useFileLimits } from './FileLimits.tsx'
import { OtherImporters } from './OtherImporters.tsx'
import { openLab } from './open-lab.ts'
import { importIntoOtherLabs, type OtherLabs } from './other-labs.ts'
import { ProjectText } from './ProjectText.tsx'
import { addFiles, type ChosenProject, readProject } from './read-project.ts'
import { SettingsBySource } from './SettingsBySource.tsx'
import { TypedTextButton } from './TypedTextButton.tsx'
import { listTypedTexts, saveTypedText } from './typed-texts.ts'

interface ImportDialogProps {
  readonly lab: AnyLab
  /** Key of the importer. */
  readonly source: string
  /** The pasted or dropped files that the dialog opens with. */
  readonly initialFiles?: Project | undefined
  /** Files that were dropped with those, but are not part of their configuration. */
  readonly skipped?: readonly string[] | undefined
  readonly onClose: () => void
}

/** Returns the text of a project that has one file. Only such a text is offered again after the dialog closes. */
const soleTextOf = (files: Project = []): string => (files.length === 1 ? toFiles(files)[0]!.text : '')

/** Imports pasted text or a project's files, and shows their limits beside the resulting settings. */
export default function ImportDialog({ lab, source, initialFiles, skipped = [], onClose }: ImportDialogProps) {
  const tools = useLabTools(lab)
  const found = useMemo(
    () => tools && importersOf(lab, tools, 'paste').find(({ key }) => key === source),
    [lab, tools, source],
  )
  const dialog = `${lab.id} ${source}`
  const [files, setFiles] = useState(() => initialFiles ?? toFiles(listTypedTexts(dialog)[0] ?? ''))
  useEffect(() => saveTypedText(dialog, soleTextOf(initialFiles)), [dialog, initialFiles])
  const [fileError, setFileError] = useState('')
  const [loaded, setLoaded] = useState<ChosenProject>({ files, skipped })
  const [attempt, setAttempt] = useState(0)
  const [choice, setChoice] = useState<{ readonly files: Project; readonly name: string }>()
  const wanted = choice?.files === files ? choice.name : undefined
  const isConfig = found?.group === 'mechanism' && hasMatch(files, /\S/)
  const limits = useFileLimits(isConfig ? files : undefined)
  const hasLimits = isConfig && (labsWithBreakingPoints.includes(lab.id) || limits.results.listed.length > 0)
  // The settings wait for the limits, and the run for both, because they share the connection and the main thread.
  const importer = limits.isBusy ? undefined : found
  const first = useImportResult(lab, importer, files, attempt)
  const chosen = useImportResult(lab, wanted === undefined ? undefined : importer, files, attempt, wanted)
  const read = wanted === undefined ? first : chosen
  const isRead = read !== undefined
  useEffect(() => (isRead ? preloadRun(lab) : undefined), [isRead, lab])
  useEffect(keepPaused, [])
  if (!found) return null
  /** Returns false if the files are too long. */
  const show = (next: Project): boolean => {
    // Oversized input never reaches the text area, whose layout alone would block the page.
    const limit = Math.min(MAX_FILE_LENGTH, maxImportLength([found]))
    const fits = countCharacters(next) <= limit
    setFileError(fits ? '' : sizeLimitNotice(limit))
    setFiles(fits && next.length > 0 ? next : toFiles(''))
    return fits
  }
  const showText = (next: string): void => void show(toFiles(next))
  const edit = (index: number, next: string, before: string): void => {
    // A single file's text may have been replaced altogether, so it becomes a paste.
    const file = files.length > 1 ? { name: files[index]!.name, text: next } : toPastedFile(next)
    if (show(files.with(index, file))) saveTypedText(dialog, next, before)
  }
  const take = (picked: readonly File[], isInFolder = true): void => {
    setFileError('')
    readProject(picked, [found], isInFolder).then(
      (next) => {
        setLoaded(next)
        show(next.files)
      },
      (error: unknown) => setFileError(describeReadError(error)),
    )
  }
  // An edited file needs its name again to be combined with others.
  const named = toFiles(
    files.length === loaded.files.length ? files.map((file, at) => ({ ...file, name: loaded.files[at]!.name })) : files,
  )
  const set: ParamValues | undefined = read && 'set' in read ? settingsOf(read.set) : undefined
  const names = Object.keys(set ?? {})
  const ready = read && 'set' in read ? read : undefined
  const plan = ready && set && planImport(lab, ready.rules, found, { settings: set, sources: ready.sources })
  const start = async (): Promise<void> => {
    if (!ready || !plan) return
    for (const { text } of toFiles(files)) saveTypedText(dialog, '', text)
    onClose()
    await openLab(lab)
    const kept = { files: [...files], wanted, name: wanted ?? ready.names?.[0] }
    startImportedRun(lab, ready.rules, found, plan, kept, ready.others)
  }
  return (
    <Dialog onClose={onClose} title={found.label} shape={hasLimits ? 'full' : 'wide'} onFile={(_, all) => take(all)}>
      <div className="import-columns">
        {hasLimits && <FileLimits {...limits} />}
        <div className="import-source">
          {hasLimits ? <h3>Settings for the lab “{lab.title}”</h3> : <p>{found.help}</p>}
          <ProjectText files={files} placeholder={found.example} onEdit={edit} />
          <Sources accept={found.accept} onFiles={take} onText={showText} example={found.example}>
            {named.some(formatOf) && (
              <button
                type="button"
                className="button"
                onClick={() => pickFiles((added) => take(addFiles(named, added), false))}
              >
                Add files
              </button>
            )}
            <TypedTextButton dialog={dialog} text={soleTextOf(files)} onText={showText} />
          </Sources>
          {loaded.files === files && loaded.skipped.length > 0 && <p>{describeSkipped(loaded.skipped)}</p>}
          <Choice read={first} wanted={wanted} onChoose={(name) => setChoice({ files, name })} />
          <p role="alert" className="failed-text">
            {fileError && `${fileError} Nothing was changed.`}
          </p>
          {read instanceof Error ? (
            <LoadError what="The importer" failure={read} onRetry={() => setAttempt(attempt + 1)} />
          ) : (
            <Preview lab={lab} read={read} plan={plan} files={files} dialog={dialog} />
          )}
          {hasLimits && <p>{found.help}</p>}
        </div>
      </div>
      <div className="dialog-buttons">
        <button type="button" className="button primary" disabled={names.length === 0} onClick={() => void start()}>
          Start a run with {names.length === 1 ? 'this setting' : `these ${names.length || ''} settings`}
        </button>
        <button type="button" className="button" onClick={onClose}>
          Cancel
        </button>
      </div>
    </Dialog>
  )
}

/** Fetches what the run and its results need while the user reads. A load error is reported when they open. */
function preloadRun({ id }: AnyLab): void {
  preloadLab(id)
  import('../../play/breaking-points/BreakingPoints.tsx').catch(() => undefined)
}

const settingsOf = (set: Readonly<Record<string, ParamValue | undefined>>): ParamValues =>
  Object.fromEntries(Object.entries(set).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])))

/** The settings read from an imported text, with everything that is needed to plan their run. */
interface ReadText extends ImportSuccess {
  readonly sources: ValueSources
  readonly rules: ImportRules
  /** The runs for the same text in the other labs that can read it. */
  readonly others: OtherLabs['runs']
}

type Reading = ReadText | ImportError | Error

async function readText(lab: AnyLab, source: Importer<Params>, files: Project, wanted?: string): Promise<Reading> {
  const read = await importText([source], files, wanted)
  if ('failed' in read) return read
  const result = read[0]!
  const [rules, sources] = await Promise.all([loadImportRules(lab), result.findSources()])
  const name = wanted ?? (result.workload?.isMain === false ? result.names?.[0] : undefined)
  const chosen = name === undefined ? undefined : toChosenEntry(name, result)
  const { rejections = [], runs = [] } =
    source.group === 'mechanism' && rules.breakingPoints ? await importIntoOtherLabs(lab, files, chosen) : {}
  const broken = await listRuleNotices(files, read)
  return {
    ...result,
    notices: [...broken, ...rejections, ...result.notices],
    rules,
    others: runs,
    sources,
  }
}

interface Answer {
  readonly files: Project
  readonly attempt: number
  readonly wanted: string | undefined
  readonly read: Reading
}

/** Parses the files. Returns undefined while they are empty or being parsed. Increment `attempt` to retry. */
function useImportResult(
  lab: AnyLab,
  source: Importer<Params> | undefined,
  files: Project,
  attempt: number,
  wanted?: string,
): Reading | undefined {
  const [answer, setAnswer] = useState<Answer>()
  useEffect(() => {
    if (!source || !hasMatch(files, /\S/)) return
    let isStale = false
    const publish = (read: Reading): void => {
      if (!isStale) setAnswer({ files, attempt, wanted, read })
    }
    readText(lab, source, files, wanted).then(publish, publish)
    return () => {
      isStale = true
    }
  }, [lab, source, files, attempt, wanted])
  return answer?.files === files && answer.attempt === attempt && answer.wanted === wanted ? answer.read : undefined
}

interface ChoiceProps {
  readonly read: Reading | undefined
  readonly wanted: string | undefined
  readonly onChoose: (name: string) => void
}

/** Asks the import's question, or else which breaker, limit or route to import if the text defines several. */
function Choice({ read, wanted, onChoose }: ChoiceProps) {
  if (!read || !('set' in read)) return null
  const { names = [] } = read
  const { answers, text } = read.question ?? {
    text: `Which of the ${names.length}?`,
    answers: names.map((name) => ({ name, label: name })),
  }
  if (answers.length < 2) return null
  return (
    <label className="import-choice">
      {text}
      <select className="menu" value={wanted ?? answers[0]?.name} onChange={({ target }) => onChoose(target.value)}>
        {answers.map(({ label, name }) => (
          <option key={name} value={name}>
            {label}
          </option>
        ))}
      </select>
    </label>
  )
}

interface SourcesProps {
  readonly accept: string
  readonly example: string
  readonly onFiles: (files: readonly File[]) => void
  readonly onText: (text: string) => void
  readonly children: React.ReactNode
}

function Sources({ accept, example, onFiles, onText, children }: SourcesProps) {
  const file = useRef<HTMLInputElement>(null)
  return (
    <div className="dialog-buttons">
      <button type="button" className="button" onClick={() => file.current?.click()}>
        <FileUp size={16} strokeWidth={1.75} aria-hidden />
        Choose files
      </button>
      <button type="button" className="button" onClick={() => onText(example)}>
        Try the example
      </button>
      {children}
      <input
        ref={file}
        type="file"
        accept={accept}
        multiple
        hidden
        aria-label="File to import"
        onChange={(event) => {
          const chosen = [...(event.target.files ?? [])]
          // Reset the input so that the same file can be chosen again after editing it.
          event.target.value = ''
          if (chosen.length > 0) onFiles(chosen)
        }}
      />
    </div>
  )
}

/** Returns warnings about imported values that conflict with other settings or are clamped by them. */
function conflicts(lab: AnyLab, wanted: ParamValues): readonly string[] {
  const params: Params = lab.params
  const values = applyDependentBounds(params, wanted)
  const moved = Object.entries(values).flatMap(([name, value]) => {
    const param = params[name]
    if (!param || value === wanted[name]) return []
    return [
      `${param.label} will be adjusted to ${formatParamValue(param, value)} to stay within the range ` +
        'that other settings allow.',
    ]
  })
  return [...formatActiveWarnings(lab, values), ...moved]
}

interface PreviewProps {
  readonly lab: AnyLab
  readonly read: ImportSuccess | ImportError | undefined
  readonly plan: ImportPlan | undefined
  readonly files: Project
  /** The lab's ID and the importer's key. */
  readonly dialog: string
}

function Preview({ dialog, files, lab, plan, read }: PreviewProps) {
  const notices = plan && read && 'notices' in read ? [...conflicts(lab, plan.scenario.params), ...read.notices] : []
  return (
    <div className="import-preview" role="status">
      {!read && hasMatch(files, /\S/) && <p>Reading the text…</p>}
      {read && 'failed' in read && <p className="failed-text">{read.failed} Nothing was changed.</p>}
      {notices.length > 0 && (
        <ul className="sentences">
          {notices.map((notice) => (
            <li key={notice}>{notice}</li>
          ))}
        </ul>
      )}
      {plan && <SettingsBySource lab={lab} plan={plan} />}
      {read && (!('failed' in read) || mayBelongElsewhere(read)) && <OtherImporters current={dialog} input={files} />}
    </div>
  )
}
