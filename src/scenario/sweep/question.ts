import type { Series } from '../../contract/chart.ts'
import { qualifiedLabel } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { type NumberParam, type Param, type Params, roundToGrid, withDependentBounds } from '../../contract/param.ts'
import { clampToValid } from '../../contract/range.ts'
import type { LabTools } from '../../contract/tools.ts'
import { withImpliedSettings } from '../implied-settings.ts'
import type { Scenario } from '../scenario.ts'
import { cartesianCells, type Sweep, type SweepAxis } from './sweep.ts'
import { visibleMetrics } from './trial.ts'

/** Default number of values on a sweep axis. */
export const DEFAULT_AXIS_VALUES = 8
export const MAX_AXIS_VALUES = 20

/** The parameters that a sweep varies and the probe that it optimises. */
export interface SweepSpec {
  /** One or two axes. */
  readonly axes: readonly SweepAxis[]
  readonly probe: string
  readonly best: 'lowest' | 'highest'
}

/** Returns the numeric parameters and act arguments that affect a scenario. Each has its current value as `default`. */
export function sweepableParams(lab: AnyLab, { acts, params }: Scenario): ReadonlyMap<string, NumberParam> {
  const numbers = new Map<string, NumberParam>()
  const stages = [
    params,
    ...acts.map((act) => ({ ...params, ...lab.acts[act.do ?? '']?.sets, ...act.set }) as typeof params),
  ]
  for (const [name, param] of Object.entries(lab.params as Params)) {
    if (param.kind !== 'number' || stages.every((stage) => param.shownWhen?.(stage) === false)) continue
    numbers.set(name, {
      ...withDependentBounds(param, params),
      label: qualifiedLabel(param),
      default: Number(params[name]),
    })
  }
  for (const act of acts) {
    const declared = lab.acts[act.do ?? '']
    if (!declared) continue
    for (const [name, arg] of Object.entries(declared.args ?? {})) {
      const label = `${qualifiedLabel(declared)}: ${arg.label}`
      numbers.set(`${act.do}.${name}`, {
        ...arg,
        label,
        group: declared.group,
        default: act.with?.[name] ?? arg.default,
      })
    }
  }
  return numbers
}

/**
 * Returns up to `count` valid values in ascending order, including both ends. Spacing is geometric for logarithmic
 * sliders. Inner values are rounded to two significant digits where that barely moves them.
 */
export function spreadAxisValues(param: NumberParam, from: number, to: number, count: number): readonly number[] {
  const low = Math.min(from, to)
  const high = Math.max(from, to)
  const byFactors = param.scale === 'log' && low > 0
  const factor = byFactors ? root(high / low, count - 1) : 1
  const step = byFactors ? 0 : (high - low) / (count - 1)
  const values = [low]
  for (let n = 2, exact = low; n < count; n += 1) {
    const before = exact
    exact = exact * factor + step
    const round = Number(exact.toPrecision(2))
    values.push(Math.abs(round - exact) < (exact - before) / 4 ? round : exact)
  }
  // Between two slider values, the inner values are slider values too.
  const round = [low, high].every((end) => roundToGrid(param, end) === end) ? roundToGrid : clampToValid
  return [...new Set([...values, high].map((value) => round(param, value)))]
}

/** Computes the nth root of a value ≥ 1 by bisection, because `Math.pow` differs between browsers. */
function root(value: number, n: number): number {
  let low = 1
  let high = value
  for (let middle = (low + high) / 2; middle > low && middle < high; middle = (low + high) / 2) {
    let power = 1
    for (let i = 0; i < n; i += 1) power *= middle
    if (power > value) high = middle
    else low = middle
  }
  return low
}

/** Probes that the lab displays as successes are maximised by default, and all others are minimised. */
export function defaultObjective(lab: AnyLab, probe: string): SweepSpec['best'] {
  const drawn = [...lab.metrics, ...lab.charts.flatMap(({ series }) => series)]
  return drawn.some((item) => item.probe === probe && item.tone === 'fine') ? 'highest' : 'lowest'
}

/** Returns the theoretical series that is charted together with a probe. */
export function theorySeriesFor(lab: AnyLab, probe: string): Series | undefined {
  const chart = lab.charts.find(({ series }) =>
    series.some((item) => item.probe === probe && item.theory === undefined),
  )
  return chart?.series.find(({ theory }) => theory !== undefined)
}

/**
 * Builds a sweep that repeats a trial in every cell. It reads the target probe, its theoretical value if any, and the
 * headline metrics.
 */
export function createParameterSweep(lab: AnyLab, trial: Sweep, { axes, probe }: SweepSpec): Sweep {
  const theory = theorySeriesFor(lab, probe)
  const params = trial.scenarios[0]?.params ?? {}
  const cells = cartesianCells(axes).map((cell) => withImpliedSettings(lab, cell, params))
  const metrics = visibleMetrics(lab, params).map((metric) => metric.probe)
  return { ...trial, cells, probes: [probe, ...(theory ? [theory.probe] : []), ...metrics] }
}

/**
 * Returns the theoretical limits on a parameter from the lab's maps. `at` evaluates one with extra settings, and
 * returns NaN if they break the map's assumptions.
 */
export const listTheoryBoundaries = (
  lab: AnyLab,
  tools: LabTools | undefined,
  param: string,
  params: Scenario['params'],
) =>
  (tools?.maps ?? [])
    .filter(({ x }) => x.param === param)
    .flatMap(({ laws, set = {}, y }) =>
      laws.map(({ label, x }) => ({
        label,
        at(settings: Scenario['params']): number {
          const all = { ...params, ...settings }
          const assumed = Object.entries(set).every(
            ([name, value]) => all[name] === value || isDefaultFault(lab.params[name], all[name]),
          )
          return assumed ? x(Number(all[y.param]), all) : NaN
        },
      })),
    )

/**
 * Whether a fault parameter has its default value. Theoretical boundaries still apply at that level of background
 * faults.
 */
const isDefaultFault = (param: Param | undefined, value: unknown): boolean =>
  param?.group === 'faults' && value === param.default
