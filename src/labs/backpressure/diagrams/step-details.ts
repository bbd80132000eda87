import { formatApart, formatNumber } from '../../../base/units.ts'
import type { Numbers } from '../../../contract/run-state.ts'
import type { StepDetails, TakenArrow } from '../../../contract/step.ts'
import { queueConfigOf } from '../model/config.ts'
import type { PressureWorld } from '../model/world.ts'
import type { PressureParams, params } from '../params/index.ts'

/** Sets a depth against the watermark that started or ended backpressure: "above the high watermark of 10". */
export function compareWithWatermark({ depth, mark }: Numbers<'depth' | 'mark'>, values: PressureParams): string {
  const { high, rule } = queueConfigOf(values)
  const name = rule !== 'bands' && mark === high ? 'high' : 'low'
  const side = depth === mark ? 'which is' : depth > mark ? 'above' : 'below'
  return `${side} the ${name} watermark of ${formatApart(mark, depth, '')}`
}

/** Tells the start and the end of backpressure by the watermarks that the user sets. */
export function describeQueueArrow({
  key,
  params: settings,
  values,
}: TakenArrow<typeof params, PressureWorld>): StepDetails {
  const { depth = 0, mark = 0 } = values
  const comparison = `${formatNumber(depth)}, ${compareWithWatermark({ depth, mark }, settings)}`
  // A queue that is smaller than its watermark uses its limit instead, which the arrow's own reason gives.
  if (key === 'presses' && depth >= mark) return { reason: `The depth is ${comparison}, so backpressure starts.` }
  if (key !== 'relaxes' || depth > mark) return {}
  return { reason: `${mark === 0 ? 'The queue is empty' : `The depth is ${comparison}`}, so backpressure ends.` }
}
