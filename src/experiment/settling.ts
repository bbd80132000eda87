import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { requireSystem } from '../contract/system/lab.ts'
import type { SettlingWatch, Unsettled } from '../contract/system/settling.ts'
import type { AnySimulation } from '../sim/simulation.ts'

/** A run is ended only once it has stayed settled for this time, and for this share of the time since its last act. */
const HOLD = { time: 20_000, share: 0.2 }

function staysInForce(lab: AnyLab, act: PlannedAct, acts: readonly PlannedAct[]): boolean {
  if (act.do === undefined) return true
  const ending = lab.acts[act.do]?.endedBy
  return ending !== undefined && !acts.some((other) => other.do === ending && other.at >= act.at)
}

/** Applies a system's rule of settling to one run. */
export class SettlingMonitor {
  readonly #run: AnySimulation
  readonly #watch: SettlingWatch<AnySimulation>
  readonly #lastAct: Millis
  #unsettledAt: Millis = 0

  constructor(lab: AnyLab, acts: readonly PlannedAct[], run: AnySimulation) {
    const isLasting = acts.some((act) => staysInForce(lab, act, acts))
    this.#run = run
    this.#lastAct = acts.at(-1)?.at ?? 0
    this.#watch = requireSystem(lab).diagnostics.watchSettling({ lastAct: this.#lastAct, isLasting })
  }

  sample(at: Millis): void {
    this.#watch.sample(this.#run, at)
  }

  findUnsettled(): Unsettled | undefined {
    return this.#watch.findUnsettled(this.#run)
  }

  /** Whether the run was settled at each recent call. A single calm moment also occurs in a crash loop. */
  staysSettled(): boolean {
    const { now } = this.#run
    if (this.#unsettledAt === 0 || this.findUnsettled()) this.#unsettledAt = now
    return now - this.#unsettledAt >= Math.max(HOLD.time, HOLD.share * (now - this.#lastAct))
  }
}
