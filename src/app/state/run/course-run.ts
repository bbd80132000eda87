// What tasks and drills add to a run. It loads with them.
import { initialRunState, type Session, useSession } from '../session/session.ts'

export const showJudgedReadings = (judged: Session['judged']): void => useSession.setState({ judged })

/** Makes the runs that open from now on those of a drill. */
export const beginDrill = (drill: NonNullable<Session['drill']>): void => useSession.setState({ drill })

/** Discards the drill's run, so that no other page can show it, save it or return to it with Undo. */
export const endDrill = (): void =>
  useSession.setState({ ...initialRunState, drill: undefined, lab: undefined, past: [], future: [] })
