import { expect, test } from 'vitest'
import { averageResults } from '../../../src/app/features/challenges/averages.ts'
import { runChallenge } from '../../../src/experiment/challenge.ts'
import { oscillation } from '../../../src/labs/oscillation/lab.ts'

const challenge = oscillation.challenges.find(({ key }) => key === 'quick')
const defaults = Object.fromEntries(Object.entries(oscillation.params).map(([name, param]) => [name, param.default]))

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
  let settings = { ...defaults, ...start }
  const check = () => challenge.seeds.map((seed) => runChallenge(oscillation, challenge, settings, seed))
  let results = check()
  expect(results.some(({ passed }) => !passed)).toBe(true)
  for (let attempt = 0; attempt < 12 && results.some(({ passed }) => !passed); attempt += 1) {
    settings = { ...settings, ...follow(challenge.advise(averageResults(challenge, results), settings), settings) }
    results = check()
  }
  expect(
    results.filter(({ passed }) => !passed),
    JSON.stringify(settings),
  ).toEqual([])
})
