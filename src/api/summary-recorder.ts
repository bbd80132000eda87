import { formatEventTime, type Millis } from '../base/units.ts'
import type { LabBeats } from '../contract/beats.ts'
import type { AnyLab } from '../contract/lab.ts'
import { findSelector } from '../contract/timeline.ts'
import { startRun } from '../experiment/condition.ts'
import { chooseNarration } from '../explain/beats/derived.ts'
import { CaptionLog } from '../explain/caption-log.ts'
import { type ObservedChapter, RuleObserver } from '../explain/incident/observe.ts'
import { observeNormalOperation } from '../explain/normal-operation.ts'
import { listSummaryLines } from '../explain/run-summary.ts'
import type { SummaryLine } from '../explain/types.ts'
import { listEpisodeActions, listEpisodes } from '../scenario/episodes.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Position } from '../sim/model.ts'
import type { AnySimulation } from '../sim/simulation.ts'

/**
 * Records the notable moments of a run for its summary, while the run plays once from its start. It observes the run
 * directly, because replaying it would double the time of every command.
 */
export class SummaryRecorder {
  readonly #lab: AnyLab
  readonly #scenario: Scenario
  readonly #run: AnySimulation
  readonly #log: CaptionLog
  readonly #observer: RuleObserver
  /** The indices of the acts that begin a button press or a slider drag. */
  readonly #firstActs: ReadonlySet<number | undefined>
  readonly #actEvents: number[] = []
  readonly #chapters: ObservedChapter[] = []

  constructor(lab: AnyLab, declared: LabBeats, scenario: Scenario, run: AnySimulation) {
    this.#lab = lab
    this.#scenario = scenario
    this.#run = run
    this.#log = new CaptionLog(lab, run)
    this.#firstActs = new Set(listEpisodeActions(listEpisodes(lab, scenario)).map(({ acts }) => acts[0]))
    // Pass no violations, because the summary already has its own line for each broken invariant.
    const narrated = { lab, log: this.#log, history: scenario, violations: new Map() }
    const findNormal = () => observeNormalOperation(lab, startRun(lab, { ...scenario, acts: [] }))
    this.#observer = new RuleObserver(lab, chooseNarration(narrated, findNormal, declared, true), run)
    this.#observer.beginChapter({ position: run.position, period: 'so far' })
  }

  /** Must be called before each simulation event, to detect when an act begins a new chapter. */
  handling(): void {
    const act = this.#actEvents.length
    if (this.#run.acted === act) return
    const { now: time, number: event } = this.#run
    this.#actEvents.push(event)
    if (!this.#firstActs.has(act)) return
    const position = { time, event: event - 1 }
    const chapter = this.#observer.readChapter()
    this.#chapters.push({ ...chapter, outcome: { ...chapter.outcome, position } })
    const changesStrategy = (findSelector(this.#lab) ?? '') in (this.#scenario.acts[act]!.set ?? {})
    this.#observer.beginChapter({ position, period: `since ${formatEventTime(time)}`, changesStrategy })
  }

  onPart(part: number, a: number, b: number, c: number, d: number): void {
    this.#observer.onPart(part, a, b, c, d)
  }

  /** Call it after each event. */
  handled(): void {
    this.#observer.handled()
  }

  sampled(time: Millis): void {
    this.#log.sampled(time)
    this.#observer.sampled(time)
  }

  finish(violations: ReadonlyMap<string, Position>): readonly SummaryLine[] {
    const lab = this.#lab
    const { acts, params, presetVersion } = this.#scenario
    return listSummaryLines({
      lab,
      log: this.#log,
      chapters: [...this.#chapters, this.#observer.readChapter()],
      history: { acts, params, presetVersion, events: this.#actEvents },
      interceptions: lab.interceptions?.(this.#run.world) ?? [],
      end: this.#run.position,
      violations,
    })
  }
}
