import { closeDialog } from '../../../state/page/dialogs.ts'
import { usePage } from '../../../state/routing/navigation.ts'
import { interruptLoans } from '../../../state/session/session.ts'
import { setFullScreen } from '../../../ui/full-screen.ts'

/** Presents the current run. */
export function presentRun(): void {
  closeDialog()
  interruptLoans('takeover')
  usePage.setState({ page: { kind: 'lab', presented: true } })
  void setFullScreen(true)
}
