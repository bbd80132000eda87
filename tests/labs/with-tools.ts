import type { AnyLab } from '../../src/contract/lab.ts'
import { loadAllLabs, loadLabs } from '../../src/labs/catalog.ts'

/** Returns a lab together with what it loads on demand: the fields of its tools, and its `challenges`. */
export const withTools = async <Lab extends AnyLab>(lab: Lab) => ({
  ...lab,
  ...(await lab.loadTools()),
  challenges: await lab.loadChallenges(),
})

export type LabWithTools = Awaited<ReturnType<typeof withTools<AnyLab>>>

export const loadLabsWithTools = async () => Promise.all((await loadLabs()).map(withTools))

export const loadAllLabsWithTools = async () => Promise.all((await loadAllLabs()).map(withTools))

export const loadToolsById = async () => Object.fromEntries((await loadLabsWithTools()).map((lab) => [lab.id, lab]))
