import type { Metric } from '../chart.ts'
import type { AnyLab } from '../lab.ts'
import type { Params, ParamValues } from '../param.ts'

/** How many metrics Play shows at first. */
const FIRST_COUNT = 2

export function listFirstMetrics(lab: AnyLab, values: ParamValues): readonly Metric<Params>[] {
  const ranked = lab.play?.metrics.flatMap((name) => lab.metrics.filter(({ probe }) => probe === name)) ?? []
  return [...new Set([...ranked, ...lab.metrics])]
    .filter(({ shownWhen }) => shownWhen?.(values) ?? true)
    .slice(0, FIRST_COUNT)
}
