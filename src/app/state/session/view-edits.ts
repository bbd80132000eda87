import { create } from 'zustand'

/** What the user has entered in custom views, by lab and view. See `LabViewProps.edits`. */
export const useViewEdits = create<Readonly<Record<string, string | undefined>>>(() => ({}))

export const getViewEdits = (
  lab: string,
  view: string | undefined,
  all = useViewEdits.getState(),
): string | undefined => all[`${lab}/${view}`]

export const setViewEdits = (lab: string, view: string, edits: string | undefined): void =>
  useViewEdits.setState({ [`${lab}/${view}`]: edits })
