import type { Millis } from '../base/units.ts'
import { describeAct } from '../contract/display/text.ts'
import { addDiagnosis, type Phase } from '../contract/system/diagnosis.ts'
import { requireSystem } from '../contract/system/lab.ts'
import { type AnyRun, readProbe } from '../experiment/condition.ts'
import { createRunState } from '../experiment/run-state.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { RunRequest } from './request.ts'
import type { Peak, Story, UnhealthyPeriod } from './story-types.ts'

interface Period {
  readonly from: Millis
  /** Undefined while it lasts. */
  to: Millis | undefined
  status: UnhealthyPeriod['status']
  lost: number
  readonly phases: Phase[]
  /** By the index of the level. */
  readonly peaks: Map<number, Peak>
}

/** A status describes the second before it was measured. */
const SECOND: Millis = 1000
/** A shorter recovery does not end a period, unless a new fault follows it. */
const MIN_RECOVERY: Millis = 10_000
/** Diagnoses are at least this part of a period's length apart, which keeps a run of days fast. */
const DIAGNOSIS_SPACING = 0.02
/** A healthy system has queues of fewer requests or messages. */
const MIN_PEAK = 10

/** Lists the faults and changes between two times, without the acts that end a fault. */
function listTriggers({ lab, shared }: RunRequest, from: Millis, to: Millis): Scenario['acts'] {
  const acts = shared.scenario.acts.filter(({ at }) => at >= from && at < to)
  return acts.filter((act) => !act.do || !Object.values(lab.acts).some(({ endedBy }) => endedBy === act.do))
}

/** Collects the story of a system's run from its samples. */
export class StoryRecorder {
  readonly #periods: Period[] = []
  readonly #request: RunRequest
  /** The peak of each backlog that has not drained yet. It often precedes the period, as after a burst. */
  readonly #backlogs = new Map<number, Peak>()
  /** The lost work at the last sample, and before the latest period. */
  #lost = 0
  #lostBefore = 0
  #diagnosedAt: Millis = 0

  constructor(request: RunRequest) {
    this.#request = request
  }

  sample(run: AnyRun): void {
    const { lab } = this.#request
    const { key } = requireSystem(lab).status(run.world)
    const lost = readProbe(lab, run, 'lostWork')
    const second = Math.max(0, (Math.floor(run.now / SECOND) - 1) * SECOND)
    const last = this.#periods.at(-1)
    this.#measureBacklogs(run)
    if (key === 'degraded' || key === 'failing') {
      const period = last && this.#continues(last, second) ? last : this.#begin(second)
      period.to = undefined
      period.lost = Math.max(0, lost - this.#lostBefore)
      if (key === 'failing') period.status = key
      for (const [level, peak] of this.#backlogs)
        if (peak.count > (period.peaks.get(level)?.count ?? 0)) period.peaks.set(level, peak)
      this.#diagnose(period, run)
    } else if (last && last.to === undefined) {
      last.to = second
      last.lost = Math.max(0, lost - this.#lostBefore)
    }
    this.#lost = lost
  }

  /** Takes the last sample, and returns the story. */
  finish(run: AnyRun): Story {
    this.sample(run)
    const { lab, shared } = this.#request
    const stuck = requireSystem(lab).diagnostics.countStuck(createRunState(lab, run))
    const periods = this.#periods.map(({ from, lost, peaks, phases, status, to }, index) => ({
      from,
      to: to ?? null,
      status,
      lost,
      stuck: to === undefined ? stuck : 0,
      actions: listTriggers(this.#request, this.#periods[index - 1]?.to ?? 0, to ?? run.now).map((act) => ({
        at: act.at,
        text: describeAct(lab, act, shared.scenario.params),
      })),
      causes: phases.map(({ duration, from: since, kind, part, text }) => ({
        from: since,
        duration,
        kind,
        part,
        text,
      })),
      peaks: [...peaks.values()].sort((a, b) => a.at - b.at),
    }))
    return { useful: readProbe(lab, run, 'usefulWork'), lost: this.#lost, stuck, periods }
  }

  #measureBacklogs({ now, world }: AnyRun): void {
    for (const [index, { noun, part, read }] of requireSystem(this.#request.lab).diagnostics.levels.entries()) {
      const count = read(world)
      if (count < MIN_PEAK) this.#backlogs.delete(index)
      else if (count > (this.#backlogs.get(index)?.count ?? 0))
        this.#backlogs.set(index, { at: now, part, count, noun })
    }
  }

  #diagnose({ from, phases }: Period, run: AnyRun): void {
    const { lab } = this.#request
    const interval = run.now - this.#diagnosedAt
    if (interval < DIAGNOSIS_SPACING * (run.now - from)) return
    this.#diagnosedAt = run.now
    const diagnosis = requireSystem(lab).diagnostics.diagnose(createRunState(lab, run))
    if (diagnosis) addDiagnosis(phases, diagnosis, run.now, interval)
  }

  #continues({ to }: Period, second: Millis): boolean {
    if (to === undefined) return true
    return second - to < MIN_RECOVERY && listTriggers(this.#request, to, second + SECOND).length === 0
  }

  #begin(from: Millis): Period {
    this.#lostBefore = this.#lost
    this.#diagnosedAt = from
    this.#periods.push({ from, to: undefined, status: 'degraded', lost: 0, phases: [], peaks: new Map() })
    return this.#periods.at(-1)!
  }
}
