import { expect, test } from 'vitest'
import { askBeats, openLink, playForBeats, tellLink } from '../../explain/ask-beats.ts'

test.each([
  ['arrivalRate=1000&at=30000', 'overloadCycle', 'The backend cannot keep up.'],
  ['backend=slow&slowFactor=2&workers=10&at=9000', 'closed+strained', 'The backend is slow.'],
])('the caption and the outcome word one condition after %s', async (change, kind, title) => {
  const { lab, scenario, time } = await openLink(`#/circuit-breaker/play?acts=3000:${change}`)
  const session = await playForBeats(lab, scenario, time)
  const { caption } = session.handle({ id: 0, kind: 'inspect' })
  expect(caption.kind).toBe(kind)
  expect(askBeats(session).beats.at(-1)).toMatchObject({ title, tone: caption.tone })
})

test.each([
  [0, true],
  [1, false],
])('with connection errors at %d, the full load is said to reopen the breaker: %s', async (errors, isBlamed) => {
  // The errors begin while the last probe is under way.
  const { beats } = await tellLink(
    '#/circuit-breaker/play?arrivalRate=0.4&retryBackoff=2000&openWait=50000&callTimeout=15000&serviceTime=4000' +
      `&acts=99100:arrivalRate=1;102300:arrivalRate=4;165000:connectionErrors=${errors}&at=190000`,
  )
  expect(beats.some(({ title }) => title === 'The full load was too much.')).toBe(isBlamed)
})
