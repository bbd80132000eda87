import { create } from 'zustand'
import type { Challenge } from '../../../../contract/challenge.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import { type NumberParam, roundToGrid } from '../../../../contract/param.ts'
import { clampToValid } from '../../../../contract/range.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import {
  DEFAULT_AXIS_VALUES,
  defaultObjective,
  type SweepSpec,
  spreadAxisValues,
  sweepableParams,
} from '../../../../scenario/sweep/question.ts'
import { visibleMetrics } from '../../../../scenario/sweep/trial.ts'
import { createSweepStore } from '../../../state/jobs/sweep.ts'

/** The form values for one sweep axis. */
export interface SweepRange {
  readonly param: string
  readonly from: number
  readonly to: number
  readonly count: number
}

/** The values of the sweep form. */
export interface SweepDraft extends Omit<SweepSpec, 'axes'> {
  readonly ranges: readonly SweepRange[]
}

interface SweepForm {
  /** Keyed by lab ID. */
  readonly drafts: Readonly<Record<string, SweepDraft>>
  /** The form values that produced the results in `useCustomSweep`. */
  readonly submitted: SweepSpec | undefined
}

/** The user's sweep. It outlives the dialog, so that the user can open a run and return to the results. */
export const useCustomSweep = createSweepStore()

/** Stores the edited and submitted values of the sweep form. */
export const useSweepForm = create<SweepForm>()(() => ({ drafts: {}, submitted: undefined }))

/**
 * The default range extends by this factor below and above the current value. A parameter with at most `FEW_STEPS`
 * steps uses its full range.
 */
const RANGE_FACTOR = 4
const FEW_STEPS = 30

/** Returns the suggested sweep range for a parameter. */
export function defaultSweepRange(name: string, param: NumberParam): SweepRange {
  const { default: present, min, max, step } = param
  const around =
    present > 0
      ? [present / RANGE_FACTOR, present * RANGE_FACTOR]
      : [min, min + Math.max((max - min) / 10, FEW_STEPS * step)]
  const isOnSlider = present >= min && present <= max
  const ends = around.map((value) => (isOnSlider ? roundToGrid : clampToValid)(param, value))
  const [from = min, to = max] = isOnSlider && (max - min) / step <= FEW_STEPS ? [] : ends
  return { param: name, from, to, count: DEFAULT_AXIS_VALUES }
}

/**
 * Adapts saved form values to a scenario. Defaults to a setting of the selected part of a system, else to the lab's
 * `firstSweep`, else to a mechanism setting.
 */
export function resolveSweepDraft(
  lab: AnyLab,
  scenario: Scenario,
  challenges: readonly Challenge<Params>[],
  edited: SweepDraft | undefined,
  scope?: string,
): SweepDraft {
  const numbers = sweepableParams(lab, scenario)
  const chosen = edited && Object.hasOwn(lab.probes, edited.probe) ? edited : undefined
  const probe = chosen?.probe ?? lab.firstSweep?.probe ?? visibleMetrics(lab, scenario.params)[1]?.probe ?? ''
  const validRanges = (edited?.ranges ?? []).flatMap((range) => {
    const param = numbers.get(range.param)
    return param ? [{ ...range, from: clampToValid(param, range.from), to: clampToValid(param, range.to) }] : []
  })
  const names = [...challenges.flatMap(({ solution }) => Object.keys(solution)), ...numbers.keys()]
  const declared = [...numbers.keys()].find((item) => item === lab.firstSweep?.param)
  const selected = scope && [...numbers].find(([, param]) => param.scope === scope)?.[0]
  const name =
    (selected || declared) ?? names.find((item) => numbers.get(item)?.group === 'mechanism') ?? [...numbers.keys()][0]!
  return {
    probe,
    best: chosen?.best ?? defaultObjective(lab, probe),
    ranges: validRanges.length > 0 ? validRanges : [defaultSweepRange(name, numbers.get(name)!)],
  }
}

/** Expands a draft's ranges into axis values. `numbers` must contain all of its parameters. */
export const draftToSweepSpec = (
  { ranges, ...rest }: SweepDraft,
  numbers: ReadonlyMap<string, NumberParam>,
): SweepSpec => ({
  ...rest,
  axes: ranges.map(({ param, from, to, count }) => ({
    param,
    values: spreadAxisValues(numbers.get(param)!, from, to, count),
  })),
})
