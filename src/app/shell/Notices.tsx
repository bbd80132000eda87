import { TriangleAlert, X } from 'lucide-react'
import { dismissNotice, useSession } from '../state/session/session.ts'
import { ActionButtons } from '../ui/ActionButtons.tsx'
import type { NoticeAction } from '../ui/recovery.ts'

/** Dismissible notifications. */
export function Notices() {
  const notices = useSession((state) => state.notices)
  return (
    <div className="notices" role="status" aria-live="polite">
      {notices.map(({ id, title, lines, actions }) => (
        <div key={id} className="notice">
          <TriangleAlert size={16} strokeWidth={1.75} aria-hidden />
          <div>
            <strong>{title}</strong>
            {lines.map((line) => (
              <p key={line}>{line}</p>
            ))}
            {actions.length > 0 && <ActionButtons offers={actions.map((offer) => withDismiss(id, offer))} />}
          </div>
          <button type="button" aria-label="Dismiss this notice" onClick={() => dismissNotice(id)}>
            <X size={16} strokeWidth={1.75} aria-hidden />
          </button>
        </div>
      ))}
    </div>
  )
}

const withDismiss = (id: number, { label, run }: NoticeAction): NoticeAction => ({
  label,
  run: () => {
    dismissNotice(id)
    run()
  },
})
