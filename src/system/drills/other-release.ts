import { parseSystem } from '../format/parse.ts'
import { writeValues } from '../format/write.ts'
import { isWell } from './controls.ts'
import { observe } from './evidence.ts'
import type { Search, Survived } from './index.ts'
import { findPaths, listHops } from './places.ts'
import { type Trigger, withTrigger } from './triggers.ts'
import type { Weakness } from './weaknesses.ts'

/** Each try costs one run of the whole system. */
const TRIED = 3

/**
 * Finds a decoy release, because a single release on the timeline would give away the origin. The decoy is a
 * simultaneous release of another service that does no harm, even with the weakness. Callers of the origin are
 * preferred, because they also show symptoms.
 */
export async function findOtherRelease(
  search: Search,
  text: string,
  { trigger, until }: Survived,
  weakness: Pick<Weakness, 'set'>,
): Promise<readonly Trigger[]> {
  const spec = parseSystem(text).spec!
  const callers = findPaths(listHops(spec), trigger.target, 'up')
  const names = search.dice
    .shuffle(spec.services.filter(({ name, replicas }) => name !== trigger.target && replicas > 1))
    .map(({ name }) => name)
    .toSorted((a, b) => Number(callers.has(b)) - Number(callers.has(a)))
  const weakened = writeValues(text, weakness.set)
  for (const service of names.slice(0, TRIED)) {
    const release = { ...trigger, target: service, fault: { ...trigger.fault, service } }
    const system = search.lab.derive!(withTrigger(weakened, release)).lab
    const run = system && (await observe(search.controls, system, until))
    if (run && isWell(run.harm) && run.evidence.increase(`${service}.restarts`, 0, until) === 0) return [release]
  }
  return []
}
