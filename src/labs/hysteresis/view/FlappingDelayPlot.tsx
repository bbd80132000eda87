import { useMemo } from 'react'
import { formatNumber } from '../../../base/units.ts'
import type { Axis, Point } from '../../../contract/chart.ts'
import type { SwitchRules } from '../../../engines/switching.ts'
import { power } from '../../../sim/exact.ts'
import { Random, seededStreams } from '../../../sim/random.ts'
import PlanePlot from '../../../view/PlanePlot.tsx'
import { type SwitchingParams, userSwitchRules } from '../params.ts'
import { generateNoise, measureDetectionDelay, measureFlapRate } from '../theory/trials.ts'

/** Sample sizes: readings for the flapping rate, and step changes for the detection delay. */
const READINGS = 20_000
const TRIALS = 200
const READINGS_PER_MINUTE = 120

const x: Axis = { label: 'mean detection delay, in readings', ticks: [1, 3, 6, 9, 12] }
const y: Axis = {
  label: 'state changes per minute at the threshold',
  ticks: [-2, -1, 0, 1, 2],
  valueAt: (position) => power(10, position),
}

/**
 * Measures the detection delay for a step from 10 points below to 10 above the threshold, and the log flapping rate.
 */
function measured(rules: SwitchRules, { noise, threshold }: SwitchingParams, errors: Float64Array): Point {
  const delay = measureDetectionDelay([threshold - 0.1, threshold + 0.1], noise, rules, errors, TRIALS)
  return [delay, Math.log10(measureFlapRate(threshold, noise, rules, errors) * READINGS_PER_MINUTE)]
}

const kinds: readonly (readonly [name: string, values: readonly Partial<SwitchingParams>[]])[] = [
  ['two thresholds', [0, 0.02, 0.04, 0.06, 0.08, 0.1, 0.12].map((band) => ({ band }))],
  ['consecutive readings', [1, 2, 3, 4, 5, 6, 7, 8].map((inARow) => ({ inARow }))],
  ['cooldown', [0, 2, 4, 8, 12, 16, 20, 24].map((readings) => ({ hold: readings * 500 }))],
  ['moving average', [1, 2, 4, 7, 11, 15, 20].map((averaged) => ({ averaged }))],
]

/** Plots flapping against detection delay for four techniques, with a dot for the user's settings. */
export function FlappingDelayPlot({ values }: { readonly values: SwitchingParams }) {
  const { averaged, band, hold, inARow, keeps, noise, threshold } = values
  const errors = useMemo(() => generateNoise(READINGS, keeps, new Random(seededStreams(1, ['errors']), 0)), [keeps])
  const curves = useMemo(() => {
    const bare = { level: 0, band: 0, inARow: 1, hold: 0, averaged: 1, keeps, noise, threshold }
    return kinds.map(([name, all]) => ({
      name,
      object: name.replace(' ', '-'),
      points: all.map((some) => measured(userSwitchRules({ ...bare, ...some }), bare, errors)),
    }))
  }, [errors, keeps, noise, threshold])
  const own = useMemo(() => {
    const rule = { level: 0, averaged, band, hold, inARow, keeps, noise, threshold }
    return measured(userSwitchRules(rule), rule, errors)
  }, [averaged, band, errors, hold, inARow, keeps, noise, threshold])
  const note =
    `Your switch (dot): ${formatNumber(power(10, own[1]))} changes per minute, ` +
    `mean delay of ${formatNumber(own[0])} readings in ${TRIALS} trials.`
  return <PlanePlot plane={{ x, y, curves, here: own, note }} />
}
