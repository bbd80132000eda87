import { parseKey } from '../format/address.ts'
import { callsOf, queueNames } from '../format/operations.ts'
import { listSettings } from '../format/settings.ts'
import type { FaultKind, SystemSpec } from '../format/types.ts'
import { CAPACITY_BUDGET, countDoublings } from './changes.ts'
import type { Dice } from './dice.ts'
import type { WeaknessTopic } from './exercise.ts'
import { findPaths, listHops, nodeOf } from './places.ts'
import type { Shape } from './topology.ts'
import type { Trigger } from './triggers.ts'
import {
  type Candidate,
  listFieldWeaknesses,
  listKnownWeaknesses,
  type Weakness,
  type WeaknessSeries,
} from './weaknesses.ts'

/** Triggers and weaknesses that often make an outage together, and that the evidence on screen tells apart. */
export interface Recipe {
  readonly triggers: readonly FaultKind[]
  /** The kinds of weakness. Numbers are lowered, unless `raises` is set. */
  readonly kinds: readonly string[]
  readonly raises?: true
  /** Requires that no call upstream of the weakness is retried, because a retry would mask the weakness. */
  readonly isUnretried?: true
  /** The shape of a generated system, and a key that its text should have `count` times. */
  readonly shape?: Shape
  readonly needs?: { readonly key: string; readonly count: number }
}

export const recipes: Readonly<Record<WeaknessTopic, readonly Recipe[]>> = {
  timeouts: [
    { triggers: ['cut'], kinds: ['timeout'], raises: true, shape: 'outage' },
    { triggers: ['slow'], kinds: ['timeout'] },
  ],
  retries: [{ triggers: ['errors'], kinds: ['retry', 'retry.budget'], isUnretried: true }],
  breakers: [{ triggers: ['errors'], kinds: ['eagerBreaker', 'eagerEjection'] }],
  capacity: [
    { triggers: ['slow'], kinds: ['workers'] },
    { triggers: ['slow', 'spike'], kinds: ['workers', 'replicas'] },
  ],
  rateLimits: [{ triggers: ['spike'], kinds: ['rateLimit.rate'], needs: { key: 'rateLimit', count: 2 } }],
  pools: [
    { triggers: ['slow', 'spike'], kinds: ['pools.size'], needs: { key: 'pools', count: 2 } },
    { triggers: ['slow'], kinds: ['pools.size'], needs: { key: 'pools', count: 2 } },
  ],
  healthChecks: [
    { triggers: ['cut'], kinds: ['deepProbe'], shape: 'outage' },
    { triggers: ['slow'], kinds: ['deepProbe'] },
  ],
  releases: [
    { triggers: ['deploy'], kinds: ['preStop', 'terminationGracePeriod'], shape: 'rollout', isUnretried: true },
    { triggers: ['deploy'], kinds: ['rollingUpdate.maxUnavailable'], shape: 'rollout' },
    { triggers: ['deploy'], kinds: ['earlyLivenessProbe'], shape: 'rollout' },
  ],
  queues: [
    { triggers: ['slow'], kinds: ['visibilityTimeout', 'partitions'], needs: { key: 'queues', count: 1 } },
    { triggers: ['errors'], kinds: ['maxDeliveries'], needs: { key: 'maxDeliveries', count: 1 } },
  ],
  caches: [{ triggers: ['slow'], kinds: ['cache.ttl'], needs: { key: 'ttl', count: 2 } }],
}

const FACTORS = [20, 10, 6, 4, 3, 2]

/** These kinds add or remove a whole mechanism, so a recipe's `raises` does not apply to them. */
const MECHANISMS = ['retry', 'deepProbe', 'eagerBreaker', 'eagerEjection', 'earlyLivenessProbe']
const CAPACITY = ['workers', 'replicas', 'pools.size', 'partitions']

type Selection = Pick<Recipe, 'kinds' | 'raises'>

/** A weakness at several strengths, mildest first. */
export interface PlacedSeries {
  readonly forms: WeaknessSeries
  readonly scope: string
  /** The service or queue whose work it affects first. For a call or a pool, this is the called service. */
  readonly subject: string
}

/**
 * Returns a function that lists a system's possible weaknesses of the selected kinds. It includes only those that a fix
 * can undo within `CAPACITY_BUDGET`.
 */
export function indexWeaknesses(spec: SystemSpec): (selection: Selection) => readonly PlacedSeries[] {
  const everywhere = new Set([...spec.services.map(({ name }) => name), ...queueNames(spec)])
  const all = [...listFieldWeaknesses(spec, everywhere, FACTORS), ...listKnownWeaknesses(spec, everywhere)]
  const values = new Map(listSettings(spec).map(({ key, value }) => [key, Number(value)]))
  const callees = new Map(spec.services.flatMap(callsOf).map(({ call, key }) => [key, call.to]))
  const isAffordable = ({ kind, set }: Candidate): boolean =>
    !CAPACITY.includes(kind) ||
    Object.entries(set).every(([key, value]) => countDoublings(Number(value), values.get(key)!) <= CAPACITY_BUDGET)
  return ({ kinds, raises = false }) =>
    all.flatMap((series) => {
      const forms = series
        .filter(({ kind, loosens }) => kinds.includes(kind) && (MECHANISMS.includes(kind) || loosens === raises))
        .filter(isAffordable)
        .toReversed()
        // Keep only the shortest TTL. Cache misses are self-reinforcing, so milder values fail only on some seeds.
        .slice(series[0]?.kind === 'cache.ttl' ? -1 : 0)
      if (!forms[0]) return []
      const scope = forms[0].scopes[0]!
      const { address } = parseKey(Object.keys(forms[0].set)[0]!)
      return { forms, scope, subject: address.kind === 'pool' ? address.target : (callees.get(scope) ?? nodeOf(scope)) }
    })
}

/** Decoy candidates: suspicious settings that are harmless unless errors, a slowdown or a release reach them. */
const DORMANT: readonly Selection[] = [
  { kinds: ['eagerBreaker'] },
  { kinds: ['eagerEjection'] },
  { kinds: ['timeout'], raises: true },
  { kinds: ['retry.budget'] },
  { kinds: ['earlyLivenessProbe'] },
  { kinds: ['preStop'] },
  { kinds: ['rollingUpdate.maxUnavailable'] },
  { kinds: ['deepProbe'] },
]
/** Further decoy candidates. `needsTwin` excludes them, because a system often has only one cache or queue. */
const SINGLE: readonly Selection[] = [{ kinds: ['cache.ttl'] }, { kinds: ['maxDeliveries'] }]

/** Whether a weakness needs a decoy of the same kind, because it could otherwise be spotted from the settings alone. */
const needsTwin = ({ kind, loosens }: Candidate): boolean =>
  kind === 'timeout' ? loosens === true : DORMANT.some(({ kinds }) => kinds.includes(kind))

/** The strongest form of these could do harm without any trigger. */
const RISKY = [...CAPACITY, 'deepProbe', 'rateLimit.rate']
const IN_RELEASES = ['earlyLivenessProbe', 'preStop', 'terminationGracePeriod', 'rollingUpdate.maxUnavailable']

/**
 * Chooses settings that look as odd as a weakness, in places that the trigger does not reach: up to `count` of its own
 * kind, and about twice as many of others. Only a run can confirm that they are harmless. Returns undefined if the
 * weakness would stand out.
 */
export function chooseDecoys(
  dice: Dice,
  spec: SystemSpec,
  select: ReturnType<typeof indexWeaknesses>,
  { callee, kind, target }: Trigger,
  weakness: Candidate,
  count: number,
): readonly Weakness[] | undefined {
  const reached = findPaths(listHops(spec), callee ?? target, 'up')
  function list(selection: Selection): readonly Weakness[] {
    const [own] = selection.kinds as [string]
    const isRisky = RISKY.includes(own) || (own === 'timeout' && !selection.raises)
    const isAside = ({ scope, subject }: PlacedSeries): boolean =>
      scope !== weakness.scopes[0] && (IN_RELEASES.includes(own) ? subject !== target : !reached.has(subject))
    // A spike reaches every service.
    if (kind === 'spike' && isRisky) return []
    return dice.shuffle(select(selection).filter(isAside)).map(({ forms }) => forms.at(isRisky ? 0 : -1)!)
  }
  const twins = list({ kinds: [weakness.kind], ...(weakness.loosens && { raises: true }) }).slice(0, count)
  const others = dice
    .shuffle([...DORMANT, ...SINGLE].filter(({ kinds }) => !kinds.includes(weakness.kind)))
    .flatMap((selection) => list(selection).slice(0, 1))
    .slice(0, 2 * count - 1)
  return needsTwin(weakness) && twins.length === 0 ? undefined : [...others, ...twins]
}
