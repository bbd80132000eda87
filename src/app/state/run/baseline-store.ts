import { create } from 'zustand'
import { type Session, useSession } from '../session/session.ts'

/** A read-only run derived from the current one: Without, Tune's Before or a lesson's baseline. Empty unless it is shown. */
export const useBaselineRun = create<Session>()(() => ({ ...useSession.getInitialState() }))

/** The word for the paired run in legends. A walkthrough's second run can have what the user took away. */
export const usePeerName = <Name>(pairing: Name): Name | string =>
  useBaselineRun(({ variation }) => (variation?.isRestored ? `with ${variation.name}` : pairing))
