import { expect, test } from 'vitest'
import { tellLink } from '../../explain/ask-beats.ts'

test('a request that is shed at the concurrency limit is not said to have failed the token check', async () => {
  const { beats } = await tellLink(
    '#/api-gateway/play?maxRequests=20&tryTimeout=30000&timeout=30000&acts=5000:backend2=silent&at=25000',
  )
  const story = beats.map(({ text }) => text).join(' ')
  expect(story).toContain('because the gateway was at its limit of 20 concurrent requests')
  expect(story).not.toContain('token')
})
