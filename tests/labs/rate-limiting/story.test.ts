import { expect, test } from 'vitest'
import { askLastBeat, openLink, tellLink } from '../../explain/ask-beats.ts'

test('an overload lasts although the load is below its peak', async () => {
  const { beats } = await tellLink(
    '#/rate-limiting/play?limiting=false&backendLimit=30&acts=3000:background=200;7000:background=100&at=15000',
  )
  expect(beats.at(-1)).toMatchObject({ title: 'The backend is overloaded.', tone: 'failed' })
  expect(beats.map(({ title }) => title)).not.toContain('The limiter checks each call.')
})

test('a limiter that rejects nothing is not said to raise the peak load', async () => {
  const link =
    '#/rate-limiting/play?patternRate=2&patternSpread=9000&patternEvery=40000&background=0.18&window=30000&refill=0.4' +
    '&backendTime=4000&backendTimeout=20000&acts=84560:patternCalls=2;88020:patternCalls=7&at=109490'
  const { lab, scenario, time } = await openLink(link)
  const { kind, text } = await askLastBeat(lab, scenario, time, await tellLink(link))
  expect(kind, text).toBe('noGain')
})
