import { expect, test } from 'vitest'
import { askBeats, openLink, playForBeats } from '../../explain/ask-beats.ts'

test.each([
  ['late=limit&acts=3000:pause&at=7900', 'steady+throttling', 'Clients still hold back.'],
  ['acts=3000:arrivalRate=305&at=5000', 'steady+outpaced', 'Demand exceeds the capacity.'],
])('a short queue with %s is trouble in both the caption and the outcome', async (query, kind, title) => {
  const { lab, scenario, time } = await openLink(`#/feedback-loops/play?${query}`)
  const session = await playForBeats(lab, scenario, time)
  expect(session.handle({ id: 0, kind: 'inspect' }).caption).toMatchObject({ kind, tone: 'caution' })
  expect(askBeats(session).beats.at(-1)).toMatchObject({ title, tone: 'caution' })
})
