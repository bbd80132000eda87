import { create } from 'zustand'
import { type Session, useSession } from '../session/session.ts'

/** A read-only run derived from the current one: Without, Tune's Before or a lesson's baseline. Empty unless it is shown. */
export const useBaselineRun = create<Session>()(() => ({ ...useSession.getInitialState() }))
