import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { type SeedResult, TrialResults } from '../../../../../src/app/features/play/sweep/TrialResults.tsx'
import { oscillation } from '../../../../../src/labs/oscillation/lab.ts'

test.each([
  [{ atMost: 340 }, 340.2, false, 'just over 340'],
  [{ atLeast: 340 }, 339.8, false, 'just under 340'],
  [{ atMost: 340 }, 339.8, true, '340'],
  [{ atMost: 340 }, 352, false, '352'],
])('with the goal %o, %d is shown with its side of the limit', (bound, value, passed, text) => {
  const results = [{ seed: 1, passed, goals: [{ probe: 'off', value, passed }] }] as unknown as SeedResult[]
  const goal = { probe: 'off', ...bound }
  const html = renderToStaticMarkup(<TrialResults lab={oscillation} goal={goal} seedResults={results} showLabel />)
  expect(html).toContain(`<b>${text}</b>`)
})
