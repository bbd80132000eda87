import type { RunRequest } from '../api/request.ts'
import type { Millis } from '../base/units.ts'
import { type AnyRun, readProbe } from '../experiment/condition.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { readCaption } from '../worker/caption.ts'

/** A time during which a system was degraded or failing. */
export interface UnhealthyPeriod {
  readonly from: Millis
  /** Undefined while it lasts. */
  to: Millis | undefined
  /** The label of its worst status. */
  status: string
  /** In requests and messages. */
  lost: number
  /** Its diagnoses in order of appearance, each with the time for which it held. Those that differ in figures are one. */
  readonly causes: Map<string, { readonly text: string; readonly time: Millis }>
}

/** A status describes the second before it was measured. */
const SECOND: Millis = 1000
/** A shorter recovery does not end a period, unless a new fault follows it. */
const MIN_RECOVERY: Millis = 10_000
/** Diagnoses are at least this part of a period's length apart, which keeps a run of days fast. */
const DIAGNOSIS_SPACING = 0.02

/** Says how a period began and, if another diagnosis held for longer, what kept it going. */
export function describeCauses({ causes }: UnhealthyPeriod): readonly string[] {
  const [first] = causes.values()
  const [longest] = [...causes.values()].sort((a, b) => b.time - a.time)
  if (!first || !longest) return ['The diagnosis found no cause.']
  return first === longest ? [first.text] : [`At first: ${first.text}`, `Later: ${longest.text}`]
}

/** Lists the faults and changes between two times, without the acts that end a fault. */
export function listTriggers({ lab, shared }: RunRequest, from: Millis, to: Millis): Scenario['acts'] {
  const acts = shared.scenario.acts.filter(({ at }) => at >= from && at < to)
  return acts.filter((act) => !act.do || !Object.values(lab.acts).some(({ endedBy }) => endedBy === act.do))
}

/** Collects the unhealthy periods of a system's run from its samples. */
export class PeriodRecorder {
  readonly periods: UnhealthyPeriod[] = []
  readonly #request: RunRequest
  /** The lost work at the last sample, and before the latest period. */
  #lost = 0
  #lostBefore = 0
  #diagnosedAt: Millis = 0

  constructor(request: RunRequest) {
    this.#request = request
  }

  sample(run: AnyRun): void {
    const { lab } = this.#request
    const { key, label } = lab.status!(run.world)
    const lost = readProbe(lab, run, 'lostWork')
    const second = Math.max(0, (Math.floor(run.now / SECOND) - 1) * SECOND)
    const last = this.periods.at(-1)
    if (key === 'degraded' || key === 'failing') {
      const period = last && this.#continues(last, second) ? last : this.#begin(second, label)
      period.to = undefined
      period.lost = Math.max(0, lost - this.#lostBefore)
      if (key === 'failing') period.status = label
      this.#diagnose(period, run)
    } else if (last && last.to === undefined) {
      last.to = second
      last.lost = Math.max(0, lost - this.#lostBefore)
    }
    this.#lost = lost
  }

  #diagnose({ causes, from }: UnhealthyPeriod, run: AnyRun): void {
    const interval = run.now - this.#diagnosedAt
    if (interval < DIAGNOSIS_SPACING * (run.now - from)) return
    this.#diagnosedAt = run.now
    const text = readCaption(this.#request.lab, run).cause?.replaceAll('**', '')
    if (text === undefined) return
    const key = text.split('. ')[0]!.replace(/ \d\S*|\.$/g, '')
    causes.set(key, { text, time: (causes.get(key)?.time ?? 0) + interval })
  }

  #continues({ to }: UnhealthyPeriod, second: Millis): boolean {
    if (to === undefined) return true
    return second - to < MIN_RECOVERY && listTriggers(this.#request, to, second + SECOND).length === 0
  }

  #begin(from: Millis, status: string): UnhealthyPeriod {
    this.#lostBefore = this.#lost
    this.#diagnosedAt = from
    this.periods.push({ from, to: undefined, status, lost: 0, causes: new Map() })
    return this.periods.at(-1)!
  }
}
