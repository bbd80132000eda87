import { create } from 'zustand'
import type { AnyLab } from '../../../contract/lab.ts'
import { labIds, loadLab } from '../../../labs/catalog.ts'

/** The labs that are loaded, in the catalog's order. */
export const useLoadedLabs = create<{ readonly labs: readonly AnyLab[] }>()(() => ({ labs: [] }))

/** Loads and caches a lab. Resolves to undefined for an unknown id. */
export async function fetchLab(id: string): Promise<AnyLab | undefined> {
  const known = getLoadedLab(id)
  if (known) return known
  const lab = await loadLab(id)
  if (!lab) return undefined
  useLoadedLabs.setState(({ labs }) => ({ labs: inOrder([...labs.filter((other) => other.id !== id), lab]) }))
  return lab
}

/** Loads all labs of the course, for features such as search that need every one. */
export async function fetchLabs(): Promise<readonly AnyLab[]> {
  await Promise.all(labIds.map(fetchLab))
  return useLoadedLabs.getState().labs.filter(({ id }) => labIds.includes(id))
}

/** Returns a lab if it is already loaded. */
export const getLoadedLab = (id: string): AnyLab | undefined =>
  useLoadedLabs.getState().labs.find((lab) => lab.id === id)

const inOrder = (labs: readonly AnyLab[]): readonly AnyLab[] =>
  labs.toSorted((a, other) => labIds.indexOf(a.id) - labIds.indexOf(other.id))
