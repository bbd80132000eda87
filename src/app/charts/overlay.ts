import type { Chart } from '../../contract/chart.ts'
import type { Readings, Samples } from '../../worker/protocol.ts'
import { isCounter } from './counter.ts'
import { gaugeValueAt } from './samples.ts'

type Gauges = Readings['levels']

/** The name under which the other run's values are added to the samples. */
const OTHER = 'against'

const toLegendLabel = (title: string): string => title.charAt(0).toLowerCase() + title.slice(1)

/** Turns a chart of one line into a chart of that line in two runs, named `own` and `other`. */
export function overlayChart(chart: Chart, own: string, other: string): Chart {
  const [{ probe, label } = { probe: '', label: '' }] = chart.series
  const isNamed = chart.title.toLowerCase().includes(label.toLowerCase())
  return {
    ...chart,
    title: isNamed ? chart.title : `${chart.title}: ${label}`,
    series: [
      { probe, label: toLegendLabel(own) },
      { probe: OTHER, label: toLegendLabel(other), tone: 'idle' },
    ],
  }
}

/** Adds the other run's current value of a chart's line to the gauge values, for `overlayChart`. */
export function overlayGauges(chart: Chart, own: Gauges | undefined, other: Gauges | undefined): Gauges {
  const value = other?.[chart.series[0]?.probe ?? '']
  return { ...own, ...(value !== undefined && { [OTHER]: value }) }
}

/** Adds the other run's values of a chart's line to the samples, for `overlayChart`. */
export function overlaySamples(chart: Chart, samples: Samples, other: Samples | undefined): Samples {
  const probe = chart.series[0]?.probe ?? ''
  const read = (time: number): number => (other ? gaugeValueAt(other, probe, time) : Number.NaN)
  const { levels, totals } = samples.here
  return {
    ...samples,
    values: { ...samples.values, [OTHER]: samples.time.map(read) },
    here: isCounter(samples, probe)
      ? { ...samples.here, totals: { ...totals, [OTHER]: other?.here.totals[probe] ?? Number.NaN } }
      : { ...samples.here, levels: { ...levels, [OTHER]: read(samples.here.time) } },
  }
}
