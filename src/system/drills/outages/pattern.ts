import type { Millis } from '../../../base/units.ts'
import type { Value } from '../../format/edit.ts'
import type { OutageKind, WeaknessTopic } from '../exercise.ts'
import type { Entry } from '../values.ts'
import type { Weakness } from '../weaknesses.ts'

/**
 * The parts of a generated system in which an outage is planted:
 *
 *     clients → … → caller ──inbound──▶ service ──call──▶ dependency
 *
 * `inbound` is a call, or a message queue if the pattern sets `isQueued`.
 */
type SitePart = 'inbound' | 'service' | 'call' | 'dependency'

/** The scope of each part, and the load on them. */
export interface Site extends Readonly<Record<SitePart, string>> {
  /** Requests or messages per second. */
  readonly rate: number
  /** Scales a service time that suits 20 requests per second to `rate`, so that the utilisation stays the same. */
  readonly time: (time: Millis) => Value
}

/** A weak setting of one part. */
interface Flaw {
  readonly part: SitePart
  /** By key within the part. Null removes a key. */
  readonly set: Weakness['set']
}

/** The sound settings of each part, and what turns them into an outage. */
export interface Design extends Partial<Readonly<Record<SitePart, Entry>>> {
  /** Entries of `faults` without `at`. Level 3 uses the first, which starts furthest from the overloaded service. */
  readonly triggers: readonly Entry[]
  readonly flaw: Flaw
}

/** One way in which systems fail. */
export interface Pattern {
  /** The `kind` of its weakness. */
  readonly name: string
  readonly outage?: OutageKind
  readonly topic: WeaknessTopic
  /** The call to an `extra` is optional. */
  readonly dependency: 'database' | 'service' | 'extra'
  readonly isQueued?: true
  readonly design: (site: Site) => Design
  /** What the flaw does under the trigger, as the end of a sentence about its part. */
  readonly effect: string
  /** A setting that compounds the flaw at level 3. A pattern without one is not used at that level. */
  readonly secondFlaw?: Flaw & Pick<Pattern, 'effect'>
  readonly hints: readonly [culprit: string, fix: string]
}
