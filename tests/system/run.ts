import { stringify } from 'yaml'
import type { Millis } from '../../src/base/units.ts'
import { describeDiagnostic } from '../../src/contract/derive.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { defaults, type ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { toIntervention } from '../../src/scenario/run.ts'
import { Simulation } from '../../src/sim/simulation.ts'
import { system } from '../../src/system/lab.ts'

/** Compiles a specification, given as YAML or as its value. Throws its diagnostics if it is invalid. */
export function compile(spec: string | object): AnyLab {
  const { diagnostics, lab } = system.derive!(typeof spec === 'string' ? spec : stringify(spec))
  if (!lab) throw new Error(diagnostics.map(describeDiagnostic).join('\n'))
  return lab
}

interface RunOptions {
  readonly set?: ParamValues
  /** Added to the specification's own faults. */
  readonly acts?: readonly PlannedAct[]
  readonly seed?: number
}

/** A run of any lab that is read through its probes, parts and invariants. */
export class Run {
  readonly lab: AnyLab
  readonly simulation: Simulation<ParamValues, unknown, unknown>

  constructor(lab: AnyLab, { acts = [], seed = 1, set = {} }: RunOptions = {}) {
    this.lab = lab
    const params = { ...defaults(lab.params), ...set } as ParamValues
    this.simulation = new Simulation({ model: lab.model, params, seed, parts: lab.partRegistry.names.length })
    const planned = [...(lab.plannedActs ?? []), ...acts].sort((a, b) => a.at - b.at)
    this.simulation.plan(planned.map((act) => ({ at: act.at, ...toIntervention(lab, act) })))
  }

  /** Advances to `time`. Throws if the run stops early or an invariant is violated there. */
  until(time: Millis): this {
    const { simulation } = this
    const result = simulation.advance({ time, event: Infinity })
    if (result !== 'arrived') throw new Error(`The run ended as ${result}: ${simulation.excess}`)
    const broken = this.lab.invariants.find(({ holds }) => holds(simulation.world, simulation.params, time) === false)
    if (broken) throw new Error(`Violated at ${time} ms: ${broken.label}`)
    return this
  }

  read(probe: string): number {
    const { now, params, world } = this.simulation
    return this.lab.probes[probe]!.read(world, params, now)
  }

  /** Returns how much each counter grows between two times. */
  during(from: Millis, to: Millis, ...probes: readonly string[]): number[] {
    const before = probes.map((probe) => this.until(from).read(probe))
    return probes.map((probe, i) => this.until(to).read(probe) - before[i]!)
  }

  /** Returns the mean of a gauge, read once per second after `from` and up to `to`. */
  mean(from: Millis, to: Millis, probe: string): number {
    let sum = 0
    for (let time = from + 1000; time <= to; time += 1000) sum += this.until(time).read(probe)
    return (sum * 1000) / (to - from)
  }

  /** Returns how often a part has occurred, or NaN if the lab has no such part. */
  count(part: string): number {
    return this.simulation.tally.counts[this.lab.partRegistry.names.indexOf(part)] ?? NaN
  }
}

export const start = (spec: string | object, options?: RunOptions): Run => new Run(compile(spec), options)

/** Returns the mean of independent samples and its standard error. */
export function estimate(samples: readonly number[]): { readonly mean: number; readonly error: number } {
  const mean = samples.reduce((sum, value) => sum + value, 0) / samples.length
  const squares = samples.reduce((sum, value) => sum + (value - mean) ** 2, 0)
  return { mean, error: Math.sqrt(squares / (samples.length - 1) / samples.length) }
}
