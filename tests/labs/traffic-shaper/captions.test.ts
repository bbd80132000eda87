import { expect, test } from 'vitest'
import { trafficShaper as lab } from '../../../src/labs/traffic-shaper/lab.ts'
import { askWhy, openPlay } from '../../explain/play.ts'
import { readLinkTexts } from '../link-texts.ts'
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

test('the caption, the story and Why agree that loss degrades calls whose delay is within the limit', async () => {
  const { caption, outcome, why } = await readLinkTexts(
    '#/traffic-shaper/play?v=2&s=2&acts=3058:shapedTo=0.77;3180:shapedTo=0.53;3293:shapedTo=0.4;4118:uploads=1;' +
      '4290:uploads=2;4403:uploads=4;4503:uploads=6;4669:uploads=8;4805:uploads=9;4963:uploads=10;6017:mislabel;' +
      '8367:lostOnWay=0.006;8518:lostOnWay=0.024;8638:lostOnWay=0.048;8798:lostOnWay=0.074;8927:lostOnWay=0.098;' +
      '9037:lostOnWay=0.116;9179:lostOnWay=0.122&at=15033&end',
  )
  expect(outcome.text).toContain('too many of their packets were lost')
  expect(caption.text).toContain('by packet loss')
  expect(why).toContain('a good call needs 4. You raised “Packet loss”')
})
