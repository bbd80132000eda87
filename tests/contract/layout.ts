import { listActivatingSettings, listMainSettings } from '../../src/contract/display/layout.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import type { ContractRule } from './rule.ts'

const MAX_MAIN_SETTINGS = 5

export const layoutRules: readonly ContractRule[] = [
  {
    name: 'the layout shows main settings and an active diagram in every preset',
    *violations({ lab }) {
      const { openingPreset, overviewDiagram, statusOnly = [], inactive = {}, exercise = [] } = lab.layout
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
      const keys = [...lab.diagrams, ...(lab.views ?? [])].map(({ key }) => key)
      for (const tab of [...Object.keys(inactive), ...exercise]) if (!keys.includes(tab)) yield `${tab} is not a tab`
      for (const [tab, { when }] of Object.entries(inactive))
        for (const { key } of lab.presets) {
          const changes = Object.fromEntries(listActivatingSettings(lab, tab, paramsOf(key)))
          if (when(paramsOf(key, changes))) yield `${key} does not activate ${tab}`
        }
    },
  },
]
