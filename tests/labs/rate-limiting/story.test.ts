import { expect, test } from 'vitest'
import { tellLink } from '../../explain/ask-beats.ts'

test('an overload lasts although the load is below its peak', async () => {
  const { beats } = await tellLink(
    '#/rate-limiting/play?limiting=false&backendLimit=30&acts=3000:background=200;7000:background=100&at=15000',
  )
  expect(beats.at(-1)).toMatchObject({ title: 'The backend is overloaded.', tone: 'failed' })
  expect(beats.map(({ title }) => title)).not.toContain('The limiter checks each call.')
})
