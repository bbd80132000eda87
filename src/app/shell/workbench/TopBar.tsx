import { ChevronDown, ChevronLeft, Ellipsis, Redo2, Undo2 } from 'lucide-react'
import { useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import { Brand } from '../../features/navigation/Brand.tsx'
import { HelpButton } from '../../features/navigation/HelpButton.tsx'
import { SwitcherButton } from '../../features/navigation/SwitcherButton.tsx'
import { switchTheme, ThemeButton } from '../../features/navigation/ThemeButton.tsx'
import { presentRun } from '../../features/present/actions.ts'
import { selectCurrentSequence, useSequences } from '../../features/present/store.ts'
import { useSavedName } from '../../features/system/store.ts'
import { openDialog } from '../../state/page/dialogs.ts'
import { choosePreset } from '../../state/routing/choose-preset.ts'
import { startComparison, stopComparing, useComparison } from '../../state/run/compare.ts'
import { redo, restartRun, undo } from '../../state/run/run.ts'
import { useLesson } from '../../state/session/lesson.ts'
import { useSession } from '../../state/session/session.ts'
import { isDarkTheme, usePreferences } from '../../state/storage/preferences.ts'
import { pickFile } from '../../ui/file-text.ts'
import { IconButton } from '../../ui/IconButton.tsx'
import { lazyComponent } from '../../ui/lazy.tsx'
import { Menu, type MenuItem } from '../../ui/Menu.tsx'
import { openDroppedFile } from '../file-drop.ts'
import { switchLayout } from './StepTopBar.tsx'

const MySystemsDialog = lazyComponent('My systems', () => import('../../features/system/saved/MySystemsDialog.tsx'))

/** Lab and scenario selection, and the tools. The compact bar moves the tools into a menu. */
export function TopBar({ lab, compact }: { readonly lab: AnyLab; readonly compact: boolean }) {
  return <header className="top-bar">{compact ? <CompactBar lab={lab} /> : <FullBar lab={lab} />}</header>
}

function FullBar({ lab }: { readonly lab: AnyLab }) {
  const tools = useTools()
  const history = useHistoryItems()
  const inLesson = useLesson((state) => state.active !== undefined)
  return (
    <>
      <Brand />
      <div className="bar-middle">
        <SwitcherButton number={lab.derive ? undefined : lab.number} title={lab.title} />
        <ScenarioMenu lab={lab} />
        {history.some(({ disabled }) => !disabled) &&
          history.map(({ key, label, disabled, onSelect }) => (
            <IconButton
              key={key}
              label={label}
              icon={key === 'undo' ? Undo2 : Redo2}
              disabled={disabled}
              onClick={onSelect}
            />
          ))}
      </div>
      {inLesson && (
        <button type="button" className="button plain layout-switch" onClick={() => switchLayout(false)}>
          Back to lesson
        </button>
      )}
      {lab.derive ? (
        <BuilderTools lab={lab} tools={tools} />
      ) : (
        <>
          {!inLesson && (
            <a className="button plain" href={`#/course?item=${lab.id}`}>
              Course
            </a>
          )}
          <Menu label="Import" className="button plain" button="Import" items={listImports(lab)} />
          <ToolButtons tools={tools} />
          <span className="bar-line" />
          <ThemeButton />
          <HelpButton />
        </>
      )}
    </>
  )
}

function ToolButtons({ tools }: { readonly tools: readonly MenuItem[] }) {
  return tools.map(({ key, label, checked, onSelect }) => (
    <button key={key} type="button" className="button plain" aria-pressed={checked} onClick={onSelect}>
      {label}
    </button>
  ))
}

/** The builder's steps have Import and Export, so its bar keeps only Share and a tool that is switched on. */
function BuilderTools({ lab, tools }: { readonly lab: AnyLab; readonly tools: readonly MenuItem[] }) {
  const isShown = ({ checked, key }: MenuItem): boolean => key === 'share' || checked === true
  usePreferences((state) => state.theme)
  const theme = { key: 'theme', label: isDarkTheme() ? 'Light theme' : 'Dark theme', onSelect: switchTheme }
  return (
    <>
      <ToolButtons tools={tools.filter(isShown)} />
      <MoreMenu
        items={[...tools.filter((tool) => !isShown(tool)), ...listImports(lab), courseItem(lab), theme, help]}
      />
    </>
  )
}

const MoreMenu = ({ items }: { readonly items: readonly MenuItem[] }) => (
  <Menu
    label="More"
    className="icon-button"
    align="end"
    multiple
    button={<Ellipsis size={20} aria-hidden />}
    items={items}
  />
)

const courseItem = ({ id }: AnyLab): MenuItem => ({
  key: 'course',
  label: 'Course',
  onSelect: () => location.assign(`#/course?item=${id}`),
})

const help: MenuItem = { key: 'help', label: 'Help', onSelect: () => openDialog({ shown: 'help' }) }

function CompactBar({ lab }: { readonly lab: AnyLab }) {
  const inLesson = useLesson((state) => state.active !== undefined)
  const items: readonly MenuItem[] = [
    ...(inLesson ? [{ key: 'lesson', label: 'Back to lesson', onSelect: () => switchLayout(false) }] : []),
    { key: 'labs', label: 'Switch lab', onSelect: () => openDialog({ shown: 'switcher' }) },
    courseItem(lab),
    { key: 'restart', label: 'Restart run', onSelect: restartRun },
    ...useHistoryItems(),
    ...useTools(),
    ...listImports(lab),
    help,
  ]
  return (
    <>
      <a className="icon-button" href="#/" aria-label="Home">
        <ChevronLeft size={20} strokeWidth={1.75} aria-hidden />
      </a>
      <div className="compact-title">
        <strong>{lab.title}</strong>
        <ScenarioMenu lab={lab} />
      </div>
      <ThemeButton />
      <MoreMenu items={items} />
    </>
  )
}

const systemImport: MenuItem = {
  key: 'import-system',
  label: 'Traces, manifests or diagrams',
  note: 'OpenTelemetry, Kubernetes, Compose, Mermaid, Envoy and others',
  onSelect: () => openDialog({ shown: 'system-import' }),
}

function listImports({ derive, importers = [] }: AnyLab): readonly MenuItem[] {
  return [
    ...(derive ? [systemImport] : []),
    ...importers.map(({ key, label }) => ({
      key: `import-${key}`,
      label,
      onSelect: () => openDialog({ shown: 'import', source: key }),
    })),
    {
      key: 'file',
      label: 'Open a file',
      note: 'A saved run, a sequence, a system or configuration for any lab',
      onSelect: () => pickFile(openDroppedFile),
    },
  ]
}

function useTools(): readonly MenuItem[] {
  const comparing = useComparison((state) => state.on)
  return [
    { key: 'export', label: 'Export', onSelect: () => openDialog({ shown: 'export' }) },
    { key: 'compare', label: 'Compare', checked: comparing, onSelect: comparing ? stopComparing : startComparison },
    { key: 'sweep', label: 'Sweep', onSelect: () => openDialog({ shown: 'sweep' }) },
    { key: 'share', label: 'Share', onSelect: () => openDialog({ shown: 'share' }) },
    { key: 'present', label: 'Present', onSelect: present },
  ]
}

function useHistoryItems(): readonly MenuItem[] {
  const past = useSession((state) => state.past.at(-1)?.change)
  const future = useSession((state) => state.future.at(-1)?.change)
  return [
    { key: 'undo', label: past ? `Undo ${past}` : 'Undo', disabled: !past, onSelect: undo },
    { key: 'redo', label: future ? `Redo ${future}` : 'Redo', disabled: !future, onSelect: redo },
  ]
}

/** Presents the current run, or offers a choice if the user has a saved sequence. */
function present(): void {
  if (selectCurrentSequence(useSequences.getState()).moments.length > 0) openDialog({ shown: 'sequence' })
  else presentRun()
}

function ScenarioMenu({ lab }: { readonly lab: AnyLab }) {
  const step = useLesson((state) => state.active?.index)
  // A lesson step can differ so much from its preset that the preset's title would mislead.
  const preset = useSession((state) => (step === undefined ? state.preset : undefined))
  const title = step === undefined ? lab.presets.find(({ key }) => key === preset)?.title : `Lesson step ${step + 1}`
  const name = useSavedName()
  const saved = lab.derive && name
  const label = `Scenario: ${saved ?? title ?? 'Custom'}`
  const [showsSystems, showSystems] = useState(false)
  const own: MenuItem = {
    key: 'my systems',
    label: 'My systems',
    note: 'The systems that are saved in this browser.',
    onSelect: () => showSystems(true),
  }
  const presets = lab.presets.map(({ key, title, description }) => ({
    key,
    label: title,
    note: description,
    checked: key === preset && saved === undefined,
    onSelect: () => choosePreset(lab, key),
  }))
  return (
    <>
      <Menu
        label={label}
        className="button preset-button"
        button={
          <>
            <span className="preset-name">{label}</span>
            <ChevronDown size={16} strokeWidth={1.75} aria-hidden />
          </>
        }
        items={lab.derive ? [own, ...presets] : presets}
      />
      {showsSystems && lab.derive && <MySystemsDialog lab={lab} onClose={() => showSystems(false)} />}
    </>
  )
}
