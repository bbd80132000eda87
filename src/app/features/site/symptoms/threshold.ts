import { formatNumber } from '../../../../base/units.ts'
import type { Outcome } from '../../../../contract/breaking-point.ts'
import { roundToGrid } from '../../../../contract/param.ts'
import { clampToValid } from '../../../../contract/range.ts'
import { awaitBoundary } from '../../../../scenario/boundary.ts'
import { type MeasuredCase, measureVariant, type SweepRunner } from './diagnosis.ts'
import { buildScenario, type SymptomCase } from './scenarios.ts'
import type { SymptomField, SymptomVerdict } from './symptom.ts'

/** Adjacent candidates differ by about this factor, or by one step of the field. */
const CANDIDATE_RATIO = 1.01

/** Where the verdict changes as one field varies. A value is undefined if none in the field's range qualifies. */
export interface SymptomThreshold {
  /** The mildest value at which some run does not pass. */
  readonly possible: number | undefined
  /** The mildest value at which every run fails. */
  readonly certain: number | undefined
}

/** Returns round values across the field's usual range, extended around large inputs, mildest first. */
function listCandidates(symptomCase: SymptomCase): readonly number[] {
  const { symptom, inputs } = symptomCase
  const { field: name, lowerIsWorse, near = [] } = symptom.threshold
  const usual = symptom.fields[name] as SymptomField
  const own = inputs[name] as number
  const isLarge = [name, ...near].some((key) => Number(inputs[key]) > (symptom.fields[key] as SymptomField).max)
  const expected = near.reduce((sum, key) => sum + Number(inputs[key]), 0)
  const reach = 2 * Math.max(own, expected)
  const field = { ...usual, max: isLarge ? Math.max(usual.max, clampToValid(usual, reach)) : usual.max }
  const values = new Set([field.min, field.max, own])
  if (isLarge && expected > 0) values.add(roundToGrid(field, expected))
  for (let value = field.min || field.step; value < field.max; value *= CANDIDATE_RATIO) {
    values.add(roundToGrid(field, Number(value.toPrecision(3))))
  }
  return [...values]
    .filter((value) => !symptom.findConflict?.({ ...inputs, [name]: value }))
    .filter((value) => value <= usual.max || canSimulate({ ...symptomCase, inputs: { ...inputs, [name]: value } }))
    .sort((a, b) => (lowerIsWorse ? b - a : a - b))
}

function canSimulate(symptomCase: SymptomCase): boolean {
  try {
    buildScenario(symptomCase)
    return true
  } catch {
    return false
  }
}

const outcomes: Readonly<Record<SymptomVerdict, Outcome>> = { fine: 'held', caution: 'unclear', failed: 'broke' }

/**
 * Finds the input value at which a symptom appears. The search starts at the user's own value, so that the result never
 * contradicts the verdict for that value.
 */
export async function findThreshold(measured: MeasuredCase, runSweep: SweepRunner): Promise<SymptomThreshold> {
  const { field } = measured.symptom.threshold
  const values = listCandidates(measured)
  const own = values.indexOf(Number(measured.inputs[field]))
  async function judge(index: number): Promise<Outcome> {
    const inputs = { ...measured.inputs, [field]: values[index] as number }
    const variant =
      index === own ? measured.current : await measureVariant({ ...measured, inputs }, runSweep, {}, Infinity)
    return outcomes[variant.verdict]
  }
  const { breaks = -1, holds = -1 } = await awaitBoundary(judge, { values: values.length, first: own })
  return { certain: values[breaks], possible: values[holds + 1] }
}

export function describeThreshold(symptomCase: SymptomCase, { possible, certain }: SymptomThreshold): string {
  const values = listCandidates(symptomCase)
  const { phrase, lowerIsWorse } = symptomCase.symptom.threshold
  const format = (value = NaN): string => phrase.replace('#', formatNumber(value))
  const range = (value: number): string => {
    if (value === values[0]) return `even with ${format(value)}`
    return value === values.at(-1)
      ? `with ${format(value)}`
      : `with ${format(value)} or ${lowerIsWorse ? 'less' : 'more'}`
  }
  if (possible === undefined)
    return `With your other values, the problem does not occur even with ${format(values.at(-1))}.`
  if (certain === undefined) return `The problem can occur ${range(possible)}.`
  if (certain === possible) return `The problem occurs ${range(certain)}.`
  return `The problem can occur ${range(possible)}. Every run fails ${range(certain)}.`
}
