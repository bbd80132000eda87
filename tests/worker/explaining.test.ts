import { describe, expect, test } from 'vitest'
import { markHarm } from '../../src/app/charts/harm.ts'
import { getMainStateMachine, stateLabel } from '../../src/app/charts/tones.ts'
import { formatApart } from '../../src/base/units.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { circuitBreaker } from '../../src/labs/circuit-breaker/lab.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { Session } from '../../src/worker/session.ts'
import { templateLab } from '../tooling/lab-template/lab.ts'

function openPlay(lab: AnyLab, acts: readonly PlannedAct[], time: number, set = {}): Session {
  const session = new Session([lab], () => 0)
  const play = presetScenario(lab, 'play')
  const scenario = { ...play, params: { ...play.params, ...set }, acts }
  session.handle({ id: 0, kind: 'open', scenario, position: { time, event: Infinity } })
  return session
}

const askWhy = (session: Session) => session.handle({ id: 0, kind: 'why' }).why!
const slowDown = { at: 2000, set: { serviceTime: 5000 } }

describe('Why', () => {
  test('names the action that caused the caption, and leaves out one that did not', () => {
    const acts = [
      { at: 1000, set: { arrivalRate: 11 } },
      { at: 2000, set: { connectionErrors: 1 } },
    ]
    expect(askWhy(openPlay(circuitBreaker, acts, 8000)).causalActs).toEqual([1])
  })

  test('names both of two actions if each is enough', () => {
    const acts = [slowDown, { at: 3000, set: { rate: 100 } }]
    expect(askWhy(openPlay(templateLab, acts, 20_000, { limit: 8 })).causalActs).toEqual([0, 1])
  })

  test('finds a setting that was changed more events ago than it replays', () => {
    const acts = [{ at: 2000, set: { serviceTime: 2000 } }]
    const why = askWhy(openPlay(templateLab, acts, 3_000_000, { rate: 100, limit: 64, serviceTime: 10 }))
    expect(why.causalActs).toEqual([0])
  })

  test('recalls the harm of an action that is over', () => {
    const acts = [{ at: 2300, do: 'burst' }]
    const [action, harm] = askWhy(openPlay(templateLab, acts, 20_000, { rate: 1, limit: 4 })).account!
    expect(action).toMatch(/^You pressed/)
    expect(harm).toMatch(/^After that, at 00:0[2-5].*has rejected \d+ requests/)
  })

  test('says so if an action is too far back to test', () => {
    const acts = [{ at: 2000, do: 'burst' }]
    const why = askWhy(openPlay(templateLab, acts, 3_000_000, { rate: 100, limit: 1 }))
    expect(why.causalActs).toEqual([])
    expect(why.account?.at(-1)).toContain('too far back')
  })
})

test('Next transition passes over repeats of a path, and counts them', () => {
  const session = openPlay(circuitBreaker, [{ at: 5000, set: { connectionErrors: 1 } }], 1000)
  const flow = circuitBreaker.diagrams.find(({ key }) => circuitBreaker.partRegistry.diagrams[key]?.kind === 'flow')!
  const next = () =>
    session.handle({ id: 0, kind: 'transition', diagram: { key: flow.key, compact: false }, budget: Infinity }).step!
  const first = next()
  const second = next()
  expect(second.arrows).not.toEqual(first.arrows)
  expect(second.position.time).toBeGreaterThanOrEqual(5000)
  expect(second.skipped).toBeGreaterThan(5)
})

test('the state strip is not green while the caption reports failures', () => {
  const session = openPlay(circuitBreaker, [{ at: 5000, set: { connectionErrors: 0.2 } }], 20_000, { tripRate: 1 })
  const { detail } = session.handle({ id: 0, kind: 'inspect', detail: { from: 0, to: 20_000, points: 100 } })
  const shown = markHarm({ machine: getMainStateMachine(circuitBreaker), spans: detail!.spans }, detail!.harms)
  const [healthy, harmed] = shown.spans.filter(({ state }, index) => state !== shown.spans[index - 1]?.state)
  expect([healthy, harmed].map((span) => stateLabel(shown.machine, span!.state))).toEqual([
    'Closed',
    'Closed · warning',
  ])
  expect(harmed!.from).toBeGreaterThan(5000)
})

test('two compared numbers are printed with enough digits to differ', () => {
  expect(formatApart(0.8004, 0.8, 'share')).not.toBe(formatApart(0.8, 0.8004, 'share'))
  expect(formatApart(0.97, 0.8, 'share')).toBe('97%')
})
