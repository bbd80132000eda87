import { closeDialog } from '../../../state/page/dialogs.ts'
import { usePage } from '../../../state/routing/navigation.ts'
import { useLesson } from '../../../state/session/lesson.ts'
import { setFullScreen } from '../../../ui/full-screen.ts'

/** Presents a link in place of the page. Without one, it presents the run or the walkthrough that is open. */
export function presentLink(link: string | undefined): void {
  closeDialog()
  usePage.setState(({ page }) => ({
    page: { kind: 'present', origin: page.kind === 'present' ? page.origin : page, link },
  }))
  void setFullScreen(true)
}

/** Presents what the lab page shows: a lesson from its open step, a walkthrough or a run. */
export function presentRun(): void {
  const { active } = useLesson.getState()
  presentLink(active && `/${active.scenario.lab}?lesson=${active.index + 1}`)
}
