import { expect, test } from 'vitest'
import { describeDifference } from '../../../../../src/app/features/play/design/difference-text.ts'
import { labOf } from '../../../../../src/contract/derive.ts'
import { designOf } from '../../../../../src/contract/design/design-slot.ts'
import { formatMetrics } from '../../../../../src/contract/display/metric-text.ts'
import type { AnyLab } from '../../../../../src/contract/lab.ts'
import type { PlannedAct } from '../../../../../src/contract/preset.ts'
import { checkTask } from '../../../../../src/course/check/task-check.ts'
import { codeScenario } from '../../../../../src/course/model/task-run.ts'
import type { HasDesignSlot } from '../../../../../src/design/driver.ts'
import { readProbe, startRun } from '../../../../../src/experiment/condition.ts'
import { codingTask as queueTask } from '../../../../../src/labs/backpressure/course/coding.ts'
import { backpressure } from '../../../../../src/labs/backpressure/lab.ts'
import { circuitBreaker } from '../../../../../src/labs/circuit-breaker/lab.ts'
import { rateLimiting } from '../../../../../src/labs/rate-limiting/lab.ts'
import { loadCodingTask } from '../../../../../src/labs/task-catalog.ts'
import { resolveOtherRun } from '../../../../../src/scenario/other-run.ts'
import { presetScenario, withDesign } from '../../../../../src/scenario/scenario.ts'
import { Session } from '../../../../../src/worker/session.ts'

await rateLimiting.designSlot!.code!.load()
const breakerTask = (await loadCodingTask(circuitBreaker.id))!

const limiter = (body: string): string => `export class TokenBucket { allow(key, now) { ${body} } }`

function runCode(lab: AnyLab, preset: string, design: string, acts: readonly PlannedAct[]) {
  const scenario = codeScenario(lab, { preset, keepActs: false, acts }, { design })
  const run = startRun(lab, scenario)
  run.advance({ time: 10_000, event: Infinity })
  const { difference } = (run.world as HasDesignSlot).designSlot!
  return { run, params: scenario.params, text: describeDifference(difference, designOf(scenario.params)) }
}

const runLimiter = (body: string, ...acts: readonly PlannedAct[]) =>
  runCode(rateLimiting, 'token-bucket', limiter(body), acts)

test('a difference names a mechanism setting that changed before it, and no other', () => {
  const textAfter = (act: PlannedAct): string => runLimiter('return true', act).text
  expect(textAfter({ at: 10, set: { refill: 3 } })).toMatch(
    /your code .* “Refill rate” at 00:00.010\..*not by itself a bug/,
  )
  for (const act of [
    { at: 10, set: { background: 3 } },
    { at: 9999, set: { refill: 3 } },
  ])
    expect(textAfter(act)).toMatch(/^Differs .* the reference “reject”\. Use Check[^“]*$/)
})

test('the default decisions after a failure are not credited to the code', () => {
  const { run } = runLimiter("throw new Error('no')", { at: 0, do: 'burst' })
  expect(run.halted?.message).toContain('its default decision')
  expect(readProbe(rateLimiting, run, 'admitted')).toBe(0)
  expect(runLimiter('return )').run.halted?.message).not.toContain('default')
})

test('the calls of a verdict show undefined only where it is a decision', () => {
  const design = `export class CircuitBreaker {
    state = 'closed'
    calls = 0
    allow() { if (this.calls++ === 2) throw new Error('stop'); return undefined }
  }`
  const check = (source: string) => checkTask(circuitBreaker, breakerTask, { design: source }).calls ?? []
  const resultsOf = (source: string, method: string) =>
    new Set(check(source).flatMap(({ call, result }) => (call.startsWith(method) ? [result] : [])))
  expect(resultsOf(design, 'allow')).toEqual(new Set(['undefined']))
  expect(resultsOf(designOf(breakerTask.starter), 'record')).toEqual(new Set(['']))
})

test('a queue’s difference uses the states of its class', () => {
  const { text } = runCode(backpressure, 'slow-consumer', designOf(queueTask.starter), [{ at: 0, do: 'slow' }])
  expect(text).toContain('decides “accepting”, the reference “pressuring”')
})

test('the caption of a transition does not repeat its states', () => {
  const design = "export class CircuitBreaker { state = 'open'; allow() {} }"
  const scenario = codeScenario(circuitBreaker, breakerTask.scenario, { design })
  const lab = labOf(circuitBreaker, scenario.params)
  const session = new Session([circuitBreaker], () => 0)
  const go = (time: number, event: number) =>
    session.handle({ id: 0, kind: 'go', to: { time, event }, budget: 1, jump: true })
  session.handle({ id: 0, kind: 'open', scenario })
  const event = go(1000, Infinity).lastEvent[lab.partRegistry.texts.findIndex(({ label }) => label === 'Trips')]!
  expect(event).toBeGreaterThan(0)
  go(Infinity, event)
  expect(session.handle({ id: 0, kind: 'step' }).step).toMatchObject({ states: ['Closed', 'Open'], reason: 'Trips.' })
})

test('Compare calls code a baseline only beside a variation of itself', () => {
  const scenario = withDesign(rateLimiting, presetScenario(rateLimiting), limiter(''))
  const titleBeside = (overrides: Record<string, string | number>): string =>
    resolveOtherRun(rateLimiting, scenario, { kind: 'settings', overrides }, 0).ownTitle
  expect(titleBeside({ design: '' })).toBe('Your run: your code')
  expect(titleBeside({ refill: 3 })).not.toContain('code')
})

test('the counts that restart with a change of limits say so', () => {
  const { params } = runLimiter('return true')
  const [allowed] = formatMetrics(labOf(rateLimiting, params), params, { admitted: 3 })
  expect(allowed).toMatchObject({ label: 'Allowed', note: 'calls with these limits' })
})
