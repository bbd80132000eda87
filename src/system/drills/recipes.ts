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
  /** The shape of a generated system, and a key without which it is not worth parsing. */
  readonly shape?: Shape
  readonly needs?: string
}

export const recipes: Readonly<Record<WeaknessTopic, readonly Recipe[]>> = {
  timeouts: [
    { triggers: ['cut'], kinds: ['timeout'], raises: true, shape: 'outage' },
    { triggers: ['slow'], kinds: ['timeout'] },
  ],
  retries: [{ triggers: ['errors'], kinds: ['retry', 'retry.budget'] }],
  breakers: [{ triggers: ['errors'], kinds: ['eagerBreaker', 'eagerEjection'] }],
  capacity: [
    { triggers: ['slow'], kinds: ['workers'] },
    { triggers: ['slow', 'spike'], kinds: ['workers', 'replicas'] },
  ],
  rateLimits: [{ triggers: ['spike'], kinds: ['rateLimit.rate'], needs: 'rateLimit' }],
  pools: [
    { triggers: ['slow', 'spike'], kinds: ['pools.size'], needs: 'pools' },
    { triggers: ['slow'], kinds: ['pools.size'], needs: 'pools' },
  ],
  healthChecks: [
    { triggers: ['cut', 'crash', 'errors'], kinds: ['deepProbe'], shape: 'outage' },
    { triggers: ['slow'], kinds: ['deepProbe'] },
  ],
  releases: [
    { triggers: ['deploy'], kinds: ['preStop', 'terminationGracePeriod'], shape: 'rollout' },
    { triggers: ['deploy'], kinds: ['earlyLivenessProbe'], shape: 'rollout' },
  ],
  queues: [
    { triggers: ['slow'], kinds: ['visibilityTimeout', 'partitions'], needs: 'queues' },
    { triggers: ['errors'], kinds: ['maxDeliveries'], needs: 'maxDeliveries' },
  ],
  caches: [{ triggers: ['slow', 'spike'], kinds: ['cache.ttl'], needs: 'ttl' }],
}

const FACTORS = [20, 10, 6, 4, 3, 2]

/** These are weaknesses as a whole, whichever way they point. */
const MECHANISMS = ['retry', 'deepProbe', 'eagerBreaker', 'eagerEjection', 'earlyLivenessProbe']
const CAPACITY = ['workers', 'replicas', 'pools.size', 'partitions']

/** Lists the weaknesses of a recipe among some services and queues. Each series starts with its mildest form. */
export function listCandidates(
  spec: SystemSpec,
  path: ReadonlySet<string>,
  { kinds, raises }: Pick<Recipe, 'kinds' | 'raises'>,
) {
  const values = new Map(listSettings(spec).map(({ key, value }) => [key, Number(value)]))
  const isAffordable = ({ kind, set }: Candidate): boolean =>
    !CAPACITY.includes(kind) ||
    Object.entries(set).every(([key, value]) => countDoublings(Number(value), values.get(key)!) <= CAPACITY_BUDGET)
  const suits = ({ kind, loosens }: Candidate): boolean =>
    kinds.includes(kind) && (MECHANISMS.includes(kind) || loosens === (raises ?? false))
  return [...listFieldWeaknesses(spec, path, FACTORS), ...listKnownWeaknesses(spec, path)]
    .map((series): WeaknessSeries => series.filter((it) => suits(it) && isAffordable(it)).toReversed())
    .filter(({ length }) => length > 0)
}

/** The service or queue whose work a weakness affects first. For a call or a pool, this is the called service. */
export function subjectOf(spec: SystemSpec, { scopes: [scope], set }: Weakness): string {
  const { address } = parseKey(Object.keys(set)[0]!, queueNames(spec))
  if (address.kind === 'pool') return address.target
  return spec.services.flatMap(callsOf).find(({ key }) => key === scope)?.call.to ?? nodeOf(scope!)
}

/** Oddities that do nothing until errors, a slowdown or a release reach them. */
const DORMANT: readonly Pick<Recipe, 'kinds' | 'raises'>[] = [
  { kinds: ['eagerBreaker'] },
  { kinds: ['eagerEjection'] },
  { kinds: ['timeout'], raises: true },
  { kinds: ['retry.budget'] },
  { kinds: ['earlyLivenessProbe'] },
  { kinds: ['preStop'] },
  { kinds: ['deepProbe'] },
]

/** Without another of its kind in the system, such a weakness could be found by reading the settings alone. */
export const needsTwin = ({ kind, loosens }: Candidate): boolean =>
  kind === 'timeout' ? loosens === true : kind !== 'retry' && [...MECHANISMS, 'retry.budget', 'preStop'].includes(kind)

/** Settings that look as odd as the weakness, in places that the trigger does not reach. */
export interface Decoys {
  /** Of the weakness's own kind. */
  readonly twins: readonly Weakness[]
  readonly others: readonly Weakness[]
}

/** Chooses up to `count` twins, and twice as many other decoys. Only a run can confirm that they are harmless. */
export function chooseDecoys(
  dice: Dice,
  spec: SystemSpec,
  trigger: Trigger,
  weakness: Candidate,
  count: number,
): Decoys {
  const everywhere = new Set([...spec.services.map(({ name }) => name), ...queueNames(spec)])
  const { callee, kind, target } = trigger
  const reached = kind === 'spike' ? new Map() : findPaths(listHops(spec), callee ?? target, 'up')
  const isAside = (decoy: Weakness): boolean => {
    const subject = subjectOf(spec, decoy)
    if (decoy.scopes[0] === weakness.scopes[0]) return false
    return ['earlyLivenessProbe', 'preStop'].includes(decoy.kind) ? subject !== target : !reached.has(subject)
  }
  const list = (recipe: Pick<Recipe, 'kinds' | 'raises'>): readonly WeaknessSeries[] =>
    dice.shuffle(listCandidates(spec, everywhere, recipe).filter(([first]) => isAside(first!)))
  const written = (set: Weakness['set']): string => JSON.stringify(Object.values(set))
  // A number that is as low as the weakness could do harm by itself, and a spike reaches every service.
  const isMild = !needsTwin(weakness)
  const same = { kinds: [weakness.kind], ...(weakness.loosens && { raises: true as const }) }
  const twins = (isMild && kind === 'spike' ? [] : list(same))
    .flatMap((series) =>
      isMild ? series[0]! : (series.find(({ set }) => written(set) === written(weakness.set)) ?? []),
    )
    .slice(0, count)
  const others = dice
    .shuffle(DORMANT)
    .filter(({ kinds }) => kinds[0] !== weakness.kind)
    .slice(0, 2 * count - 1)
    .flatMap((recipe) => list(recipe)[0]?.at(recipe.kinds[0] === 'deepProbe' ? 0 : -1) ?? [])
  return { twins, others }
}
