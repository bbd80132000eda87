import { create } from 'zustand'

/** The name of the most recently imported resource, by lab ID. Links and files do not store it. */
export const useImportedNames = create<Readonly<Record<string, string | undefined>>>()(() => ({}))
