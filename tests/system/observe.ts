import type { Millis } from '../../src/base/units.ts'
import { labOf } from '../../src/contract/derive.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { findViolatedInvariant } from '../../src/course/check/run.ts'
import { readProbe, startRun } from '../../src/experiment/condition.ts'
import { sortActs, specScenario } from '../../src/scenario/scenario.ts'
import { system } from '../../src/system/lab.ts'

interface Options {
  readonly seed?: number
  readonly set?: ParamValues
  readonly acts?: readonly PlannedAct[]
}

/** A finished run, with every probe sampled once per second. Times are in seconds. */
export interface Observation {
  at(probe: string, second: number): number
  /** The samples from `from` to `to`, inclusive. */
  between(probe: string, from: number, to: number): number[]
  /** How much a counter grew. */
  increase(probe: string, from: number, to: number): number
  /** The ratio of completed client requests that succeeded. */
  successRate(from: number, to: number): number
  /** When a part occurred. */
  times(part: string): number[]
}

/** Runs a specification with its faults for `seconds`. Throws if it is invalid or violates an invariant. */
export function observe(spec: string, seconds: number, { acts = [], seed = 1, set }: Options = {}): Observation {
  const { diagnostics } = system.derive!(spec)
  if (diagnostics.length > 0) throw new Error(JSON.stringify(diagnostics))
  const lab = labOf(system, { spec })
  const base = specScenario(lab)
  const run = startRun(lab, {
    ...base,
    seed,
    params: { ...base.params, ...set },
    acts: sortActs([...base.acts, ...acts]),
  })
  const { names, texts } = lab.partRegistry
  const occurrences = names.map((): Millis[] => [])
  run.observer = { onPart: (part) => texts[part]!.quiet || occurrences[part]!.push(run.now / 1000) }
  const samples = new Map(Object.keys(lab.probes).map((probe): [string, number[]] => [probe, []]))
  for (let second = 0; second <= seconds; second += 1) {
    run.advance({ time: 1000 * second, event: Infinity })
    for (const [probe, values] of samples) values.push(readProbe(lab, run, probe))
  }
  const violated = findViolatedInvariant(lab, run)
  if (violated) throw new Error(`Invariant violated: ${violated}`)
  const at = (probe: string, second: number): number => samples.get(probe)![second]!
  const increase = (probe: string, from: number, to: number): number => at(probe, to) - at(probe, from)
  return {
    at,
    increase,
    between: (probe, from, to) => samples.get(probe)!.slice(from, to + 1),
    successRate: (from, to) =>
      increase('succeeded', from, to) / (increase('succeeded', from, to) + increase('failed', from, to)),
    times: (part) => occurrences[names.indexOf(part)]!,
  }
}
