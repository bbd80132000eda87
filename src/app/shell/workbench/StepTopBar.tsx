import { ChevronLeft, Ellipsis } from 'lucide-react'
import type { AnyLab } from '../../../contract/lab.ts'
import { Brand } from '../../features/navigation/Brand.tsx'
import { ThemeButton } from '../../features/navigation/ThemeButton.tsx'
import { stopComparing } from '../../state/compare.ts'
import { openDialog } from '../../state/dialogs.ts'
import { showCourseItem } from '../../state/panels.ts'
import { setPreferences } from '../../state/preferences.ts'
import { Menu } from '../../ui/Menu.tsx'

/** Switches between the lesson step's screen and the full workbench, and keeps the focus in the top bar. */
export function switchLayout(fullWorkbench: boolean): void {
  setPreferences({ fullWorkbench, guideTab: 'learn' })
  showCourseItem(undefined)
  stopComparing()
  requestAnimationFrame(() =>
    document.querySelector<HTMLElement>('.layout-switch, .top-bar [aria-label="More"]')?.focus(),
  )
}

const tools = [
  { key: 'share', label: 'Share', onSelect: () => openDialog({ shown: 'share' }) },
  { key: 'workbench', label: 'Open the full workbench', onSelect: () => switchLayout(true) },
] as const

/** The top bar during a lesson step: the place in the course, and the way to everything that the step hides. */
export function StepTopBar({ lab, compact }: { readonly lab: AnyLab; readonly compact: boolean }) {
  const course = `#/course?item=${lab.id}`
  if (compact) {
    return (
      <header className="top-bar">
        <a className="icon-button" href={course} aria-label="Course">
          <ChevronLeft size={20} strokeWidth={1.75} aria-hidden />
        </a>
        <strong className="step-place">{lab.title}</strong>
        <ThemeButton />
        <Menu
          label="More"
          className="icon-button"
          align="end"
          multiple
          button={<Ellipsis size={20} aria-hidden />}
          items={tools}
        />
      </header>
    )
  }
  return (
    <header className="top-bar">
      <Brand />
      <p className="step-place">
        <a className="button plain" href={course}>
          Course
        </a>
        <span aria-hidden>›</span>
        <strong>
          {lab.number} · {lab.title}
        </strong>
      </p>
      {tools.map(({ key, label, onSelect }) => (
        <button
          key={key}
          type="button"
          className={key === 'workbench' ? 'button plain layout-switch' : 'button plain'}
          onClick={onSelect}
        >
          {label}
        </button>
      ))}
      <span className="bar-line" />
      <ThemeButton />
    </header>
  )
}
