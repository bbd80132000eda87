import type { Chart, Metric } from '../../contract/chart.ts'
import { findOverviewTab, findViewTab, listViewTabs, type ViewTab } from '../../contract/display/layout.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { LessonScreen } from '../../contract/lesson-step.ts'
import type { Params, ParamValues } from '../../contract/param.ts'

/** Returns the tab whose picture a step shows, if it shows one. The Overview stands for its system view. */
export function findStepPicture(lab: AnyLab, { picture }: LessonScreen): ViewTab | undefined {
  const tab = findViewTab(lab, picture || findOverviewTab(lab).key)
  const exists = tab.kind !== 'overview' || lab.views?.some(({ key }) => key === tab.key)
  return picture !== false && exists ? tab : undefined
}

/** Returns the key of the diagram that a step shows, if it shows one. */
export function findStepDiagram(lab: AnyLab, screen: LessonScreen, params: ParamValues): string | undefined {
  if (screen.diagram !== undefined) return screen.diagram || undefined
  const isOverview = !screen.picture || screen.picture === listViewTabs(lab)[0].key
  return isOverview ? lab.layout.overviewDiagram(params) : undefined
}

/** Returns the metrics that a step shows. */
export const listStepMetrics = (lab: AnyLab, { metrics }: LessonScreen): readonly Metric<Params>[] =>
  metrics.map((metric) => {
    if (typeof metric !== 'string') return metric
    const headline = (lab.metrics as readonly Metric<Params>[]).find(({ probe }) => probe === metric)
    const { shownWhen: _, ...shown } = headline ?? {
      label: lab.probes[metric]?.label ?? metric,
      probe: metric,
      note: '',
    }
    return shown
  })

/** Returns the chart that a step shows, with only the series that it names. */
export function findStepChart(lab: AnyLab, { chart: name, series }: LessonScreen): Chart | undefined {
  const declared = (lab.charts as readonly Chart[]).find(({ key }) => key === name)
  if (!declared) return undefined
  // The chart stays on screen under the settings of the baseline and of the learner's moves.
  const { shownWhen: _shownWhen, ...chart } = declared
  if (!series) return chart
  const kept = chart.series.filter(({ probe }) => series.includes(probe))
  // Reference lines may belong to a series that is left out, and a single line needs no pattern.
  const { marks: _, ...rest } = chart
  const shown = kept.map((each) => (kept.length === 1 && each.dash ? { ...each, dash: 'solid' as const } : each))
  return { ...(kept[0] === chart.series[0] ? chart : rest), series: shown }
}
