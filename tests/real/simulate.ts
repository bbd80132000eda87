import type { Millis } from '../../src/base/units.ts'
import { specOf } from '../../src/contract/derive.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { defaults, type ParamValues } from '../../src/contract/param.ts'
import { renderExport } from '../../src/scenario/config/export.ts'
import { withImpliedSettings } from '../../src/scenario/implied-settings.ts'
import { paramsAt, simulationSetup, toInterventions } from '../../src/scenario/run.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { declaredParam, toExactParamValue } from '../../src/scenario/valid-values.ts'
import { Simulation } from '../../src/sim/simulation.ts'
import type { Arrival, Case, Run } from './case.ts'

/** Time for requests in flight to complete after the load stops. */
export const DRAIN: Millis = 10_000

function scenarioOf(lab: AnyLab, { acts = [], duration, load, set }: Case, seed: number): Scenario {
  for (const [name, value] of Object.entries(set)) {
    const param = declaredParam(lab, name)
    if (!param || toExactParamValue(param, value) === undefined) throw new Error(`${lab.id} rejects ${name}=${value}.`)
  }
  const base = defaults(lab.params) as ParamValues
  return {
    lab: lab.id,
    semantics: lab.semantics,
    seed,
    params: { ...base, ...withImpliedSettings(lab, set, base) },
    acts: [...(lab.plannedActs ?? []), ...acts, ...(load?.stop ? [{ at: duration, set: load.stop }] : [])],
  }
}

function exportText(lab: AnyLab, key: string, params: ParamValues): string {
  const exporter = lab.exporters.find((candidate) => candidate.key === key)
  if (!exporter) throw new Error(`${lab.id} has no ${key} export.`)
  return renderExport(lab, exporter, params).text
}

/** Simulates a case and returns its inputs for replay, with a reader for the final probe values. */
export function simulate(lab: AnyLab, spec: Case, seed: number): { run: Run; read: (probe: string) => number } {
  const { duration, load } = spec
  const scenario = scenarioOf(lab, spec, seed)
  const simulation = new Simulation(simulationSetup(lab, scenario))
  const initial = simulation.params
  const exportOf = (key: string): string => exportText(lab, key, initial)
  const text = spec.exporter === undefined ? specOf(initial) : exportOf(spec.exporter)
  const read = (probe: string): number => lab.probes[probe]!.read(simulation.world, simulation.params, simulation.now)
  const arrivals: Arrival[] = []
  simulation.observer = {
    onPart(part, ...values) {
      if (lab.partRegistry.names[part] === load?.part) arrivals.push({ at: simulation.now, values })
    },
    handled() {
      while (load?.probe && arrivals.length < read(load.probe)) arrivals.push({ at: simulation.now, values: [] })
    },
  }
  simulation.plan(toInterventions(lab, scenario))
  simulation.advance({ time: duration + (load?.stop ? DRAIN : 0), event: Infinity })
  if (load && arrivals.length === 0) throw new Error(`“${spec.title}” recorded no arrivals.`)
  const setting: Run['setting'] = (name, at = 0) => paramsAt(lab, scenario, at)[name]!
  return { run: { text, exportOf, arrivals, acts: scenario.acts, setting }, read }
}
