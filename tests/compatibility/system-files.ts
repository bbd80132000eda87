import { readFileSync } from 'node:fs'
import type { AnyLab } from '../../src/contract/lab.ts'
import { loadSystemLab } from '../../src/labs/catalog.ts'

export const system = await loadSystemLab()

/** Files in `inputs/` that together use every key of the system format, and every mechanism's defaults. */
export const SYSTEM_FILES = [
  'every-mechanism.yaml',
  'defaults.yaml',
  'every-concept.yaml',
  'concept-defaults.yaml',
  'traced-concepts.yaml',
  'guessed-calls.yaml',
  'deployment-facts.yaml',
  'timed-settings.yaml',
]

export const readInput = (name: string): string => readFileSync(`tests/compatibility/inputs/${name}`, 'utf8')

export function deriveSystem(text: string): AnyLab {
  const { lab, diagnostics } = system.derive!(text)
  if (!lab) throw new Error(`Expected a valid system, but got ${JSON.stringify(diagnostics)}`)
  return lab
}
