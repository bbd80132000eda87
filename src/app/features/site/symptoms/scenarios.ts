import { formatDuration } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import {
  applyDependentBounds,
  defaults,
  type Params,
  type ParamValues,
  validValue,
} from '../../../../contract/param.ts'
import { describeLimit } from '../../../../contract/range.ts'
import type { LabTools } from '../../../../contract/tools.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { MAX_RUN_DURATION } from '../../../../scenario/valid-values.ts'
import type { Symptom, SymptomInputs } from './symptom.ts'

/** Allows for floating-point error when a value is compared with a parameter's grid. */
const GRID_TOLERANCE = 1e-6

/** A symptom with the user's inputs. */
export interface SymptomCase {
  readonly lab: AnyLab
  readonly exporters: LabTools['exporters']
  readonly symptom: Symptom
  readonly inputs: SymptomInputs
}

/** Builds the scenario for a case. Throws if the lab would clamp or round a value, which would falsify the verdict. */
export function buildScenario({ lab, symptom, inputs }: SymptomCase, changes: ParamValues = {}, seed = 1): Scenario {
  const declared: Params = lab.params
  const setup = symptom.setUp(inputs)
  const requested = Object.entries({ ...setup.params, ...changes })
  const valid = requested.flatMap(([name, wanted]) => {
    const value = declared[name] && validValue(declared[name], wanted)
    return value === undefined ? [] : [[name, value] as const]
  })
  const params: ParamValues = applyDependentBounds(declared, { ...defaults(declared), ...Object.fromEntries(valid) })
  for (const [name, wanted] of requested) {
    const isExact = params[name] === wanted || Math.abs(Number(params[name]) - Number(wanted)) < GRID_TOLERANCE
    if (isExact) continue
    const param = declared[name]
    const isPastLimit = param?.kind === 'number' && validValue(param, wanted) === undefined
    const reason = isPastLimit ? `: for “${param.label}”, ${describeLimit(param, Number(wanted))}` : ''
    throw new Error(`The ${lab.id} lab cannot simulate ${name}=${wanted}${reason}.`)
  }
  if (setup.until > MAX_RUN_DURATION)
    throw new Error(`A run cannot be longer than ${formatDuration(MAX_RUN_DURATION)}.`)
  return { lab: lab.id, semantics: lab.semantics, seed, params, acts: setup.acts ?? [] }
}
