import type { MatchingLab } from '../../../../scenario/config/matching-lab.ts'
import { encodeShortLink } from '../../../../scenario/sharing/codec.ts'
import { closeDialog } from '../../../state/page/dialogs.ts'
import { showNotice } from '../../../state/session/session.ts'

/** Opens a lab with the rules of a system whose configuration was not read, and says where to enter its values. */
export function openMatchingLab({ advice, lab, scenario, summary }: MatchingLab): void {
  const explain = (): void => showNotice(summary, [`${advice} They are under All settings.`])
  const before = location.href
  closeDialog()
  location.hash = encodeShortLink({ scenario, breakpoints: [] }, lab)
  // Navigating dismisses the notices.
  if (location.href === before) explain()
  else addEventListener('hashchange', explain, { once: true })
}
