import { withLazy } from '../../base/lazy.ts'
import { describeDiagnostic, SPEC, specOf, withSpecDefaults } from '../derive.ts'
import type { AnyLab } from '../lab.ts'
import { MAX_SPEC_LENGTH, type ParamValues, type SpecParam } from '../param.ts'
import type { Derivation, SystemLab } from './lab.ts'

/** Derived labs kept for reuse: enough for every preset, both runs of a comparison and recent edits. */
const CACHE_SIZE = 32

type Identity = 'id' | 'number' | 'title' | 'question' | 'semantics'
type Shared = 'presets' | 'presetHistory' | 'challenges' | 'omissions' | 'importSpec' | 'withoutComments'

/** What a compiler generates from one specification: the simulation and its exporters. */
export type CompiledLab = Omit<SystemLab, Identity | Shared | 'derive' | 'loadTools' | 'loadChallenges'>

/** What all labs derived by one compiler share. A preset or challenge selects its specification by setting `spec`. */
export interface LabFamily extends Pick<SystemLab, Identity | Shared> {
  /** The specification that runs when a scenario has none. */
  readonly example: string
  /** Compiles untrusted text. Never throws. */
  readonly compile: (text: string) => Derivation<CompiledLab>
}

const specParam = (text: string): SpecParam => ({
  kind: 'spec',
  group: 'mechanism',
  label: 'System',
  help: `The system as YAML, at most ${MAX_SPEC_LENGTH} characters.`,
  default: text,
  restarts: true,
  shownWhen: () => false,
})

/**
 * Returns the lab derived from the family's example. Every derived lab has a memoised `derive` and a `spec` parameter
 * whose default is its own text. Presets also get the acts that their text schedules. An invalid text throws.
 */
export function defineDerivedLab({ example, compile, ...shared }: LabFamily): SystemLab {
  const cache = new Map<string, Derivation>()
  const presets: AnyLab['presets'][number][] = []
  const loadChallenges = () => Promise.resolve(shared.challenges)

  function build(text: string): Derivation {
    if (text.length > MAX_SPEC_LENGTH) {
      const line = text.slice(0, MAX_SPEC_LENGTH).split('\n').length
      const message = `The system has ${text.length} characters, more than the limit of ${MAX_SPEC_LENGTH}.`
      return { diagnostics: [{ line, column: 1, message }] }
    }
    const { lab, diagnostics } = compile(text)
    if (!lab) return { diagnostics }
    const loadTools = () => Promise.resolve({ exporters: lab.exporters, callProbes: ['usefulWork', 'lostWork'] })
    const params = { ...lab.params, [SPEC]: specParam(text) }
    return { lab: { ...lab, ...shared, presets, params, derive, loadTools, loadChallenges }, diagnostics }
  }

  function derive(text: string): Derivation {
    const derivation = cache.get(text) ?? build(text)
    // A Map iterates in insertion order, so reinserting makes the first key the least recently used.
    cache.delete(text)
    cache.set(text, derivation)
    if (cache.size > CACHE_SIZE) cache.delete(cache.keys().next().value as string)
    return derivation
  }

  function deriveOrThrow(text: string, what: string): SystemLab {
    const { lab, diagnostics } = derive(text)
    if (!lab) throw new Error(`The ${what} is invalid: ${diagnostics.map(describeDiagnostic).join(' ')}`)
    return lab
  }

  // Compiling every preset takes longer than most runs, so each waits until its acts or its baseline are read.
  for (const preset of shared.presets) {
    const params = { [SPEC]: example, ...preset.params }
    const compiled = (): SystemLab => deriveOrThrow(specOf(params), `preset ${preset.key}`)
    const { baseline } = preset
    const lazy = {
      acts: () => [...compiled().plannedActs, ...preset.acts].sort((a, b) => a.at - b.at),
      ...(baseline && {
        baseline: () => ({ ...baseline, set: withSpecDefaults(compiled(), baseline.set as ParamValues) }),
      }),
    }
    presets.push(withLazy({ ...preset, params }, lazy))
  }
  return deriveOrThrow(example, `example of ${shared.id}`)
}
