import { formatCount, formatDuration, formatPercent, type Millis } from '../../base/units.ts'
import { describeDiagnostic, specOfLab } from '../../contract/derive.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { HARMED_FROM, type Harm } from '../../contract/system/harm.ts'
import { UNLIMITED } from '../format/limits.ts'
import { callsOf, queueNames } from '../format/operations.ts'
import { parseSystem } from '../format/parse.ts'
import type { CallSpec, SystemSpec } from '../format/types.ts'
import { quote } from '../format/values.ts'
import { writeValues } from '../format/write.ts'
import { compare, type Incident, periodOf, symptomsAt } from './briefing.ts'
import { CAPACITY_BUDGET, countCapacity, describeChange, findChanges, findObjection } from './changes.ts'
import { CONTROL_SEEDS, Controls, type DrillListener, responseOf } from './controls.ts'
import { describeHealthy, joinWith, observe, roundRate } from './evidence.ts'
import type { DrillAnswer, Exercise, FixVerdict, PlaceQuestion, PlaceVerdict } from './exercise.ts'
import { BUDGETS } from './index.ts'
import { listCulprits, listOrigins, listScopes, nodeOf, TRAFFIC, titleOfScope } from './places.ts'
import { writeTime } from './values.ts'
import type { Weakness } from './weaknesses.ts'

// Verdicts depend only on an exercise's two systems and run length, so editing a link's answer key has no effect.

type Judged = Pick<Exercise, 'spec' | 'solution' | 'until'> & Partial<Pick<Exercise, 'trigger'>>

/**
 * An outage counts as fixed if at most this share of the run's work is lost. The threshold is halved because a trigger
 * lasts for about half of the run.
 */
const OVER_UP_TO = HARMED_FROM / 2
/**
 * A fix must pass on this many of `JUDGING_SEEDS`, none of which was used to generate the exercise. The spare seeds
 * replace those on which there is no outage or the reference solution fails too.
 */
const RUNS = 2
const JUDGING_SEEDS = [101, 102, 103, 104, 105]
/** Without a client timeout, the settings decide when a response is late. A fix may raise that bound by this factor. */
const MAX_BOUND_FACTOR = 2

/** A verdict lists up to this many changes individually. Beyond that, it gives only their number. */
const MAX_LISTED = 3
const UNFIT = 'This drill cannot be judged, because it has no outage that its own solution ends.'

const isOver = (harm: Harm | undefined): boolean =>
  harm !== undefined && harm.worst <= OVER_UP_TO && harm.unobserved.length === 0

/** The result of one run. */
interface Outcome {
  readonly harm: Harm | undefined
  /** Whether the trigger is a release that replaced no replica. */
  readonly isHeldBack: boolean
}

const results = new WeakMap<AnyLab, Map<string, unknown>>()

/** Caches a result for the lifetime of a compiled system, because every answer is compared with the same runs. */
async function remember<Result>(system: AnyLab, name: string, work: () => Promise<Result>): Promise<Result> {
  const known = results.get(system) ?? new Map<string, unknown>()
  results.set(system, known)
  if (!known.has(name)) known.set(name, await work())
  return known.get(name) as Result
}

const run = (system: AnyLab, seed: number, until: Millis, listener?: DrillListener): Promise<Outcome> =>
  remember(system, `${seed} ${until}`, async () => {
    const { faults, services } = parseSystem(specOfLab(system)).spec!
    const released = services.find(({ name }) => faults[0]?.kind === 'deploy' && faults[0].service === name)
    let isHeldBack = false
    const sample = (read: (probe: string) => number): void => {
      isHeldBack = released !== undefined && read(`${released.name}.outdated`) >= Math.max(1, released.replicas)
    }
    const harm = await new Controls(BUDGETS.own, listener).run({
      system,
      seed,
      until,
      watch: { interval: until, sample },
    })
    return { harm, isHeldBack }
  })

function describeLoss(before: Harm, { harm, isHeldBack }: Outcome, isChanged: boolean): string {
  if (!harm) return 'With this change, the run grows beyond the limits of the simulation. Look for a retry storm.'
  if (harm.stalledReplicas > 0) return 'The release still stalls.'
  const { name, share, key } = harm.workloads.reduce((worst, next) => (next.share > worst.share ? next : worst))
  if (share <= OVER_UP_TO)
    return isHeldBack
      ? 'With this change, the release replaces no replica before the run ends. It must go ahead.'
      : `With this change, too few ${harm.unobserved[0]} are completed.`
  const earlier = before.workloads.find((workload) => workload.key === key)!.share
  const loss = `${formatPercent(share)} of the ${name} fail or are late`
  return isChanged
    ? `The outage is not over: ${loss}, against ${formatPercent(earlier)} without your change.`
    : `Nothing has been changed, so ${loss}.`
}

/** Judges a learner's version of the system by the harm in runs on new seeds. `lab` is any lab of the builder. */
export async function judgeFix(
  lab: AnyLab,
  exercise: Judged,
  text: string,
  onProgress?: DrillListener,
): Promise<FixVerdict> {
  const { diagnostics, lab: fixed } = lab.derive!(text)
  const spec = parseSystem(exercise.spec).spec!
  const solution = parseSystem(exercise.solution).spec!
  const fix = fixed && parseSystem(text).spec!
  const changes = fix ? findChanges(spec, fix).map(describeChange) : []
  const capacity = { used: fix ? countCapacity(spec, fix) : 0, budget: CAPACITY_BUDGET }
  const fail = (reason: string): FixVerdict => ({ passed: false, text: reason, changes, capacity })
  if (!(fixed && fix)) return fail(`The system is invalid: ${describeDiagnostic(diagnostics[0]!)}`)
  if (findObjection(spec, solution, solution)) return fail(UNFIT)
  const objection = findObjection(spec, solution, fix)
  if (objection) return fail(objection)
  if (capacity.used > capacity.budget)
    return fail(
      `This adds ${formatCount(capacity.used, 'points')} of capacity, and the budget is ${capacity.budget}. ` +
        'Each doubling of a limit costs one point. Add less, and only where there is a shortage.',
    )
  const broken = lab.derive!(exercise.spec).lab!
  const solved = lab.derive!(exercise.solution).lab!
  const boundOf = (system: AnyLab, index: number): number => responseOf(system).workloads[index]!.bound
  const slowed = responseOf(fixed).workloads.find(
    ({ bound }, index) => bound > MAX_BOUND_FACTOR * Math.max(boundOf(broken, index), boundOf(solved, index)),
  )
  if (slowed) return fail(`With this change, the ${slowed.name} can take far longer than before, even without a fault.`)

  let passes = 0
  let verdict: FixVerdict | undefined
  for (const seed of JUDGING_SEEDS) {
    const runOf = (system: AnyLab, step: number): Promise<Outcome> =>
      run(system, seed, exercise.until, () => onProgress?.((2 * passes + step) / (2 * RUNS)))
    const { harm: before } = await runOf(broken, 0)
    if (!before || before.worst < HARMED_FROM) continue
    const after = await runOf(fixed, 1)
    const passed = isOver(after.harm) && !after.isHeldBack
    // Skip a seed on which the reference solution fails too.
    if (!passed && !isOver((await runOf(solved, 1)).harm)) continue
    const measured = { seed, before: before.worst, after: after.harm?.worst ?? 1 }
    if (!passed) return { ...fail(describeLoss(before, after, changes.length > 0)), run: measured }
    const effect =
      before.stalledReplicas > 0
        ? 'The release goes ahead.'
        : 'Over the whole run, the share of work that failed or was late fell from ' +
          `${formatPercent(before.worst)} to ${formatPercent(measured.after)}.`
    if (before.worst > (verdict?.run?.before ?? 0))
      verdict = { passed, text: `The outage is over. ${effect}`, run: measured, changes, capacity }
    passes += 1
    if (passes === RUNS) break
  }
  return verdict ?? fail(UNFIT)
}

interface Remedy {
  /** Within a sentence: "more capacity". */
  readonly title: string
  readonly values: Weakness['set']
}

/** An optional call gets at most this timeout, and a required one a multiple of its own. */
const OPTIONAL_TIMEOUT: Millis = 500

/** Lists the usual changes to a call, a service with its calls, or a queue. Each stays within the budget. */
function listRemedies(spec: SystemSpec, scope: string): readonly Remedy[] {
  const within = (key: string, values: Remedy['values']): Remedy['values'] =>
    Object.fromEntries(Object.entries(values).map(([name, value]) => [`${key}.${name}`, value]))
  const queue = spec.queues?.find(({ name }) => name === scope)
  if (queue) {
    const values = within(scope, { visibilityTimeout: writeTime(8 * queue.visibilityTimeout), maxDeliveries: null })
    return [{ title: 'more time and more deliveries for its messages', values }]
  }
  const service = spec.services.find(({ name }) => name === nodeOf(scope))!
  const { autoscaler, replicas, workers } = service
  const capacity = within(scope, {
    replicas: 2 * replicas,
    workers: Math.min(UNLIMITED, 4 * workers),
    ...(autoscaler && { 'autoscaler.max': 2 * autoscaler.max }),
  })
  const calls = callsOf(service).filter(({ key }) => `${key}.`.startsWith(`${scope}.`))
  const onCalls = (title: string, change: (call: CallSpec) => Remedy['values']): readonly Remedy[] =>
    calls.length > 0
      ? [{ title, values: Object.assign({}, ...calls.map(({ call, key }) => within(key, change(call)))) }]
      : []
  return [
    ...(scope === service.name ? [{ title: 'more capacity', values: capacity }] : []),
    ...onCalls('retries', ({ breaker, outlierDetection }) => ({
      retry: { attempts: 4 },
      ...(breaker && { breaker: null }),
      ...(outlierDetection && { outlierDetection: null }),
    })),
    ...onCalls('other timeouts', ({ optional, timeout }) => ({
      timeout: writeTime(optional ? Math.min(timeout || Infinity, OPTIONAL_TIMEOUT) : 4 * timeout),
    })),
  ]
}

async function endsOutage(lab: AnyLab, exercise: Judged, values: Remedy['values']): Promise<boolean> {
  const text = writeValues(exercise.spec, values)
  const system = lab.derive!(text).lab
  // Most remedies do nothing, which one run shows.
  const helps = system !== undefined && isOver((await run(system, CONTROL_SEEDS[0]!, exercise.until)).harm)
  return helps && (await judgeFix(lab, exercise, text)).passed
}

const isCall = ({ services }: SystemSpec, scope: string): boolean =>
  services.flatMap(callsOf).some(({ key }) => key === scope)

const isReleased = ({ faults }: SystemSpec, scope: string): boolean =>
  faults.some((fault) => fault.kind === 'deploy' && fault.service === scope)

const HARMLESS_RELEASE = 'It was released too, but a run with only that release stays healthy.'

/** Says why the trouble did not start at a place that it reached. */
function explainVictim(incident: Incident, scope: string): string {
  const { spec } = incident
  if (queueNames(spec).includes(scope))
    return 'A queue only stores messages, and no burst of them arrived, so the trouble did not start in the queue.'
  if (isCall(spec, scope)) return 'Its link kept working, so the trouble reached this call from somewhere else.'
  if (isReleased(spec, scope)) return HARMLESS_RELEASE
  const { blocked } = compare(incident, scope).during
  return blocked >= 0.5
    ? `Its busy workers spent ${formatPercent(blocked)} of their time waiting for calls, and its own work did not change.`
    : 'Its own work did not change, so it only reacted to something else.'
}

const right = (text: string): PlaceVerdict => ({ isRight: true, text: text.trim() })
const wrong = (text: string): PlaceVerdict => ({ isRight: false, text })

const nameOf = (spec: SystemSpec, scope: string): string =>
  `${isCall(spec, scope) ? 'The call ' : ''}${titleOfScope(spec, scope)}`

const mainSymptoms = (incident: Incident, scope: string): string =>
  joinWith('and', symptomsAt(incident, scope).slice(0, 2))

/** States the period that a verdict's figures cover, because they differ from the graph's per-second figures. */
const describePeriod = (incident: Incident): string =>
  `Over the whole incident, from ${periodOf(incident).map(formatDuration).join(' to ')}`

/** Describes a scope's symptoms, with a trailing space for concatenation. Returns "" if it stayed healthy. */
function describeAffected(incident: Incident, scope: string): string {
  const symptoms = mainSymptoms(incident, scope)
  return symptoms && `${nameOf(incident.spec, scope)} was affected. ${describePeriod(incident)}, ${symptoms}. `
}

const rejectHealthy = (incident: Incident, scope: string): PlaceVerdict =>
  wrong(`${nameOf(incident.spec, scope)} ${describeHealthy(compare(incident, scope))}`)

function judgeOrigin({ trigger }: Judged, incident: Incident, scope: string): PlaceVerdict {
  const { evidence, spec } = incident
  const origins = listOrigins(spec)
  if (scope === TRAFFIC) {
    const [start, end] = periodOf(incident)
    const rate = (from: Millis, to: Millis): string =>
      roundRate((1000 * evidence.increase('requests', from, to)) / (to - from))
    const rates = `Their request rate was ${rate(0, start)} before the incident, and ${rate(start, end)} during it.`
    return origins.includes(scope)
      ? right(`The clients sent more requests. ${rates}`)
      : wrong(`The clients only see the result. ${rates}`)
  }
  if (origins.includes(scope)) {
    const symptoms = mainSymptoms(incident, origins[0]!)
    const what = trigger?.description ?? `The trouble started at ${titleOfScope(spec, scope)}.`
    return right(`${what} ${symptoms && `${describePeriod(incident)}, ${symptoms}.`}`)
  }
  const affected = describeAffected(incident, scope)
  return affected ? wrong(affected + explainVictim(incident, scope)) : rejectHealthy(incident, scope)
}

async function judgeCulprit(lab: AnyLab, exercise: Judged, incident: Incident, scope: string): Promise<PlaceVerdict> {
  const { spec } = incident
  if (scope === TRAFFIC)
    return wrong('The clients are not under your control. A well-configured system serves this traffic.')
  const culprits = listCulprits(spec, findChanges(spec, parseSystem(exercise.solution).spec!))
  if (culprits.includes(scope))
    return right(
      `${describeAffected(incident, culprits[0]!)}A setting of ${titleOfScope(spec, culprits[0]!)} made the trouble an outage.`,
    )
  const affected = describeAffected(incident, scope)
  if (!(affected || listOrigins(spec).includes(scope))) return rejectHealthy(incident, scope)
  const remedies = listRemedies(spec, scope)
  for (const { values } of remedies)
    if (await endsOutage(lab, exercise, values)) return right(`${affected}A change to its settings can end the outage.`)
  const tried = joinWith(
    'or',
    remedies.map(({ title }) => title),
  )
  return wrong(
    affected +
      (tried ? `The outage continues in runs with ${tried} there.` : 'It has no setting that could cause this.'),
  )
}

/** Judges where a learner says that the trouble started, or what made it an outage. */
export async function judgePlace(
  lab: AnyLab,
  exercise: Judged,
  question: PlaceQuestion,
  scope: string,
): Promise<PlaceVerdict> {
  const { until } = exercise
  const spec = parseSystem(exercise.spec).spec!
  if (!listScopes(spec).includes(scope)) return wrong(`The system has no part named ${quote(scope)}.`)
  const system = lab.derive!(exercise.spec).lab!
  const observed = await remember(system, `evidence ${until}`, () => observe(new Controls(BUDGETS.own), system, until))
  if (!observed) return wrong('This drill cannot be judged, because its run exceeds the limits of the simulation.')
  const incident = { ...observed, spec, until }
  return question === 'origin' ? judgeOrigin(exercise, incident, scope) : judgeCulprit(lab, exercise, incident, scope)
}

/** Judges a whole answer again, and says what it lacks. */
export async function judgeAnswer(
  lab: AnyLab,
  exercise: Judged,
  answer: DrillAnswer,
): Promise<Pick<FixVerdict, 'passed' | 'text'>> {
  if (answer.gaveUp) return { passed: false, text: 'The learner opened the debrief without solving the drill.' }
  const questions = { origin: 'where the trouble started', culprit: 'what made it an outage' }
  for (const question of ['origin', 'culprit'] as const) {
    const scope = answer[question]
    if (scope === undefined) return { passed: false, text: `The answer does not say ${questions[question]}.` }
    const { isRight, text } = await judgePlace(lab, exercise, question, scope)
    if (!isRight) return { passed: false, text: `${quote(scope)} is not ${questions[question]}. ${text}` }
  }
  if (answer.fix === undefined) return { passed: false, text: 'The diagnosis is right, but the answer has no fix.' }
  const { changes, passed, text } = await judgeFix(lab, exercise, answer.fix)
  const listed = changes.length > MAX_LISTED ? [formatCount(changes.length, 'changes')] : changes
  return { passed, text: [text, ...listed.map((change) => `${change}.`)].join(' ') }
}
