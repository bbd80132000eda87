import type { Millis } from '../../../base/units.ts'
import { specScenario } from '../../../scenario/scenario.ts'
import { createWeakPointSearch, type WeakPointSearch } from '../weak-points/search.ts'
import type { Incident } from './incident.ts'
import { describeHarm } from './judge.ts'
import { type Measured, measure } from './measure.ts'
import type { Fix } from './report.ts'
import type { Simulate } from './runs.ts'

/** A fix names this many of the faults that it makes worse. */
const MAX_NAMED = 3

/**
 * Plans the single-fault runs that check a fix for side effects. Their length is derived from the reaction time of the
 * slowest mechanism, and is capped at `until`.
 */
export function planChecks({ lab }: Incident, seed: number, until: Millis | undefined): WeakPointSearch {
  const scenario = { ...specScenario(lab), seed }
  const derived = createWeakPointSearch(lab, scenario, { seeds: 1 })
  if (until === undefined || derived.sweep.until <= until) return derived
  return createWeakPointSearch(lab, scenario, { seeds: 1, until })
}

/** Returns the indices of the faults under which a fix is checked: all, or those of the parts that it changes. */
export function selectFaults({ inspection }: Incident, { faults }: WeakPointSearch, { set }: Fix, screen: boolean) {
  const near = ['', ...inspection.scopesNear(set)]
  return faults.flatMap(({ target }, index) => (!screen || near.includes(target) ? index : []))
}

/**
 * Runs the unchanged system under the `needed` faults. Returns a function that takes a changed system's YAML and
 * describes the faults under which that system does worse.
 */
export async function createFaultCheck(
  incident: Incident,
  { faults, sweep }: WeakPointSearch,
  needed: readonly number[],
  simulate: Simulate,
) {
  const { until } = sweep
  // The first scenario has no fault.
  const scenarioOf = (fault: number) => sweep.scenarios[fault + 1]!
  const run = (spec: string, some: readonly number[]) =>
    simulate(
      some.map((fault) => ({ spec, seed: scenarioOf(fault).seed, acts: scenarioOf(fault).acts })),
      { until },
    )
  const [healthy] = await run(incident.spec, [-1])
  const measureAll = async (spec: string, some: readonly number[]): Promise<readonly Measured[]> =>
    (await run(spec, some)).map((curves, i) =>
      measure(
        { ...incident, faultEnd: scenarioOf(some[i]!).acts.at(-1)!.at, until, stuckReplicas: undefined },
        curves,
        healthy!,
      ),
    )
  const unchanged = await measureAll(incident.spec, needed)
  return async (spec: string, some: readonly number[]): Promise<readonly string[]> => {
    const harms = (await measureAll(spec, some))
      .flatMap((now, i) => {
        const before = unchanged[needed.indexOf(some[i]!)]!
        const harm = describeHarm(now, before)
        return harm
          ? { text: `Under “${faults[some[i]!]!.label}”, ${harm}.`, extra: now.lostWork - before.lostWork }
          : []
      })
      .toSorted((a, b) => b.extra - a.extra)
      .map(({ text }) => text)
    const others = harms.length - MAX_NAMED
    return others > 1 ? [...harms.slice(0, MAX_NAMED), `It also makes ${others} other faults worse.`] : harms
  }
}
