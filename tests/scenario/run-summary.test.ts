import { expect, test } from 'vitest'
import type { ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { describeActions } from '../../src/explain/action-text.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { summarizeRun } from '../../src/scenario/run-summary.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'

const lab = (await loadLab('circuit-breaker'))!
const { params } = presetScenario(lab, 'play')
const kill = { at: 3000, do: 'kill' }
const errors = (at: number, connectionErrors: number): PlannedAct => ({ at, set: { connectionErrors } })

test.each<[PlannedAct[], ParamValues, string]>([
  [[], {}, 'The shared run has no actions or changed settings.'],
  [[], { failuresToOpen: 2 }, 'This run began with “Failures to open” at 2 calls.'],
  [
    [kill],
    { failuresToOpen: 2 },
    'In the shared run, the backend went down at 00:03.0. It starts with “Failures to open” at 2 calls.',
  ],
  [
    [errors(1000, 0.2), errors(1100, 0.5), errors(9000, 0)],
    {},
    'In the shared run, “Connection errors” was set to 50% at 00:01.0 (until 00:09.0).',
  ],
])('a summary tells the episodes of %j and the settings %j', (acts, set, text) => {
  expect(summarizeRun(lab, { acts, params: { ...params, ...set } })).toBe(text)
})

test('a summary of a comparison says whose run it is, and names the compared setting first, with both values', () => {
  const played = { acts: [kill], params: { ...params, failuresToOpen: 2 } }
  expect(summarizeRun(lab, played, { openWait: 30_000 }).replaceAll(/\s/g, ' ')).toContain(
    'The sender’s run began with “Recovery timeout” at 5 s (other run: 30 s) and “Failures to open” at 2 calls.',
  )
})

test('a summary counts the episodes that it does not name', () => {
  const acts = [10, 20, 30, 40].map((second) => ({ at: second * 1000, do: 'burst' }))
  expect(summarizeRun(lab, { acts, params })).toMatch(/at 00:10.0.* and 3 more actions followed\.$/)
})

test('Why says “you” only of an action that did not come with the link', () => {
  const acts = [kill, errors(5000, 0.5)]
  const tell = (received: readonly PlannedAct[]): string =>
    describeActions({ lab, history: { acts, events: [1, 2], params }, interceptions: [], received }, [[0], [1]])
  expect(tell([kill])).toBe('The backend went down, and you raised “Connection errors” from 0% to 50%.')
  expect(tell(acts)).toBe('The backend went down, and “Connection errors” was raised from 0% to 50%.')
})
