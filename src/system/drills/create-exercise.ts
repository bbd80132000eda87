import { formatCount, type Millis } from '../../base/units.ts'
import type { Harm } from '../../contract/harm.ts'
import type { AnyLab } from '../../contract/lab.ts'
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
import { generateSystem } from './generate.ts'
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
import { findPaths, listCulprits, listHops, listOrigins, nodeOf, TRAFFIC } from './places.ts'
import { chooseDecoys, listCandidates, needsTwin, type Recipe, recipes, subjectOf } from './recipes.ts'
import { listTriggers, suitsShape, type Trigger, withTrigger } from './triggers.ts'
import { type Candidate, findPath, type Weakness, type WeaknessSeries } from './weaknesses.ts'

/** The numbers of services, and the fewest calls from a service that receives traffic to the trigger and to the weakness. */
const LEVELS: Readonly<Record<DrillLevel, { size: readonly [number, number]; origin: number; culprit: number }>> = {
  1: { size: [4, 6], origin: 0, culprit: 0 },
  2: { size: [7, 12], origin: 1, culprit: 1 },
  3: { size: [13, 25], origin: 2, culprit: 1 },
}

/** The budget in events for a generated system, and the share of it after which the next topic is tried. */
const BUDGET = 4_000_000
const TOPIC_SHARE = 0.12
/** The most systems for a topic, triggers of a system, and weaknesses of a trigger. */
const TRIED = { systems: 12, triggers: 2, weaknesses: 3 }
const TRIED_IN_OWN = { triggers: 4, weaknesses: 4 }
/** An outage loses this share of a workload's work over the whole run, so that it is plain in the figures of a second. */
const OUTAGE_FROM = 0.11
/** A fault that fewer of the requests meet is rarely an outage. */
const MIN_REACH = 0.45

const isOutage = (harm: Harm): boolean => suffers(harm) && harm.worst >= OUTAGE_FROM

/** A healthy system without faults. */
interface Base {
  readonly text: string
  readonly pace: Millis
  /** Only for a generated system, which also gets decoys. */
  readonly slice?: (focus: string) => string
}

interface Plan {
  readonly search: Search
  readonly level: DrillLevel
  readonly topic: WeaknessTopic
  readonly recipe: Recipe
  /** The fewest calls to the trigger and to the weakness. */
  readonly depth: { readonly origin: number; readonly culprit: number }
}

/** Counts the calls from where work enters the system to a service. A queue counts as its consumer's caller. */
function depthOf(spec: SystemSpec, node: string): number {
  const paths = findPaths(listHops(spec), node, 'up')
  const entries = [...spec.traffic.map(({ to }) => to), ...queueNames(spec)]
  return Math.min(...entries.map((entry) => (paths.get(entry)?.length ?? Infinity) - 1))
}

/** The highest share of a source's requests or a queue's messages that reaches a service on one path, without a cache. */
function reachOf(spec: SystemSpec, node: string, crossesCaches: boolean): number {
  const isEntry =
    spec.traffic.some(({ to }) => to === node) || spec.queues?.some((it) => [it.name, it.consumer].includes(node))
  const calls = spec.services.flatMap(callsOf).filter(({ call }) => call.to === node && (crossesCaches || !call.cache))
  const shares = calls.map(
    ({ call, operation }) =>
      callsPerRequest(call, operation.calls) * reachOf(spec, operation.service.name, crossesCaches),
  )
  return isEntry ? 1 : Math.max(0, ...shares)
}

/** Makes the exercise if the control runs of the whole system agree, and its evidence is clear. */
async function complete(plan: Plan, base: string, trigger: Trigger, candidate: Candidate, until: Millis) {
  const { level, search, topic } = plan
  const { controls, dice, lab } = search
  const { loosens: _, params: __, ...planted } = candidate
  const solution = normalizeSystem(withTrigger(base, trigger))
  const text = normalizeSystem(writeValues(solution, planted.set))
  const [solved, system] = [solution, text].map((each) => lab.derive!(each).lab)
  if (!(solved && system)) return undefined
  const [first, second] = CONTROL_SEEDS.map((seed) => ({ system, seed, until }))
  if (!(await expect(search, isWell, { ...second!, system: solved }))) return undefined
  const observed = await observe(controls, system, until)
  if (!(observed && isOutage(observed.harm))) return undefined
  const [spec, fixed] = [parseSystem(text).spec!, parseSystem(solution).spec!]
  const incident = { ...observed, spec, until }
  const alert = findAlert(incident)
  const changes = findChanges(spec, fixed)
  const isFair = isTriggerVisible(incident, trigger) && !findObjection(spec, fixed, fixed)
  if (!(alert && isFair && countCapacity(spec, fixed) <= CAPACITY_BUDGET)) return undefined
  const agrees =
    (await expect(search, suffers, second!)) &&
    (await expect(search, isWell, { ...first!, isCalm: true })) &&
    (await expect(search, isWell, { ...second!, isCalm: true })) &&
    (await expect(search, isWell, { ...first!, system: solved }))
  if (!agrees) return undefined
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

/** Finds the mildest form of a weakness that makes an outage of a trigger, if it is harmless by itself. */
async function findMildest(search: Search, survived: Survived, series: WeaknessSeries) {
  const { harmBy, solution, until } = survived
  const runOf = ({ params, set }: Candidate) => {
    const system = params ? survived.system : search.lab.derive!(writeValues(solution, set)).lab
    return system && { system, params, seed: CONTROL_SEEDS[0]!, until }
  }
  for (const candidate of series) {
    const run = runOf(candidate)
    if (run && (await expect(search, isOutage, { ...run, harmBy })))
      return (await expect(search, isWell, { ...run, isCalm: true })) && candidate
  }
  return undefined
}

const withDecoys = (text: string, decoys: readonly Weakness[]): string =>
  writeValues(text, Object.assign({}, ...decoys.map(({ set }) => set)))

/** Tries a recipe on one system. */
async function plant(plan: Plan, { pace, slice, text }: Base): Promise<Exercise | undefined> {
  const { depth, level, recipe, search, topic } = plan
  const { controls, dice } = search
  const spec = parseSystem(text).spec!
  const tried = slice ? TRIED : TRIED_IN_OWN
  const isReached = (node: string): boolean => node === TRAFFIC || reachOf(spec, node, topic === 'caches') >= MIN_REACH
  const isFar = (scope: string): boolean =>
    queueNames(spec).includes(scope) || depthOf(spec, nodeOf(scope)) >= depth.culprit
  const everywhere = new Set([...spec.services.map(({ name }) => name), ...queueNames(spec)])
  const possible = listCandidates(spec, everywhere, recipe).filter(
    ([first]) => isFar(first!.scopes[0]!) && isReached(subjectOf(spec, first!)),
  )
  const pairs = listTriggers(spec, timingOf(pace)).flatMap((series) => {
    const trigger = series.strengths[0]!
    const { callee, kind, target } = trigger
    if (!(recipe.triggers.includes(kind) && suitsShape(spec, recipe.shape ?? 'ordinary', series))) return []
    if (
      kind !== 'spike' &&
      !(depthOf(spec, target) >= depth.origin - Number(kind === 'cut') && isReached(callee ?? target))
    )
      return []
    const path = kind === 'deploy' ? new Set([target]) : findPath(spec, trigger, topic === 'capacity' ? 2 : 1)
    const weaknesses = possible.filter(([first]) => path.has(subjectOf(spec, first!)))
    return weaknesses.length > 0 ? { series, weaknesses } : []
  })
  for (const pair of dice.interleave(pairs, ({ series }) => kindOf(series)).slice(0, tried.triggers)) {
    const weaknesses = dice.shuffle(pair.weaknesses).slice(0, tried.weaknesses)
    const { callee, kind, target } = pair.series.strengths[0]!
    // A spike reaches every service, so its slice leads to one weakness.
    if (slice && kind === 'spike') weaknesses.splice(1)
    const focus = kind === 'spike' ? subjectOf(spec, weaknesses[0]![0]!) : (callee ?? target)
    const strengths = pair.series.strengths.slice(0, slice ? 1 : undefined)
    const survived = await findSurvived(search, slice?.(focus) ?? text, pace, { ...pair.series, strengths })
    for (const series of survived ? weaknesses : []) {
      if (controls.used === 1) return undefined
      const { trigger, until } = survived!
      const weakness = await findMildest(search, survived!, series)
      if (!weakness) continue
      const { others, twins } = slice ? chooseDecoys(dice, spec, trigger, weakness, level) : { twins: [], others: [] }
      if (slice && needsTwin(weakness) && twins.length === 0) continue
      const exercise = await complete(plan, withDecoys(text, [...others, ...twins]), trigger, weakness, until)
      if (exercise) return exercise
      if (slice) break
    }
  }
  return undefined
}

async function plantInGenerated(search: Search, level: DrillLevel, topics: readonly WeaknessTopic[]) {
  const { controls, dice } = search
  const { size, ...depth } = LEVELS[level]
  for (const topic of topics) {
    const limit = Math.min(1, controls.used + TOPIC_SHARE)
    for (let attempt = 0; attempt < TRIED.systems && controls.used < limit; attempt += 1) {
      const recipe = dice.pick(recipes[topic])
      const generate = () => generateSystem(dice, recipe.shape ?? 'ordinary', dice.between(...size), true)
      let system = generate()
      for (let more = 0; more < TRIED.systems && !system.text.includes(recipe.needs ?? ''); more += 1)
        system = generate()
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
  // The size is given, and a shallow system cannot have a distant cause.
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
  const search = { lab, dice, controls: new Controls(base === undefined ? BUDGET : BUDGETS.own, onProgress) }
  const isSolved = (topic: WeaknessTopic): number => Number(solvedTopics.includes(topic))
  const topics = dice.shuffle(topicIds).sort((a, b) => isSolved(a) - isSolved(b))
  return base === undefined
    ? plantInGenerated(search, level, topics)
    : plantInOwn(search, level, topics, withTrigger(base))
}
