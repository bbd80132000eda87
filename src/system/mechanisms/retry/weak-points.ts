import { formatNumber } from '../../../base/units.ts'
import type { Curves, SideEffect } from '../../../contract/system/fault-response.ts'
import type { EdgePlan, Plan } from '../../model/plan.ts'
import { increases, last, MIN_SAMPLE } from '../curves.ts'
import { linkName } from '../names.ts'

/** Retries that multiply a call's attempts by less than this are not reported. */
const MIN_AMPLIFICATION = 1.5

/**
 * Returns the retry amplification of an edge: its median attempts per sampling interval, divided by the baseline's
 * mean. Only intervals in which over a quarter of the attempts are retries count. Without any, the result is 0.
 */
function measureAmplification({ key }: EdgePlan, run: Curves, baseline: Curves): number {
  const retries = increases(run(`${key}.retries`))
  const attempts = increases(run(`${key}.requests`))
    .filter((count, i) => count >= MIN_SAMPLE && retries[i]! > count / 4)
    .sort((a, b) => a - b)
  const usual = last(baseline(`${key}.requests`)) / retries.length
  return usual > 0 ? (attempts[attempts.length >> 1] ?? 0) / usual : 0
}

/** Reports the call whose attempts were multiplied most. */
export function retryEffect(plan: Plan): SideEffect {
  const retried = plan.edges.filter(({ attempts }) => attempts > 1)
  return {
    probes: retried.flatMap(({ key }) => [`${key}.requests`, `${key}.retries`]),
    amplifier: 'retry',
    describe(run, baseline) {
      const factors = retried.map((edge) => measureAmplification(edge, run, baseline))
      const factor = Math.max(...factors)
      if (factor < MIN_AMPLIFICATION) return undefined
      const name = linkName(plan, retried[factors.indexOf(factor)]!)
      return `With retries, the attempts ${name} rose to ${formatNumber(Math.round(factor * 10) / 10)}× their usual rate.`
    },
  }
}
