import { formatCount, type Millis } from '../../base/units.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Harm } from '../../contract/system/harm.ts'
import { normalizeSystem } from '../format/normalize.ts'
import { callsOf, callsPerRequest, queueNames } from '../format/operations.ts'
import { parseSystem } from '../format/parse.ts'
import type { SystemSpec } from '../format/types.ts'
import { writeValues } from '../format/write.ts'
import { findAlert, isTriggerVisible, writeChain, writeHints } from './briefing.ts'
import { CAPACITY_BUDGET, countCapacity, describeChange, findChanges, findObjection } from './changes.ts'
import { CONTROL_SEEDS, Controls, type DrillListener, isWell, suffers } from './controls.ts'
import { Dice } from './dice.ts'
import { observe } from './evidence.ts'
import { type DrillLevel, type Exercise, type ExerciseResult, topicIds, type WeaknessTopic } from './exercise.ts'
import { type GeneratedSystem, generateSystem } from './generate.ts'
import {
  BUDGETS,
  choosePace,
  examineOwn,
  expect,
  findSurvived,
  kindOf,
  type Search,
  type Survived,
  timingOf,
} from './index.ts'
import { findOtherRelease } from './other-release.ts'
import { findPaths, listCulprits, listHops, listOrigins, nodeOf } from './places.ts'
import { chooseDecoys, indexWeaknesses, type PlacedSeries, type Recipe, recipes } from './recipes.ts'
import { listTriggers, suitsShape, type Trigger, withTrigger } from './triggers.ts'
import type { Candidate, Weakness, WeaknessSeries } from './weaknesses.ts'

/**
 * For each level: the range of the number of services (`size`), and the minimum call depth from an entry service to the
 * trigger (`origin`) and to the weakness (`culprit`).
 */
const LEVELS: Readonly<Record<DrillLevel, { size: readonly [number, number]; origin: number; culprit: number }>> = {
  1: { size: [4, 6], origin: 0, culprit: 0 },
  2: { size: [7, 12], origin: 1, culprit: 1 },
  3: { size: [13, 25], origin: 2, culprit: 1 },
}

/** The budget in events for a generated system, and the share of it after which the next topic is tried. */
const BUDGET = 2_500_000
const TOPIC_SHARE = 0.12
/** The number of simulated events at which the reported progress reaches 50%. */
const HALFWAY = 50_000
/** Search limits: systems tried per topic, triggers per system and weaknesses per trigger. */
const TRIED = { systems: 15, triggers: 2, weaknesses: 2 }
const IN_A_ROW = 4
const TRIED_IN_OWN = { triggers: 4, weaknesses: 4 }
/** The minimum run length in paces (see `choosePace`). The trigger lasts for half of it. */
const PACES = 60
/**
 * Thresholds for the share of a workload's work lost over the whole run. A loss of `outage` is obvious in per-second
 * metrics. A numeric weakness is strengthened until the loss reaches `severe`, because a borderline value may do no
 * harm on other seeds.
 */
const LOST = { outage: 0.11, severe: 0.25 }
/**
 * A fault rarely causes an outage if less than this share of the requests reach it, or if it slows down a service whose
 * service time is below `MIN_SLOWED_TIME`.
 */
const MIN_REACH = 0.45
const MIN_SLOWED_TIME: Millis = 50

const isOutage = (harm: Harm): boolean => suffers(harm) && harm.worst >= LOST.outage

/** The trigger of an incident, and harmless events that happen at the same time. */
type Triggers = readonly [Trigger, ...Trigger[]]

/** A healthy system without faults. */
interface Base {
  readonly text: string
  readonly pace: Millis
  /** See `GeneratedSystem.slice`. Present only for generated systems, which are also the only ones that get decoys. */
  readonly slice?: (focus: string) => string
}

interface Plan {
  readonly search: Search
  readonly level: DrillLevel
  readonly topic: WeaknessTopic
  readonly recipe: Recipe
  /** The minimum call depth of the trigger (`origin`) and of the weakness (`culprit`). */
  readonly depth: { readonly origin: number; readonly culprit: number }
}

/** Where a service or queue is, as seen from the places at which work enters the system. */
interface Position {
  /** The number of calls on the shortest path from an entry point. A queue counts as its consumer's caller. */
  readonly depth: number
  /** The highest share of a source's requests or a queue's messages that need it, on one path. */
  readonly reach: number
  /** Whether a call on that path is retried. */
  readonly isRetried: boolean
}

function locate(spec: SystemSpec, crossesCaches: boolean): ReadonlyMap<string, Position> {
  const { queues = [], services, traffic } = spec
  const start = { depth: 0, reach: 1, isRetried: false }
  const positions = new Map<string, Position>([
    ...queues.flatMap(({ consumer, name }) => [[name, start] as const, [consumer, { ...start, depth: 1 }] as const]),
    ...traffic.map(({ to }) => [to, start] as const),
  ])
  // A map also iterates over the entries that are added meanwhile, so this is a breadth-first search.
  for (const [node, { depth, isRetried, reach }] of positions)
    for (const { call, operation } of services.filter(({ name }) => name === node).flatMap(callsOf)) {
      const isSpared = call.optional || (call.cache && !crossesCaches)
      const share = isSpared ? 0 : reach * callsPerRequest(call, operation.calls)
      const known = positions.get(call.to)
      if (!known || share > known.reach)
        positions.set(call.to, {
          depth: known?.depth ?? depth + 1,
          reach: share,
          isRetried: isRetried || call.retry !== undefined,
        })
    }
  return positions
}

/** Lists the triggers of a recipe that are far enough from the clients, each with the weaknesses that it could meet. */
function listPairs(
  { depth, recipe, topic }: Plan,
  spec: SystemSpec,
  { pace, slice }: Base,
  possible: readonly PlacedSeries[],
) {
  const positions = locate(spec, topic === 'caches')
  const isAt = (node: string, least: number): boolean => {
    const position = positions.get(node)
    return position !== undefined && position.depth >= least && position.reach >= (slice ? MIN_REACH : 2 * LOST.outage)
  }
  const queues = queueNames(spec)
  const placed = possible.filter(({ scope }) => {
    const node = nodeOf(scope)
    const isFar = queues.includes(scope) || isAt(node, depth.culprit)
    return isFar && !(recipe.isUnretried && positions.get(node)!.isRetried)
  })
  const hops = listHops(spec)
  return (placed.length > 0 ? listTriggers(spec, timingOf(pace)) : []).flatMap((series) => {
    const { callee, kind, target } = series.strengths[0]!
    const isLight = spec.services.some(({ name, serviceTime }) => name === target && serviceTime < MIN_SLOWED_TIME)
    if (!recipe.triggers.includes(kind) || (slice && kind === 'slow' && isLight)) return []
    if (kind !== 'spike' && !isAt(target, depth.origin - Number(kind === 'cut'))) return []
    if (!suitsShape(spec, recipe.shape ?? 'ordinary', series)) return []
    const paths = findPaths(hops, callee ?? target, 'up')
    const weaknesses = placed.filter(({ scope, subject }) => {
      const distance = (paths.get(subject)?.length ?? Infinity) - 1
      if (kind === 'spike') return isAt(subject, 0)
      if (kind === 'cut') return nodeOf(scope) === target && (scope === target || subject === callee)
      if (kind === 'deploy' || topic === 'retries') return distance === 0
      // The probe of a service checks its dependencies, and not the service itself.
      return distance <= 2 && (distance > 0 || topic !== 'healthChecks')
    })
    return weaknesses.length > 0 ? { series, weaknesses } : []
  })
}

/** Makes the exercise if the control runs of the whole system agree, and its evidence is clear. */
async function complete(plan: Plan, base: string, triggers: Triggers, candidate: Candidate, until: Millis) {
  const { level, search, topic } = plan
  const [trigger] = triggers
  const { controls, dice, lab } = search
  const { loosens: _, params: __, ...planted } = candidate
  const solution = normalizeSystem(withTrigger(base, ...triggers))
  const text = normalizeSystem(writeValues(solution, planted.set))
  const [solved, system] = [solution, text].map((each) => lab.derive!(each).lab)
  if (!(solved && system)) return undefined
  const [first, second] = CONTROL_SEEDS.map((seed) => ({ system, seed, until }))
  if (!(await expect(search, isWell, { ...first!, system: solved }))) return undefined
  const observed = await observe(controls, system, until)
  if (!(observed && isOutage(observed.harm))) return undefined
  const spec = parseSystem(text).spec!
  const fixed = parseSystem(solution).spec!
  const incident = { ...observed, spec, until }
  const alert = findAlert(incident, trigger)
  const changes = findChanges(spec, fixed)
  const isFair = isTriggerVisible(incident, trigger) && !findObjection(spec, fixed, fixed)
  if (!(alert && isFair && countCapacity(spec, fixed) <= CAPACITY_BUDGET)) return undefined
  // The first seed is the one that the learner sees. Judging a fix checks the solution on further seeds.
  if (!((await expect(search, suffers, second!)) && (await expect(search, isWell, { ...second!, isCalm: true }))))
    return undefined
  const places = { origins: listOrigins(spec), culprits: listCulprits(spec, changes) }
  const key = { ...places, changes, topic, trigger, weakness: candidate }
  const description = `${findChanges(fixed, spec).map(describeChange).join('. ')}.`
  return {
    level,
    spec: text,
    solution,
    trigger,
    weakness: { ...planted, description },
    topic,
    startsAt: spec.faults[0]!.at,
    until,
    alert: { text: alert.text, at: alert.at },
    ...places,
    chain: writeChain(incident, key, alert),
    hints: writeHints(dice, incident, key),
    budget: CAPACITY_BUDGET,
  } satisfies Exercise
}

/**
 * Bisects for the mildest form of a weakness that turns the trigger into a severe outage, falling back to the strongest
 * form. Returns undefined if there is no outage, or if the weakness does harm without the trigger.
 */
async function findMildest(search: Search, survived: Survived, forms: WeaknessSeries) {
  const { harmBy, solution, until } = survived
  async function passes({ params, set }: Candidate, check: (harm: Harm) => boolean, isCalm = false): Promise<boolean> {
    const system = params ? survived.system : search.lab.derive!(writeValues(solution, set)).lab
    const run = system && { system, params, seed: CONTROL_SEEDS[0]!, until, ...(isCalm ? { isCalm } : { harmBy }) }
    return run !== undefined && (await expect(search, check, run)) !== undefined
  }
  let mild = 0
  let strong = forms.length - 1
  if (!(await passes(forms[strong]!, isOutage))) return undefined
  while (mild < strong) {
    const middle = Math.floor((mild + strong) / 2)
    if (await passes(forms[middle]!, ({ worst }) => worst >= LOST.severe)) strong = middle
    else mild = middle + 1
  }
  return (await passes(forms[strong]!, isWell, true)) ? forms[strong] : undefined
}

const withDecoys = (text: string, decoys: readonly Weakness[]): string =>
  writeValues(text, Object.assign({}, ...decoys.map(({ set }) => set)))

/** Tries a recipe on one system. */
async function plant(plan: Plan, base: Base): Promise<Exercise | undefined> {
  const { level, recipe, search } = plan
  const { controls, dice } = search
  const { pace, slice, text } = base
  const spec = parseSystem(text).spec!
  const tried = slice ? TRIED : TRIED_IN_OWN
  const select = indexWeaknesses(spec)
  const pairs = listPairs(plan, spec, base, select(recipe))
  for (const { series, weaknesses } of dice.interleave(pairs, (pair) => kindOf(pair.series)).slice(0, tried.triggers)) {
    const strongest = series.strengths[0]!
    const { callee, kind, target } = strongest
    const chosen = dice
      .shuffle(weaknesses)
      .flatMap((weakness) => {
        const decoys = slice ? chooseDecoys(dice, spec, select, strongest, weakness.forms[0]!, level) : []
        return decoys ? { ...weakness, decoys } : []
      })
      // A spike has no target service, so the slice is built around one weakness and can test only that one.
      .slice(0, slice && kind === 'spike' ? 1 : tried.weaknesses)
    if (!chosen[0]) continue
    const sliced = slice?.(kind === 'spike' ? chosen[0].subject : (callee ?? target))
    const survived = await findSurvived(
      search,
      sliced ?? text,
      pace,
      slice ? { ...series, strengths: [strongest] } : series,
    )
    if (!survived) continue
    for (const { decoys, forms } of chosen) {
      if (controls.used === 1) return undefined
      const weakness = await findMildest(search, survived, forms)
      if (!weakness) continue
      const whole = withDecoys(text, decoys)
      const others = slice && kind === 'deploy' ? await findOtherRelease(search, whole, survived, weakness) : []
      const exercise = await complete(plan, whole, [survived.trigger, ...others], weakness, survived.until)
      if (exercise) return exercise
      // The slice may differ from the whole, or a decoy may do harm.
      if (slice) break
    }
  }
  return undefined
}

/**
 * Generates systems until one contains the YAML key that the recipe needs `needs.count` times, and returns the best
 * attempt. A second occurrence keeps the weakened setting from being the only one of its kind.
 */
function generateFor(
  dice: Dice,
  { needs, shape = 'ordinary' }: Recipe,
  size: readonly [number, number],
): GeneratedSystem {
  const generate = (): GeneratedSystem => generateSystem(dice, shape, dice.between(...size), true)
  const count = ({ text }: GeneratedSystem): number => text.split(needs!.key).length - 1
  let best = generate()
  for (let more = 0; needs && more < TRIED.systems && count(best) < needs.count; more += 1) {
    const next = generate()
    if (count(next) > count(best)) best = next
  }
  return best
}

async function plantInGenerated(search: Search, level: DrillLevel, topics: readonly WeaknessTopic[]) {
  const { controls, dice } = search
  const { size, ...depth } = LEVELS[level]
  for (const topic of topics) {
    const limit = Math.min(1, controls.used + TOPIC_SHARE)
    const order = dice.shuffle(recipes[topic])
    for (let attempt = 0; attempt < TRIED.systems && controls.used < limit; attempt += 1) {
      // Each recipe gets several systems in a row, so that the easiest one does not crowd out the others.
      const recipe = order[Math.floor(attempt / IN_A_ROW) % order.length]!
      const system = generateFor(dice, recipe, size)
      const pace = choosePace(parseSystem(system.text).spec!)
      const exercise = await plant({ search, level, topic, recipe, depth }, { ...system, pace })
      if (exercise) return { exercise }
    }
  }
  return { reason: 'The control runs agreed for none of the generated systems. Try another seed.' }
}

async function plantInOwn(search: Search, level: DrillLevel, topics: readonly WeaknessTopic[], text: string) {
  const { controls, dice } = search
  const examined = await examineOwn(search, text)
  if ('reason' in examined) return examined
  // The user's system may be too shallow for the level's call depth, so fall back to the depth of level 1.
  for (const depth of new Set([LEVELS[level], LEVELS[1]]))
    for (const topic of topics)
      for (const recipe of dice.shuffle(recipes[topic])) {
        const exercise =
          controls.used < 1 && (await plant({ search, level, topic, recipe, depth }, { ...examined, text }))
        if (exercise) return { exercise }
      }
  return {
    reason:
      controls.used === 1
        ? `The search reached its limit of ${formatCount(BUDGETS.own, 'events')}. Lower the traffic, or try again.`
        : 'No change to a setting turned a fault that the system survives into an outage. ' +
          'Declare its limits, such as workers, timeouts and pools, and give it the headroom to survive a fault.',
  }
}

export interface ExerciseOptions {
  readonly seed: number
  readonly level: DrillLevel
  /** A valid system to use instead of a generated one. Its own faults are left out. */
  readonly base?: string | undefined
  /** These topics are tried last. */
  readonly solvedTopics?: readonly string[] | undefined
}

/** Makes a drill for a learner. The result depends only on the options. `lab` is any lab of the builder. */
export function createExercise(
  lab: AnyLab,
  { base, level, seed, solvedTopics = [] }: ExerciseOptions,
  onProgress?: DrillListener,
): Promise<ExerciseResult> {
  const dice = new Dice(seed, `exercise ${level}`)
  const budget = base === undefined ? BUDGET : BUDGETS.own
  // Most searches use little of their budget, so report progress on a saturating curve instead of linearly.
  const report: DrillListener = (used) => onProgress?.(used / (used + HALFWAY / budget))
  const search = { lab, dice, paces: PACES, controls: new Controls(budget, report) }
  const isSolved = (topic: WeaknessTopic): number => Number(solvedTopics.includes(topic))
  const topics = dice.shuffle(topicIds).sort((a, b) => isSolved(a) - isSolved(b))
  return base === undefined
    ? plantInGenerated(search, level, topics)
    : plantInOwn(search, level, topics, withTrigger(base))
}
