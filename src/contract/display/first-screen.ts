import type { Chart, Metric } from '../chart.ts'
import type { AnyLab } from '../lab.ts'
import type { Params, ParamValues } from '../param.ts'

/** How many charts, and how many metrics, Play shows at first. */
const FIRST_COUNT = 2

export function listFirstCharts(lab: AnyLab, values: ParamValues): readonly Chart[] {
  const { signal = [], response = [], result = [] } = lab.play?.timeline ?? {}
  const keys = [...signal, ...response, ...result].map((row) => (typeof row === 'string' ? row : row.key))
  const ranked = keys.flatMap((name) => lab.charts.filter(({ key }) => key === name))
  return firstVisible([...ranked, ...lab.charts], values)
}

export function listFirstMetrics(lab: AnyLab, values: ParamValues): readonly Metric<Params>[] {
  const ranked = lab.play?.metrics.flatMap((name) => lab.metrics.filter(({ probe }) => probe === name)) ?? []
  return firstVisible([...ranked, ...lab.metrics], values)
}

function firstVisible<Item extends Chart | Metric<Params>>(
  items: readonly Item[],
  values: ParamValues,
): readonly Item[] {
  return [...new Set(items)].filter(({ shownWhen }) => shownWhen?.(values as never) ?? true).slice(0, FIRST_COUNT)
}
