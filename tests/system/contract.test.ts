import { behaviourRules } from '../contract/behaviour.ts'
import { listTierRules, testContract } from '../contract/contract.ts'
import { determinismRules } from '../contract/determinism.ts'
import { fuzzRules } from '../contract/fuzzing.ts'
import { settingChangeRules } from '../contract/settings.ts'
import { textRules } from '../contract/texts.ts'
import { viewRules } from '../contract/views.ts'
import { fullSystem } from './full-system.ts'

/** The other rules concern a course lab's lesson, shortcuts and fixed layout, or parts that a system never takes. */
const applicable = new Set([
  ...textRules,
  ...determinismRules,
  ...behaviourRules,
  ...fuzzRules,
  ...settingChangeRules,
  ...viewRules,
])

testContract(
  { lab: fullSystem, lesson: '' },
  listTierRules().filter((rule) => applicable.has(rule)),
)
