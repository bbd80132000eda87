import { expect, test } from 'vitest'
import { readStatus } from '../../../src/explain/caption.ts'
import { startRun } from '../../contract/running.ts'
import { openLink, tellLink } from '../../explain/ask-beats.ts'

const LONG_JOBS =
  '#/distributed-lock/play?ttl=30000&heartbeat=10000&workTime=300000&thinkTime=60000&acquireTimeout=10000' +
  '&fencing=none&writes=5&acts=120000:cut'

test('accepted stale writes stay the condition while the storage can accept more', async () => {
  const { lab, scenario, time } = await openLink(`${LONG_JOBS}&at=345000`)
  const run = startRun(lab, scenario)
  run.advance({ time, event: Infinity })
  expect(readStatus(lab, run)).toMatchObject({ mainKind: 'corrupted', data: { conflicts: 2 }, tone: 'failed' })
})

test('a story that ends while a client works without its lock says so', async () => {
  const { beats } = await tellLink(`${LONG_JOBS}&at=200000`)
  expect(beats.at(-1)!.text).toBe(
    'Client 3 **thinks it holds** a lock that it has lost. No writes have conflicted so far.',
  )
})

test.each([
  ['4580:ttl=200&at=9000', /a TTL that ended before its next heartbeat/],
  ['4360:workTime=10000&at=16000', /gave up\*\*\. Client \d held it/],
])('the story of %s names what cost a client its lock or its turn', async (acts, told) => {
  const { beats } = await tellLink(`#/distributed-lock/play?acts=${acts}`)
  expect(beats.map(({ text }) => text).join(' ')).toMatch(told)
})

test('a chapter that ends between two expiries counts the locks that were lost', async () => {
  const { beats } = await tellLink(
    '#/distributed-lock/play?thinkTime=15000&workTime=8000&ttl=15000&acquireTimeout=50000&heartbeat=5000&latency=400' +
      '&answerTimeout=3000&margin=200&acts=60000:ttl=6000;160000:ttl=15000&at=200000',
  )
  expect(beats.map(({ text }) => text).join(' ')).toMatch(/\d+ locks have been \*\*lost while in use/)
})

test('a client that pauses before its grant arrives is not said to have used the lock', async () => {
  const { beats } = await tellLink(
    '#/distributed-lock/play?thinkTime=90000&workTime=48000&ttl=90000&acquireTimeout=300000&backoffBase=3000' +
      '&backoffLongest=48000&answerTimeout=18000&heartbeat=30000&writeDelay=300&margin=1200&latency=2400' +
      '&pauseTime=150000&acts=337680:pause;418680:pauseRate=0.000833;434640:pauseRate=0.002167;455280:pauseRate=0.003' +
      '&at=760000',
  )
  expect(beats.map(({ text }) => text).join(' ')).toContain('Client 1 was paused before it could use its lock')
})
