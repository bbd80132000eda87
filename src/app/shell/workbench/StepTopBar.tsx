import { ChevronLeft, Ellipsis } from 'lucide-react'
import type { AnyLab } from '../../../contract/lab.ts'
import { Brand } from '../../features/navigation/Brand.tsx'
import { ThemeButton } from '../../features/navigation/ThemeButton.tsx'
import { SequenceMenu } from '../../features/sequence/SequenceMenu.tsx'
import { LESSON, type SequencePlace } from '../../features/sequence/sequence.ts'
import { openDialog } from '../../state/page/dialogs.ts'
import { showCourseItem } from '../../state/page/panels.ts'
import { stopComparing } from '../../state/run/compare.ts'
import { setPreferences } from '../../state/storage/preferences.ts'
import { Menu, type MenuItem } from '../../ui/Menu.tsx'

/** Switches between the lesson step's screen and the full workbench, and keeps the focus in the top bar. */
export function switchLayout(fullWorkbench: boolean): void {
  setPreferences({ fullWorkbench, guideTab: 'learn' })
  showCourseItem(undefined)
  stopComparing()
  requestAnimationFrame(() =>
    document.querySelector<HTMLElement>('.layout-switch, .top-bar [aria-label="More"]')?.focus(),
  )
}

const lessonTools = [
  { key: 'share', label: 'Share', onSelect: () => openDialog({ shown: 'share' }) },
  { key: 'workbench', label: 'Open the full workbench', onSelect: () => switchLayout(true) },
] as const

interface StepTopBarProps {
  readonly lab: AnyLab
  readonly compact: boolean
  readonly place?: SequencePlace
  readonly tools?: readonly MenuItem[]
}

function MoreMenu({ items }: { readonly items: readonly MenuItem[] }) {
  return (
    <Menu
      label="More"
      className="icon-button"
      align="end"
      multiple
      button={<Ellipsis size={20} aria-hidden />}
      items={items}
    />
  )
}

/** The top bar during a lesson step or task: the place in the course, and the way to everything that is hidden. */
export function StepTopBar({ lab, compact, place = LESSON, tools = lessonTools }: StepTopBarProps) {
  const course = `#/course?item=${place.kind === 'task' ? place.key : lab.id}`
  // A task has more tools than fit beside its lab's title.
  const buttons = tools.filter(({ key }) => lessonTools.some((tool) => tool.key === key))
  const others = tools.filter((tool) => !buttons.includes(tool))
  if (compact) {
    return (
      <header className="top-bar">
        <a className="icon-button" href={course} aria-label="Course">
          <ChevronLeft size={20} strokeWidth={1.75} aria-hidden />
        </a>
        <strong className="step-place">{lab.title}</strong>
        <SequenceMenu lab={lab.id} place={place} />
        <ThemeButton />
        <MoreMenu items={tools} />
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
          {lab.derive ? 'Capstone' : lab.number} · {lab.title}
        </strong>
      </p>
      <SequenceMenu lab={lab.id} place={place} />
      {buttons.map(({ key, label, onSelect }) => (
        <button
          key={key}
          type="button"
          className={key === 'workbench' ? 'button plain layout-switch' : 'button plain'}
          onClick={onSelect}
        >
          {label}
        </button>
      ))}
      {others.length > 0 && <MoreMenu items={others} />}
      <span className="bar-line" />
      <ThemeButton />
    </header>
  )
}
