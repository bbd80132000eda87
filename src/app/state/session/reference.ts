import { create } from 'zustand'
import { DESIGN, type DesignReport } from '../../../contract/design/design-slot.ts'
import { type Session, useSession } from './session.ts'

/** The current scenario run with the built-in mechanism. Empty unless the editor is open and a design is running. */
export const useReferenceRun = create<Session>()(() => ({ ...useSession.getInitialState() }))

/** Selects the running design's report. Available only while the design view is shown. */
export const selectDesignReport = ({ frame }: Session): DesignReport | undefined =>
  frame?.view?.key === DESIGN ? (frame.view.data as DesignReport) : undefined
