import { labOf } from '../contract/derive.ts'
import { DESIGN } from '../contract/design/design-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import { Digest } from '../sim/digest.ts'
import type { AnySimulation } from '../sim/simulation.ts'

const toPattern = (keys: string): RegExp =>
  new RegExp(`^(?:${keys.replaceAll('.', '\\.').replaceAll('*', '[^.]+').replaceAll(' ', '|')})$`)

/**
 * The sorted part or probe keys that a lab's digest covers: its frozen keys and all parts of a user design.
 * An unreleased lab has no frozen keys, so all of its keys are covered.
 */
export function listDigestKeys(lab: AnyLab, kind: 'parts' | 'probes'): readonly string[] {
  const keys = kind === 'parts' ? lab.partRegistry.names : Object.keys(lab.probes)
  const frozen = lab.digestKeys?.[kind]
  if (frozen === undefined) return [...keys].sort()
  const pattern = toPattern(frozen)
  return keys.filter((key) => pattern.test(key) || key.startsWith(`${DESIGN}.`)).sort()
}

/**
 * The public digest of a run, as 16 hexadecimal digits. It covers the time of every event, the events that recorded
 * each part, and the current probe values. Field names, labels and part numbering do not affect it.
 *
 * Probe values are hashed bit for bit, so probes must use `sim/exact.ts` instead of browser-dependent `Math` functions.
 */
export function runDigest(baseLab: AnyLab, run: AnySimulation): string {
  const lab = labOf(baseLab, run.params)
  const { counts } = run.tally
  const digest = new Digest()
  digest.text(run.eventHash())
  const indexes = new Map(lab.partRegistry.names.map((name, part) => [name, part]))
  for (const key of listDigestKeys(lab, 'parts')) {
    const part = indexes.get(key) as number
    if (counts[part] !== 0) digest.list([key, counts[part], run.partHash(part)])
  }
  for (const key of listDigestKeys(lab, 'probes')) {
    digest.list([key, lab.probes[key]!.read(run.world, run.params, run.now)])
  }
  return digest.toString()
}
