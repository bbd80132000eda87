import type { Millis } from '../../src/base/units.ts'
import type { Metric } from '../../src/contract/chart.ts'
import { fillTemplate, summaryValues } from '../../src/contract/display/text.ts'
import type { Param, Params } from '../../src/contract/param.ts'
import { PLAY } from '../../src/contract/play.ts'
import type { Preset } from '../../src/contract/preset.ts'
import { runPreset } from '../../src/course/check/preset-result.ts'
import { runToCondition } from '../../src/experiment/run-to-condition.ts'
import type { PartText, Tone } from '../../src/machine/part.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import type { ContractRule } from './rule.ts'
import { startRun } from './running.ts'

/** Maximum playback time before the first fault or change, and before the pause point. */
const MAX_TIME_TO_FAULT: Millis = 5000
const MAX_TIME_TO_PAUSE: Millis = 20_000

const faultTones: readonly (Tone | undefined)[] = ['caution', 'failed', 'refused', 'suspect']

const listPlaceholders = (template: string): readonly string[] =>
  [...template.matchAll(/\{([\w.]+)\}/g)].map(([, name = '']) => name)

export const openingRules: readonly ContractRule[] = [
  {
    name: 'every preset has a watch hint and two to four metrics on declared probes',
    *violations({ lab }) {
      const metrics: readonly Metric<Params>[] = lab.metrics
      const known = [...Object.keys(lab.probes), ...Object.keys(lab.params)]
      for (const { label, probe, note } of metrics) {
        if (!Object.hasOwn(lab.probes, probe)) yield `the metric ${label} reads the unknown probe ${probe}`
        for (const name of listPlaceholders(note))
          if (!known.includes(name)) yield `the metric ${label} uses the unknown placeholder ${name}`
      }
      for (const { key, watch } of lab.presets as readonly Preset<Params>[]) {
        const hasGuide = key === PLAY && lab.play?.guide !== undefined
        if (!hasGuide && !watch?.trim()) yield `${key} has no watch hint`
        const params = presetScenario(lab, key).params as never
        const shown = metrics.filter(({ shownWhen }) => shownWhen?.(params) ?? true)
        if (shown.length < 2 || shown.length > 4) yield `${key} has ${shown.length} metrics, not 2 to 4`
      }
    },
  },
  {
    name: 'the load and fault sliders are visible numeric settings that do not restart the run',
    *violations({ lab }) {
      for (const slider of lab.loadAndFaultSliders) {
        const param: Param | undefined = lab.params[slider]
        const shown = param?.shownWhen?.(presetScenario(lab).params) ?? true
        if (param?.kind !== 'number' || param.restarts || !shown) yield `${slider} cannot be the load or fault slider`
      }
    },
  },
  {
    name: 'the first preset has a summary whose values come from the run',
    *violations({ lab }) {
      const [preset] = lab.presets as readonly Preset<Params>[]
      const presetResult = preset && runPreset(lab, preset.key)
      if (!preset?.summary || !presetResult) {
        yield 'the first preset has no summary'
        return
      }
      const { here, against = {} } = presetResult
      const other = Object.fromEntries(Object.entries(against).map(([name, value]) => [`against.${name}`, value]))
      for (const name of preset.summary.flatMap(listPlaceholders)) {
        if (Object.hasOwn(lab.params, name)) continue
        if (Number.isNaN({ ...here, ...other }[name] ?? NaN)) yield `the summary has no value for ${name}`
      }
      const texts = summaryValues(lab, presetScenario(lab, preset.key).params, here, against)
      const [, result = ''] = preset.summary.map((text) => fillTemplate(text, texts))
      if (!/\*\*.+\*\*/.test(result)) yield `“${result}” has no bold words`
    },
  },
  {
    name: 'the first preset shows a fault or change within 5 s and reaches its pause point within 20 s',
    *violations({ lab }) {
      const [preset] = lab.presets as readonly Preset<Params>[]
      const { key = 'nothing', speed = 1, from = 0, later, pauseAt, fault: faultActs, acts = [] } = preset ?? {}
      if (!pauseAt || !faultActs) {
        yield `${key} has no pause point or no fault`
        return
      }
      const run = startRun(lab, presetScenario(lab, key))
      let firstFaultAt = Math.min(...acts.map(({ at }) => at))
      run.observer = {
        onPart(part) {
          const { quiet, tone } = lab.partRegistry.texts[part] as PartText
          if (!quiet && faultTones.includes(tone)) firstFaultAt = Math.min(firstFaultAt, run.now)
        },
      }
      const { from: change = Infinity, speed: then = speed } = later ?? {}
      const after = (playbackTime: Millis): Millis => {
        const first = Math.min(playbackTime, (change - from) / speed)
        return from + first * speed + (playbackTime - first) * then
      }
      run.advance({ time: after(MAX_TIME_TO_FAULT), event: Infinity })
      if (firstFaultAt > after(MAX_TIME_TO_FAULT)) yield `no fault occurs in the first 5 s of ${key}`
      if (!runToCondition(lab, presetScenario(lab, key), pauseAt, after(MAX_TIME_TO_PAUSE)))
        yield `the pause point of ${key} is not reached within 20 s`
    },
  },
]
