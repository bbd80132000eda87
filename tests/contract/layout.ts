import { listMainSettings } from '../../src/contract/display/layout.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import type { ContractRule } from './rule.ts'

const MAX_MAIN_SETTINGS = 5

export const layoutRules: readonly ContractRule[] = [
  {
    name: 'the layout shows main settings and an active diagram in every preset',
    *violations({ lab }) {
      const { openingPreset, overviewDiagram, statusOnly = [], inactive = {} } = lab.layout
      const paramsOf = (preset: string, set = {}) => ({ ...presetScenario(lab, preset).params, ...set }) as never
      for (const { key } of lab.presets) {
        const params = paramsOf(key)
        const { length } = listMainSettings(lab, params).filter(
          (name) => lab.params[name]?.shownWhen?.(params) !== false,
        )
        if (length < 1 || length > MAX_MAIN_SETTINGS) yield `${key} shows ${length} main settings`
        const diagram = overviewDiagram(params)
        const hasTab = lab.diagrams.some((other) => other.key === diagram) && !statusOnly.includes(diagram)
        if (!hasTab || inactive[diagram]?.when(params)) yield `${key} opens on ${diagram}, which has no active tab`
      }
      if (openingPreset !== undefined && !lab.presets.some(({ key }) => key === openingPreset))
        yield `${openingPreset} is not a preset`
      for (const [tab, { when, preset, set }] of Object.entries(inactive)) {
        if (![...lab.diagrams, ...(lab.views ?? [])].some(({ key }) => key === tab)) yield `${tab} is not a tab`
        if (!lab.presets.some(({ key }) => key === preset) || when(paramsOf(preset, set)))
          yield `${preset} does not activate ${tab}`
      }
    },
  },
]
