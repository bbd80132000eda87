import { power } from '../../sim/exact.ts'
import { type NumberParam, roundToGrid } from '../param.ts'
import { roundToValid } from '../range.ts'

/** Number of steps on a logarithmic slider, before duplicates are merged. */
const LOG_STEPS = 160

/** The distinct values of a slider, so that every arrow key press changes the value. */
export interface SliderStops {
  readonly last: number
  readonly valueAt: (index: number) => number
  /** Returns the index of the nearest stop. */
  readonly indexOf: (value: number) => number
}

/** Returns linearly or logarithmically spaced stops. The slider extends to hold any of `values` that lie outside it. */
export function sliderStops(param: NumberParam, values: readonly number[] = []): SliderStops {
  const outside = values.filter(
    (value) => (value < param.min || value > param.max) && roundToValid(param, value) !== undefined,
  )
  if (outside.length > 0) return extendedStops(param, outside)
  return param.scale === 'log' ? logStops(param) : evenStops(param)
}

/** Round values from end to end, spaced logarithmically so that the usual range keeps a usable share of the track. */
function extendedStops(param: NumberParam, outside: readonly number[]): SliderStops {
  const min = Math.min(param.min, ...outside)
  const max = Math.max(param.max, ...outside)
  const low = min > 0 ? min : param.step
  const candidates = Array.from({ length: LOG_STEPS }, (_, i) =>
    min < 0 ? min + (i / LOG_STEPS) * (max - min) : low * power(max / low, i / LOG_STEPS),
  )
  const round = candidates.map((value) => Number(value.toPrecision(2))).filter((value) => value > min && value < max)
  const valid = [min, max, ...outside, ...round].flatMap((value) => roundToValid(param, value) ?? [])
  return listedStops([...new Set(valid)].sort((a, b) => a - b))
}

function evenStops(param: NumberParam): SliderStops {
  const last = Math.max(1, Math.round((param.max - param.min) / param.step))
  return {
    last,
    valueAt: (index) => roundToGrid(param, param.min + index * param.step),
    indexOf: (value) => Math.round((roundToGrid(param, value) - param.min) / param.step),
  }
}

function logStops(param: NumberParam): SliderStops {
  const low = param.min > 0 ? param.min : param.step
  const candidates = Array.from({ length: LOG_STEPS + 1 }, (_, i) =>
    roundToGrid(param, low * power(param.max / low, i / LOG_STEPS)),
  )
  return listedStops([...new Set([param.min, ...candidates, param.max])])
}

function listedStops(values: readonly number[]): SliderStops {
  return {
    last: values.length - 1,
    valueAt: (index) => values[Math.min(index, values.length - 1)] as number,
    indexOf: (value) => {
      const above = values.findIndex((candidate) => candidate >= value)
      if (above < 0) return values.length - 1
      const under = values[above - 1]
      const over = values[above] as number
      return under !== undefined && value !== over && value * value < under * over ? above - 1 : above
    },
  }
}
