import type { AnyLab } from '../contract/lab.ts'
import { type AnyRun, startRun } from '../experiment/condition.ts'
import { MomentLog } from '../explain/moment-log.ts'
import { listMoments } from '../explain/moments.ts'
import { observeRoutine, type Routine } from '../explain/routine.ts'
import type { Moment } from '../explain/types.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Position } from '../sim/model.ts'

/** Records the moments of a run that plays once from its start. */
export class MomentRecorder {
  readonly log: MomentLog
  readonly #lab: AnyLab
  readonly #scenario: Scenario
  readonly #run: AnyRun
  readonly #actEvents: number[] = []

  constructor(lab: AnyLab, scenario: Scenario, run: AnyRun) {
    this.#lab = lab
    this.#scenario = scenario
    this.#run = run
    this.log = new MomentLog(lab, run)
  }

  /** Call it after each event. */
  handled(): void {
    if (this.#run.acted > this.#actEvents.length) this.#actEvents.push(this.#run.number)
  }

  finish(violations: ReadonlyMap<string, Position>): readonly Moment[] {
    const lab = this.#lab
    const { acts, params } = this.#scenario
    let routine: Routine | undefined
    return listMoments({
      lab,
      log: this.log,
      history: { acts, params, events: this.#actEvents },
      interceptions: lab.interceptions?.(this.#run.world) ?? [],
      end: this.#run.position,
      violations,
      findRoutine: () => {
        routine ??= observeRoutine(lab, startRun(lab, { ...this.#scenario, acts: [] }))
        return routine
      },
    })
  }
}
