import type { Curves } from '../../../contract/system/fault-response.ts'
import { combineRemedies, type Edit, overlaps, type Remedy } from '../../../contract/system/remedies.ts'
import { type Measured, measure, type Yardstick } from '../judge/measure.ts'
import { POINTS, type Simulate } from '../judge/runs.ts'
import { type ChangeEffect, hasRecovered, remainingHarm, verdictOf } from '../judge/verdict.ts'
import { findHorizon, type Observation, toObservations } from './observe.ts'
import { rankOf, scoreOf } from './rank.ts'

// These limits bound the number of screening runs.
/** Single changes are simulated in up to `BATCHES` batches of `BATCH`, stopping early if one is good enough. */
const BATCH = 16
const BATCHES = 3
/** `ADJUSTED` is how many candidates have their values tuned. `STEPS` holds the scale factor for each tuning round. */
const ADJUSTED = 3
const STEPS = [3, 3, 1.7, 1.3]
/** Each of the best `PAIR_BASES` single changes is combined with up to `PARTNERS` other changes to form pairs. */
const PAIR_BASES = 2
const PARTNERS = 7
/** This many of a repair's partners are taken from the call that it changes. */
const COMPANIONS = 4
const BRIEF_BATCH = 8
export const MAX_CANDIDATES = BATCH * BATCHES + (ADJUSTED + 1) * STEPS.length + PAIR_BASES * (1 + PARTNERS)

/** Differences between scores below this are not worth a further change. */
const MARGIN = 0.05
/**
 * The search stops early if a change resolves the incident with at most this score. Adding replicas, cores, memory or
 * workers always costs more than this.
 */
const ENOUGH = 0.2

/** A remedy or a pair of them, applied and simulated on the seed of the incident. */
export interface Candidate extends ChangeEffect {
  readonly remedy: Remedy
  readonly edit: Edit
  readonly score: number
  /** Candidates whose runs had the same events have the same fingerprint. */
  readonly fingerprint: string
}

export interface Screening extends Observation {
  readonly simulate: Simulate
  /** Parameters that no remedy may set. */
  readonly fixed: readonly string[]
  readonly pause: (() => Promise<void>) | undefined
}

export const touches = ({ set }: Pick<Remedy, 'set'>, keys: readonly string[]): boolean =>
  Object.keys(set).some((key) => keys.some((other) => overlaps(key, other)))

/** Identifies a remedy by the keys that it sets, so remedies that differ only in their values have the same name. */
export const nameOf = ({ set }: Remedy): string => Object.keys(set).toSorted().join()

const listCalls = ({ set }: Remedy): readonly string[] =>
  Object.keys(set).flatMap((key) => /^.+\.calls\.[^.]+/.exec(key) ?? [])

const sharesCall = (a: Remedy, b: Remedy): boolean => listCalls(a).some((call) => listCalls(b).includes(call))

/** Keeps the first of the candidates that differ only in their values. */
const distinct = (candidates: readonly Candidate[]): readonly Candidate[] =>
  candidates.filter(({ remedy }, i) => candidates.findIndex((other) => nameOf(other.remedy) === nameOf(remedy)) === i)

const byScore = (a: Candidate, b: Candidate): number => a.score - b.score
const byHarm = (a: Candidate, b: Candidate): number => remainingHarm(a) - remainingHarm(b)
const resolves = (candidate: Candidate): boolean => verdictOf(candidate) === 'resolves'
const rank = (candidate: Candidate): number =>
  rankOf(candidate.remedy, candidate.score, candidate, verdictOf(candidate))
/** Almost no harm remains, so only the cost can improve. */
const isComplete = (candidate: Candidate): boolean => remainingHarm(candidate) < MARGIN
const isEnough = (candidate: Candidate): boolean => resolves(candidate) && candidate.score <= ENOUGH

/** Names the remedies that leave a second change nothing to do. A pair with one of them would only cost more. */
const listSufficient = (candidates: readonly Candidate[]): readonly string[] =>
  candidates.filter((candidate) => isComplete(candidate) && resolves(candidate)).map(({ remedy }) => nameOf(remedy))

/** The best single changes that leave room for a second. A repair is one of them even if it does nothing on its own. */
function chooseBases(candidates: readonly Candidate[]): readonly Candidate[] {
  const sufficient = listSufficient(candidates)
  const open = distinct(candidates.toSorted(byScore)).filter(({ remedy }) => !sufficient.includes(nameOf(remedy)))
  const repairs = open.filter(({ remedy }) => remedy.isRepair)
  return [...new Set([...open.slice(0, 1), ...repairs, ...open])].slice(0, PAIR_BASES)
}

/** Simulates remedies on one seed, up to the moment at which the incident has shown its harm. */
class Screen {
  readonly candidates: Candidate[] = []
  readonly runs: Curves[] = []
  readonly #screening: Screening
  readonly #points: number
  readonly #yardstick: Yardstick
  readonly #healthy: Curves
  readonly #before: Measured
  readonly #tried = new Set<string>()

  constructor(screening: Screening) {
    const { healthy, incident, observed } = screening
    const points = findHorizon(screening)
    const shorten =
      (run: Curves): Curves =>
      (probe) =>
        run(probe).subarray(0, points + 1)
    this.#screening = screening
    this.#points = points
    this.#yardstick = { ...incident, until: (points * incident.until) / POINTS }
    this.#healthy = shorten(healthy)
    this.#before = measure(this.#yardstick, shorten(observed), this.#healthy)
  }

  /** The candidates that help, best first. */
  get helpful(): readonly Candidate[] {
    return this.candidates
      .filter((candidate) => verdictOf(candidate) !== undefined)
      .toSorted((a, b) => rank(a) - rank(b))
  }

  #simulate(specs: readonly string[], probes: readonly string[] = []): Promise<readonly Curves[]> {
    const { incident, seed, simulate } = this.#screening
    const plans = specs.map((spec) => ({ spec, seed, acts: incident.acts }))
    return simulate(plans, { probes, until: this.#yardstick.until, points: this.#points })
  }

  #moderate(remedy: Remedy): readonly [Remedy, Edit] | undefined {
    const { rules, spec } = this.#screening.incident
    for (const factor of [1 / 2, 1 / 4, 2]) {
      const other = remedy.scale?.(factor)
      const edit = other && rules.apply(spec, other.set)
      if (edit) return [other, edit]
    }
    return undefined
  }

  /** Simulates the first `limit` remedies that are valid and have not been tried. */
  async try(remedies: readonly Remedy[], limit = Infinity): Promise<readonly Candidate[]> {
    const { before: whole, fixed, incident, pause } = this.#screening
    const edits: (readonly [Remedy, Edit])[] = []
    for (const remedy of remedies) {
      if (edits.length === limit) break
      const id = JSON.stringify(Object.entries(remedy.set).toSorted())
      if (this.#tried.has(id) || touches(remedy, fixed)) continue
      this.#tried.add(id)
      const edit = incident.rules.apply(incident.spec, remedy.set)
      // If the proposed value is rejected, for example because it causes a new warning, try scaled versions of it.
      const valid = edit ? ([remedy, edit] as const) : limit < Infinity && this.#moderate(remedy)
      if (valid) edits.push(valid)
      await pause?.()
    }
    const runs = await this.#simulate(edits.map(([, { spec }]) => spec))
    const before = this.#before
    const coverage = hasRecovered(whole) || whole.lostWork === 0 ? 1 : Math.min(1, before.lostWork / whole.lostWork)
    const found = edits.map(([remedy, edit], i): Candidate => {
      const comparison = { run: measure(this.#yardstick, runs[i]!, this.#healthy), before, coverage }
      const latencies = incident.inspection.messageQueues.map((name) => runs[i]!(`${name}.meanLatency`).at(-1))
      const fingerprint = JSON.stringify([comparison.run, latencies])
      return { ...comparison, remedy, edit, score: scoreOf(remedy, edit, comparison), fingerprint }
    })
    this.candidates.push(...found)
    this.runs.push(...runs)
    return found
  }

  /**
   * Tunes each candidate's value by hill climbing with decreasing step sizes, until changes stop making a difference.
   */
  async adjust(start: readonly Candidate[]): Promise<void> {
    let best = start
    for (const step of STEPS) {
      const options = best.map((candidate) => {
        const factors = isEnough(candidate) && candidate.score < 2 * MARGIN ? [] : [1 / step, step]
        return factors
          .slice(0, isComplete(candidate) ? 1 : 2)
          .flatMap((factor) => candidate.remedy.scale?.(factor) ?? [])
      })
      const found = await this.try(options.flat())
      best = best.flatMap((candidate, i) => {
        const own = found.filter(({ remedy }) => options[i]!.includes(remedy))
        const [leader] = [candidate, ...own].toSorted((a, b) => rank(a) - rank(b))
        // A value that makes no difference is not searched any further.
        const isFlat = own.length > 0 && own.every(({ score }) => Math.abs(score - candidate.score) < MARGIN / 5)
        return isFlat ? [] : leader!
      })
    }
  }

  /** Adds a second change to `base`. The remedies come from its own run, in which the bottleneck may have moved. */
  async pair(base: Candidate, known: readonly Remedy[]): Promise<void> {
    const { incident } = this.#screening
    const { evidence, propose } = incident.rules.inspect(base.edit.spec)
    const [observed] = await this.#simulate([base.edit.spec], evidence)
    const singles = this.candidates.filter(({ remedy }) => known.some((other) => nameOf(other) === nameOf(remedy)))
    const scoresOf = (remedy: Remedy): readonly number[] =>
      singles.flatMap((single) => (nameOf(single.remedy) === nameOf(remedy) ? single.score : []))
    const isNew = (remedy: Remedy): boolean => known.every((other) => nameOf(other) !== nameOf(remedy))
    const alone = (remedy: Remedy): number => (isNew(remedy) ? 1 - MARGIN : Math.min(2, ...scoresOf(remedy)))
    const sufficient = listSufficient(this.candidates)
    const partners = propose({ healthy: this.#healthy, incident: observed!, until: this.#yardstick.until })
      .filter((remedy) => !touches(remedy, Object.keys(base.remedy.set)) && !sufficient.includes(nameOf(remedy)))
      .toSorted((a, b) => alone(a) - alone(b))
    // A repair can need a second setting of the same call, which alone does nothing or even harms.
    const companions = base.remedy.isRepair ? partners.filter((other) => sharesCall(other, base.remedy)) : []
    await this.try(
      [...new Set([...companions.slice(0, COMPANIONS), ...partners])].map((partner) =>
        combineRemedies([base.remedy, partner], 1),
      ),
      PARTNERS,
    )
  }
}

/** Whether a candidate is redundant: another one changes a strict subset of its settings and is about as good. */
function isPadded(candidate: Candidate, others: readonly Candidate[]): boolean {
  const keys = Object.keys(candidate.remedy.set)
  return others.some((other) => {
    const own = Object.keys(other.remedy.set)
    const isPart = own.length < keys.length && own.every((key) => keys.includes(key))
    return isPart && other.score < candidate.score + MARGIN && resolves(other) >= resolves(candidate)
  })
}

/**
 * A brief search: one batch of the remedies that change `settings`, and further batches only if none helps. If the best
 * adds capacity, smaller sizes are tried too. Only one will be offered, so those that resolve the incident come first.
 */
export async function screenBriefly(screening: Screening, settings: readonly string[]): Promise<readonly Candidate[]> {
  const screen = new Screen(screening)
  const remedies = screening.incident.inspection.propose(toObservations(screening))
  const apt = settings.flatMap((setting) =>
    remedies.filter(({ set }) => Object.keys(set).some((key) => key.endsWith(`.${setting}`))).slice(0, BRIEF_BATCH / 2),
  )
  await screen.try(apt, BRIEF_BATCH)
  const isAnswered = screen.helpful.length > 0
  for (let batch = 0; batch < BATCHES && !isAnswered && !screen.candidates.some(resolves); batch += 1)
    await screen.try(remedies, BRIEF_BATCH)
  const listHelpful = () => screen.helpful.toSorted((a, b) => Number(resolves(b)) - Number(resolves(a)))
  const [best] = listHelpful()
  if (best && best.edit.growth.length > 0)
    await screen.try([1 / 5, 1 / 2].flatMap((factor) => best.remedy.scale?.(factor) ?? []))
  return listHelpful()
}

/** Tries single remedies, adjusts the best, and tries pairs unless one is enough. Returns those that help, best first. */
export async function screenRemedies(screening: Screening) {
  const screen = new Screen(screening)
  const { candidates } = screen
  const remedies = screening.incident.inspection.propose(toObservations(screening))
  for (let batch = 0; batch < BATCHES; batch += 1) {
    await screen.try(remedies, BATCH)
    // After the first batch, stop only for a low-scoring resolution. After the second, stop for any resolution.
    if (candidates.some(batch === 0 ? isEnough : resolves)) break
  }
  const promising = candidates.filter((candidate) => candidate.remedy.scale && remainingHarm(candidate) < 1 - MARGIN)
  const [strongest] = promising.toSorted(byHarm)
  const ordered = promising.toSorted(byScore)
  await screen.adjust(distinct(strongest ? [ordered[0]!, strongest, ...ordered] : []).slice(0, ADJUSTED))
  if (!candidates.some(isEnough)) {
    const singles = candidates.length
    for (const base of chooseBases(candidates)) await screen.pair(base, remedies)
    const pairs = candidates.slice(singles).filter((pair) => !isPadded(pair, candidates))
    await screen.adjust(pairs.toSorted(byScore).slice(0, 1))
  }
  const { helpful, runs } = screen
  return { tried: candidates.length, runs, candidates: helpful.filter((candidate) => !isPadded(candidate, helpful)) }
}
