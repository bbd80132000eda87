import { expect, test } from 'vitest'
import { trafficShaper as lab } from '../../../src/labs/traffic-shaper/lab.ts'
import { askWhy, openPlay } from '../../explain/play.ts'
import { readToldText } from '../told-text.ts'

test.each([
  [{ shapedTo: 1 }, '“Shaper rate” of 4 Mbit/s is more than the link carries'],
  [{ halfSpeed: true }, '“Shaper rate” of 3.6 Mbit/s is more than the link carries'],
  [{ shapedTo: 0 }, '“Shaper rate” is off'],
])('Why names the shaper that lets the modem fill with %j', (set, words) => {
  const { reasoning } = askWhy(openPlay(lab, [], 15_000, { modem: true, uploads: 4, ...set }))
  expect(reasoning!.join(' ')).toContain(words)
})

test('a delay within the limit is not blamed for calls that lost packets', async () => {
  const told = await readToldText('#/traffic-shaper/play?acts=2000:room=25;3000:mislabel&at=9000')
  expect(told).toContain('Voice calls degraded, because too many of their packets were lost')
})

test.each([
  ['during a burst', '1000:shaperBurst=90000000;3000:mislabel'],
  ['beside packet loss', '2000:uploads=15;3000:mislabel;3800:lostOnWay=0.01'],
])('mislabelling is named beside the starved video %s', async (_, acts) => {
  const told = await readToldText(`#/traffic-shaper/play?acts=${acts}&at=6000`)
  expect(told).toMatch(/“Video” traffic is \W*starved[^.]*\. Mislabelled traffic is queued as voice/)
})
