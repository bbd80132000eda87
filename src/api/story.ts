import { sum } from '../base/math.ts'
import type { Millis } from '../base/units.ts'
import type { Probe } from '../contract/chart.ts'
import { describeAct } from '../contract/display/text.ts'
import type { Params } from '../contract/param.ts'
import { addDiagnosis, type Phase, type Removal } from '../contract/system/diagnosis.ts'
import type { WorkSource } from '../contract/system/fault-response.ts'
import type { PeriodRecord } from '../contract/system/fixes.ts'
import { type Losses, mapLosses, readAccruedHarm, readPendingHarm } from '../contract/system/harm.ts'
import { requireSystem } from '../contract/system/lab.ts'
import { createRunState } from '../experiment/run-state.ts'
import { SettlingMonitor } from '../experiment/settling.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { listSchedule } from '../scenario/schedule.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { isTrigger, testCauses } from '../system/analysis/evaluation/causes.ts'
import type { Execution } from './execution.ts'
import type { RunRequest } from './request.ts'
import { createReplays } from './story-replays.ts'
import type { Peak, Story, UnhealthyPeriod } from './story-types.ts'
import { findWeaknesses } from './story-weaknesses.ts'

/** The totals of a run at one sample. */
interface Totals {
  readonly at: Millis
  readonly lost: number
  readonly losses: Losses
  readonly harm: number
}

interface Period {
  readonly from: Millis
  /** Undefined while it lasts. */
  to: Millis | undefined
  failingFrom: Millis | null
  readonly before: Totals
  after: Totals
  /** The harm that was still under way at its end. */
  pending: number
  restarts: readonly Removal[]
  /** The settings at its end, and how often each part had occurred by then. */
  record: Pick<PeriodRecord, 'params' | 'counts'>
  readonly phases: Phase[]
  /** By the index of the level. */
  readonly peaks: Map<number, Peak>
}

/** A status describes the second before it was measured. */
const SECOND: Millis = 1000
/**
 * How long a system must stay healthy for an unhealthy period to end, unless a new fault follows. Labs use `MIN_CALM`,
 * which does not suit a system: it is in playback time, and a system's status is measured only once per second.
 */
const MIN_RECOVERY: Millis = 10_000
/** Diagnoses are at least this part of a period's length apart, which keeps a run of days fast. */
const DIAGNOSIS_SPACING = 0.02
/** A healthy system has queues of fewer requests or messages. */
const MIN_PEAK = 10

/** Lists the faults and changes between two times, without the acts that end a fault. */
const listTriggers = (lab: RunRequest['lab'], acts: Scenario['acts'], from: Millis, to: Millis): Scenario['acts'] =>
  acts.filter((act) => act.at >= from && act.at < to && isTrigger(lab, act))

const addLosses = (all: readonly Losses[]): Losses => mapLosses((kind) => sum(all.map((losses) => losses[kind])))

/** The text of a story quotes the first cause and the one that held longest, so replays test the settings of those. */
const listQuoted = (phases: readonly Phase[]): readonly Phase[] =>
  phases.slice(0, 1).concat(phases.toSorted((a, b) => b.duration - a.duration).slice(0, 1))

/** Collects the story of a system's run from its samples. */
export class StoryRecorder {
  readonly settling: SettlingMonitor
  readonly #periods: Period[] = []
  readonly #request: RunRequest
  /** The peak of each backlog that has not drained yet. It often precedes the period, as after a burst. */
  readonly #backlogs = new Map<number, Peak>()
  readonly #workloads: readonly WorkSource[]
  #totals: Totals = { at: 0, lost: 0, losses: mapLosses(() => 0), harm: 0 }
  #diagnosedAt: Millis = 0

  constructor(request: RunRequest, run: AnySimulation) {
    this.settling = new SettlingMonitor(request.lab, request.shared.scenario.acts, run)
    this.#request = request
    this.#workloads = requireSystem(request.lab).faultResponse(request.shared.scenario.params).workloads
  }

  /** Samples the run at `time`, which must not be past its next event. */
  sample(run: AnySimulation, time: Millis): void {
    const { key } = requireSystem(this.#request.lab).health(run.world)
    const totals = this.#readTotals(run, time)
    const second = Math.max(0, (Math.floor(run.now / SECOND) - 1) * SECOND)
    const last = this.#periods.at(-1)
    this.#measureBacklogs(run)
    this.settling.sample(time)
    if (key === 'degraded' || key === 'failing') {
      const period = last && this.#continues(last, second) ? last : this.#begin(second)
      period.to = undefined
      period.after = totals
      if (key === 'failing') period.failingFrom ??= second
      for (const [level, peak] of this.#backlogs)
        if (peak.count > (period.peaks.get(level)?.count ?? 0)) period.peaks.set(level, peak)
      this.#diagnose(period, run)
    } else if (last && last.to === undefined) {
      last.to = second
      last.after = totals
      this.#readEnd(last, run)
    }
    this.#totals = totals
  }

  /** Takes the last sample, tests the causes by replays, and returns the story. */
  async finish(run: AnySimulation, execution: Execution): Promise<Story> {
    this.sample(run, run.now)
    const { lab } = this.#request
    const { diagnostics } = requireSystem(lab)
    const read = this.#readerOf(run)
    const stuck = diagnostics.countStuck(createRunState(lab, run))
    const sources = diagnostics.listLosses(run.world).map((losses, i) => {
      const { key, name } = this.#workloads[i]!
      return { key, name, useful: read(`${key}.usefulWork`), ...losses, waiting: losses.waiting + stuck[i]! }
    })
    const last = this.#periods.at(-1)
    if (last && last.to === undefined) this.#readEnd(last, run)
    const periods = await this.#tellPeriods(run, sum(stuck), execution)
    const unsettled = this.settling.findUnsettled()
    return {
      settled: !unsettled,
      ...(unsettled && { unsettled: unsettled.reason }),
      useful: read('usefulWork'),
      lost: this.#totals.lost,
      stuck: sum(stuck),
      ...addLosses(sources),
      sources,
      periods,
    }
  }

  async #tellPeriods(run: AnySimulation, stuck: number, execution: Execution): Promise<readonly UnhealthyPeriod[]> {
    const { lab, shared } = this.#request
    const { scenario } = shared
    const windows = this.#periods.map(({ after, before }) => ({ from: before.at, to: after.at }))
    const replayOf = createReplays(this.#request, execution, windows, run.number)
    const moves = listSchedule(lab, scenario).map(({ act }) => act)
    const told: Omit<UnhealthyPeriod, 'weaknesses'>[] = []
    for (const [
      index,
      { after, before, failingFrom, from, peaks, pending, phases, restarts, to },
    ] of this.#periods.entries()) {
      const unhealthy = { lab, scenario, ...windows[index]!, harm: after.harm - before.harm + pending, restarts }
      const { confirmed = null, revise } = await testCauses(unhealthy, listQuoted(phases), replayOf(index))
      const own = to === undefined ? stuck : 0
      const losses = mapLosses((kind) => Math.max(0, after.losses[kind] - before.losses[kind]))
      told.push({
        from,
        to: to ?? null,
        status: failingFrom === null ? 'degraded' : 'failing',
        failingFrom,
        lost: Math.max(0, after.lost - before.lost),
        stuck: own,
        ...losses,
        waiting: losses.waiting + own,
        actions: listTriggers(lab, moves, this.#periods[index - 1]?.to ?? 0, to ?? run.now).map((act) => ({
          at: act.at,
          text: describeAct(lab, act, scenario.params),
        })),
        confirmed,
        causes: phases
          .flatMap((phase) => revise(phase) ?? [])
          .map(({ duration, from: since, kind, part, text }) => ({ from: since, duration, kind, part, text })),
        peaks: [...peaks.values()].sort((a, b) => a.at - b.at),
      })
    }
    const unhealthyPeriods = this.#periods.map(({ after, before, pending, phases, record, to }) => ({
      ...record,
      from: before.at,
      to: after.at,
      hasEnded: to !== undefined,
      harm: after.harm - before.harm + pending,
      diagnosed: phases.map(({ service }) => service),
    }))
    const weaknesses = await findWeaknesses(this.#request, execution, unhealthyPeriods, run.number)
    return told.map((period, index) => ({ ...period, weaknesses: weaknesses.get(index) ?? [] }))
  }

  #readEnd(period: Period, run: AnySimulation): void {
    const { lab } = this.#request
    period.record = { params: { ...run.params }, counts: [...run.tally.counts] }
    period.pending = readPendingHarm(this.#readerOf(run))
    // The restarts that begin a period precede its first unhealthy second.
    period.restarts = requireSystem(lab).diagnostics.listRestarts(createRunState(lab, run), period.from - MIN_RECOVERY)
  }

  #readerOf({ now, params, world }: AnySimulation): (probe: string) => number {
    const probes: Readonly<Record<string, Probe<Params, unknown>>> = this.#request.lab.probes
    return (probe) => probes[probe]!.read(world, params, now)
  }

  #readTotals(run: AnySimulation, at: Millis): Totals {
    const read = this.#readerOf(run)
    const lost = read('lostWork')
    const harm = readAccruedHarm(this.#workloads, read)
    const { diagnostics } = requireSystem(this.#request.lab)
    const isHarmless = lost === 0 && this.#totals.lost === 0
    return { at, lost, harm, losses: isHarmless ? this.#totals.losses : addLosses(diagnostics.listLosses(run.world)) }
  }

  #measureBacklogs({ now, world }: AnySimulation): void {
    for (const [index, { noun, part, read }] of requireSystem(this.#request.lab).diagnostics.levels.entries()) {
      const count = read(world)
      if (count < MIN_PEAK) this.#backlogs.delete(index)
      else if (count > (this.#backlogs.get(index)?.count ?? 0))
        this.#backlogs.set(index, { at: now, part, count, noun })
    }
  }

  #diagnose({ from, phases }: Period, run: AnySimulation): void {
    const { lab } = this.#request
    const interval = run.now - this.#diagnosedAt
    if (interval < DIAGNOSIS_SPACING * (run.now - from)) return
    this.#diagnosedAt = run.now
    const diagnosis = requireSystem(lab).diagnostics.diagnose(createRunState(lab, run))
    if (diagnosis) addDiagnosis(phases, diagnosis, run.now, interval)
  }

  #continues({ to }: Period, second: Millis): boolean {
    if (to === undefined) return true
    return (
      second - to < MIN_RECOVERY &&
      listTriggers(this.#request.lab, this.#request.shared.scenario.acts, to, second + SECOND).length === 0
    )
  }

  #begin(from: Millis): Period {
    this.#diagnosedAt = from
    const totals = {
      before: this.#totals,
      after: this.#totals,
      pending: 0,
      restarts: [],
      record: { params: {}, counts: [] },
    }
    this.#periods.push({ from, to: undefined, failingFrom: null, ...totals, phases: [], peaks: new Map() })
    return this.#periods.at(-1)!
  }
}
