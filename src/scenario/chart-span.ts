import { rememberLast } from '../base/remember.ts'
import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Params, ParamValues } from '../contract/param.ts'
import { PLAY } from '../contract/play.ts'
import { neededRunLength } from './run-length.ts'
import { MAX_RUN_DURATION } from './valid-values.ts'

/** A timer's start and its effect are then in view together, with what came before. */
const CYCLES = 2

/** The default span suits the durations of Play, in which the long ones are dormant. */
const listUsualDurations = rememberLast((lab: AnyLab) => {
  const usual = lab.presets.find(({ key }) => key === PLAY)?.params
  return Object.entries(lab.params as Params).flatMap(([name, param]) =>
    param.kind === 'number' && param.unit === 'ms'
      ? { name, param, value: Number(usual?.[name] ?? param.default) }
      : [],
  )
})

/** Returns the time that the charts must be able to span for the timers in use to be seen acting. */
export function neededChartSpan(lab: AnyLab, params: ParamValues): Millis {
  const raised = listUsualDurations(lab)
    .filter(({ name, param, value }) => Number(params[name]) > value && param.shownWhen?.(params) !== false)
    .map(({ name }) => Number(params[name]))
  const derived = lab.play?.derivedTimers?.(params).filter(Number.isFinite) ?? []
  return Math.min(MAX_RUN_DURATION, Math.max(neededRunLength(lab, params), CYCLES * Math.max(...raised, ...derived)))
}
