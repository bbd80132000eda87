import { create } from 'zustand'
import { type Session, useSession } from '../session/session.ts'

/** A lesson step's baseline or Play's run without the mechanism, at the time of the current run. Empty unless it is shown. */
export const useBaselineRun = create<Session>()(() => ({ ...useSession.getInitialState() }))
