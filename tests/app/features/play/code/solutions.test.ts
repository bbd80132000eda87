import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { resolveAnchor } from '../../../../../src/app/features/play/code/anchors.ts'
import {
  findClosestSolution,
  listMismatches,
  toMatchingScenario,
} from '../../../../../src/app/features/play/code/matching.ts'
import { tokenizeLines } from '../../../../../src/app/features/play/code/syntax.ts'
import { applyDependentBounds } from '../../../../../src/contract/param.ts'
import type { Solution } from '../../../../../src/contract/solution.ts'
import { loadLabs } from '../../../../../src/labs/catalog.ts'
import { presetScenario, type Scenario, sortActs, withDesign } from '../../../../../src/scenario/scenario.ts'
import { runnerOf } from '../../../../labs/runner.ts'

const labs = (await loadLabs()).filter(({ solutions }) => solutions)
const cases = labs.flatMap((lab) =>
  (lab.solutions as readonly Solution[]).map((solution) => ({ lab, solution, key: solution.key })),
)

/** Limits that keep a solution readable in one sitting, and within the centre column of a laptop. */
const MAX_LINES = 130
const MAX_COLUMNS = 80

test('the seven exercise labs have solutions, and every solution file is declared', () => {
  expect(labs.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6, 7])
  for (const { id, solutions = [] } of labs) {
    const declared = ['index.ts', ...solutions.map(({ key }) => `${key}.ts`)]
    expect(readdirSync(`src/labs/${id}/solution`).sort()).toEqual(declared.sort())
  }
})

test.each(labs)('$id opens on settings that one of its solutions covers', (lab) => {
  const { params } = presetScenario(lab, lab.layout.openingPreset)
  expect(listMismatches(lab, findClosestSolution(lab.solutions as readonly Solution[], params), params)).toEqual([])
})

describe.each(cases)('$key', ({ lab, solution }) => {
  const source = readFileSync(`src/labs/${lab.id}/solution/${solution.key}.ts`, 'utf8')
  const lines = source.split('\n')
  const matching = (scenario: Scenario): Scenario => toMatchingScenario(lab, solution, scenario)
  const first = matching(presetScenario(lab))
  /** Every preset, made to match, and every accepted value of each required setting. */
  const scenarios = [
    ...(solution.preset ? [first] : lab.presets.map(({ key }) => matching(presetScenario(lab, key)))),
    ...Object.entries(solution.requires).flatMap(([name, accepted]) =>
      Array.isArray(accepted) && accepted.length > 1
        ? accepted.map((value) => ({
            ...first,
            params: applyDependentBounds(lab.params, { ...first.params, [name]: value }),
          }))
        : [],
    ),
  ]

  test('is short, has no imports and is displayed unchanged', () => {
    expect(lines.length).toBeLessThanOrEqual(MAX_LINES)
    expect(lines.filter((line) => line.length > MAX_COLUMNS || line.startsWith('import'))).toEqual([])
    const tokens = tokenizeLines(source)
    expect(tokens.map((line) => line.map(({ text }) => text).join(''))).toEqual(lines)
    expect(tokens.flat()).toContainEqual({ text: 'export', classes: 'tok-keyword' })
  })

  test('every anchor resolves, and belongs to a part of the lab', () => {
    for (const { params } of scenarios) {
      const anchors = solution.anchors(params as never)
      for (const own of Object.values(anchors)) expect(own.flatMap((one) => resolveAnchor(lines, one))).not.toEqual([])
      const parts = solution.decision ? [] : [...Object.keys(anchors), ...(solution.external ?? [])]
      expect(parts.filter((part) => !lab.partRegistry.names.includes(part))).toEqual([])
    }
  })

  test('every part that occurs under matching settings has lines, or is declared external', () => {
    const { begin, taken } = runnerOf(lab, lab.model)
    const duration = lab.id === 'autoscaling' ? 400_000 : 30_000
    const smallCluster = lab.id === 'gossip' && { nodes: 20 }
    const everyAct = Object.keys(lab.acts).map((name, index, all) => ({
      at: Math.round((duration * (index + 1)) / (all.length + 4)),
      do: name,
    }))
    const occurred = new Set<string>()
    const unmapped = new Set<string>()
    for (const { params, acts } of scenarios) {
      expect(listMismatches(lab, solution, params)).toEqual([])
      const run = begin({ ...params, ...smallCluster }, sortActs([...acts, ...everyAct]))
      const anchors = solution.anchors(params as never)
      const diagrams = solution.diagrams(params as never)
      for (let time = 1000; time <= duration; time += 1000) {
        run.advance({ time, event: Infinity })
        const step = solution.decision?.(run.world)?.step
        const parts = lab.partRegistry.names.filter(
          (part) => diagrams.includes(part.split('.')[0]!) && taken(run, part),
        )
        for (const part of step ? [step] : parts) (anchors[part] ? occurred : unmapped).add(part)
      }
    }
    expect([...unmapped].filter((part) => !solution.external?.includes(part))).toEqual([])
    expect(occurred.size).toBeGreaterThan(1)
  })

  test('a user design is reported, and loading matching settings removes it', () => {
    const { reference, install } = lab.designSlot!
    const scenario = withDesign(lab, first, reference)
    expect(listMismatches(install(reference), solution, scenario.params)).toContain('Your design')
    expect(toMatchingScenario(install(reference), solution, scenario).params).not.toHaveProperty('design')
  })
})

test('loading matching settings keeps unrelated settings, and drops later changes that would break the match', () => {
  const { lab, solution } = cases[0]!
  const preset = presetScenario(lab)
  const params = { ...preset.params, slow: true, openWait: 700 }
  const acts = [{ at: 5, set: { trip: 'rate', arrivalRate: 3 } }]
  expect(listMismatches(lab, solution, params)).toEqual([`${lab.params.slow.label} = on`])
  const loaded = toMatchingScenario(lab, solution, { ...preset, params, acts })
  expect(loaded.params).toEqual({ ...params, slow: false })
  expect(loaded.acts).toEqual([{ at: 5, set: { arrivalRate: 3 } }])
})

test('an anchor selects one line or a range, and fails if it is missing or ambiguous', () => {
  const lines = ['start()', 'return 1', 'stop()', 'return 2']
  expect(resolveAnchor(lines, 'stop')).toEqual([2])
  expect(resolveAnchor(lines, ['start', 'return'])).toEqual([0, 1])
  expect(() => resolveAnchor(lines, 'return')).toThrow('is on 2')
  expect(() => resolveAnchor(lines, 'pause')).toThrow('is on 0')
  expect(() => resolveAnchor(lines, ['stop', 'start'])).toThrow('does not follow')
})
