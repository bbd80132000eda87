import { expect, test } from 'vitest'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { findChallengeTask } from '../../../src/course/model/challenge-task.ts'
import { oscillation } from '../../../src/labs/oscillation/lab.ts'

const task = await findChallengeTask(oscillation, 'challenge-quick')

/** Makes the change that the advice asks for, by a modest amount. */
function follow(advice, { gain, integralTime, derivativeTime }) {
  if (advice.includes('PID')) return { rule: 'trend', derivativeTime: Math.max(1, derivativeTime) }
  if (advice.includes('Shorten “Derivative time”')) return { derivativeTime: derivativeTime - 1 }
  if (advice.includes('Lower “Gain”')) return { gain: gain * 0.8 }
  if (advice.includes('Raise “Gain”')) return { gain: gain * 1.15 }
  return { integralTime: Math.round(integralTime * (advice.includes('Lengthen') ? 1.5 : 0.75)) }
}

test.each([
  {},
  { rule: 'sum', gain: 0.08, integralTime: 50 },
  { rule: 'trend', gain: 0.16, integralTime: 50 },
  { rule: 'trend', gain: 0.1, integralTime: 200, derivativeTime: 1 },
  { rule: 'trend', gain: 0.2, integralTime: 80, derivativeTime: 4 },
])('following the advice solves the first challenge from %o', (start) => {
  let settings = { ...task.starter, ...start }
  let verdict = checkTask(oscillation, task, settings)
  expect(verdict.passed).toBe(false)
  for (let attempt = 0; attempt < 12 && !verdict.passed; attempt += 1) {
    settings = { ...settings, ...follow(verdict.text, settings) }
    verdict = checkTask(oscillation, task, settings)
  }
  expect(verdict.passed, JSON.stringify(settings)).toBe(true)
})
