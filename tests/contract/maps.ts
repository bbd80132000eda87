import type { AnyLab } from '../../src/contract/lab.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { type AnySweepMap, cellScenario } from '../../src/scenario/sweep/cell.ts'
import { validateScenario } from '../../src/scenario/validate.ts'
import { mapCoordinates, measureMapCell } from '../experiment/map-cells.ts'
import { findDuplicates, findInvalidValues } from './declarations.ts'
import type { ContractRule } from './rule.ts'

const mapsOf = (lab: AnyLab): readonly AnySweepMap[] => (lab.maps ?? []) as readonly AnySweepMap[]

/** The classes of the four corners. */
function classifyCorners(lab: AnyLab, map: AnySweepMap): readonly number[] {
  const { params } = presetScenario(lab)
  const ends = [map.x.values, map.y.values].map((values) => [values[0] ?? NaN, values.at(-1) ?? NaN])
  return (ends[0] ?? []).flatMap((x) => (ends[1] ?? []).map((y) => measureMapCell(lab, map, params, [x, y]).found))
}

export const mapRules: readonly ContractRule[] = [
  {
    name: 'maps refer only to declared keys, their cells are valid runs, and they show a difference',
    *violations({ lab }) {
      for (const key of findDuplicates(mapsOf(lab).map(({ key }) => key))) yield `the map ${key} is duplicated`
      for (const map of mapsOf(lab)) {
        const probes = [map.probe, ...map.classes.flatMap(({ goals }) => goals.map(({ probe }) => probe))]
        const unknown = probes.filter((probe) => !Object.hasOwn(lab.probes, probe))
        for (const probe of unknown) yield `${map.key} reads the unknown probe ${probe}`
        if (map.classes.at(-1)?.goals.length !== 0) yield `the last class of ${map.key} has goals`
        for (const { param, values } of [map.x, map.y]) {
          if (values.length < 2 || values.some((value, n) => value <= (values[n - 1] ?? -Infinity)))
            yield `the values of ${param} in ${map.key} do not increase`
          for (const value of values) yield* findInvalidValues(lab, { [param]: value }, map.key)
        }
        const firstCell = () =>
          map.seeds.map((seed) => cellScenario(lab, map, {}, mapCoordinates(map)[0] ?? [0, 0], seed))
        const scenarios = firstCell()
        if (JSON.stringify(scenarios) !== JSON.stringify(firstCell()))
          yield `${map.key} generates different acts each time`
        const errors = scenarios
          .map((scenario) => validateScenario(scenario, lab))
          .flatMap((checked) => [...checked.errors, ...checked.adjustments])
        for (const error of errors) yield `a cell of ${map.key}: ${error}`
        if (unknown.length === 0 && errors.length === 0 && new Set(classifyCorners(lab, map)).size < 2)
          yield `the corners of ${map.key} all have the same class`
      }
    },
  },
]
