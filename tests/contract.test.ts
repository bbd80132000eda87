import { existsSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { labIds } from '../src/labs/catalog.ts'
import { brokenDeclarations, brokenViews } from './contract/broken-declarations.ts'
import { brokenExplanations } from './contract/broken-explanations.ts'
import { brokenPlays, playableToyLab } from './contract/broken-play.ts'
import { brokenRuns } from './contract/broken-runs.ts'
import { contractRules, explainingRules, testContract } from './contract/contract.ts'
import { findViolations, type LabUnderTest } from './contract/rule.ts'

const toy: LabUnderTest = {
  lab: playableToyLab,
  lesson: 'A gate. See [calm](#/toy-gate?preset=calm) and [more](https://example.org/gate).',
}
/** At least one lab for every rule. */
const broken = [...brokenDeclarations, ...brokenRuns, ...brokenViews, ...brokenPlays, ...brokenExplanations]

// The lab template is the example that satisfies the rules on explaining.
testContract(
  toy,
  contractRules.filter((rule) => !explainingRules.includes(rule)),
)

test.each(labIds)('%s has a contract test', (id) => {
  expect(existsSync(`tests/labs/${id}/contract.test.ts`)).toBe(true)
})

describe('detects a lab that violates a rule:', () => {
  test.each(contractRules)('$name', async (check) => {
    const cases = broken.filter(({ rule }) => rule === check.name)
    expect(cases).not.toEqual([])
    for (const { message, lab = toy.lab, lesson = toy.lesson, facts } of cases) {
      expect((await findViolations(check, { lab, lesson, facts })).join('\n')).toMatch(message)
    }
  })

  test('every broken lab refers to an existing rule', () => {
    const rules = contractRules.map(({ name }) => name)
    expect(broken.filter(({ rule }) => !rules.includes(rule))).toEqual([])
  })
})
