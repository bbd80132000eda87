import { expect, test } from 'vitest'
import { askLastBeat, openLink, tellLink } from '../../explain/ask-beats.ts'
import { readLinkTexts } from '../link-texts.ts'
import { readToldText } from '../told-text.ts'

test('a pool that waits for its cooldown is not said to wait for a reading', async () => {
  const { outcome, why } = await readLinkTexts(
    '#/hysteresis/play?hold=180000&acts=5000:fills;20000:level=0.3&at=100000',
  )
  expect(why).toContain('The pool stays on until its cooldown of 3 min ends.')
  expect(why).not.toContain('readings fall below')
  expect(outcome.text).toContain('cooldown of 3 min')
})

test('a threshold that single readings keep crossing is not said to be uncrossed', async () => {
  const told = await readToldText('#/hysteresis/play?acts=3000:inARow=10;4000:level=0.72&at=20000')
  expect(told).toContain('the latest reading did not cross')
})

test('an average is not quoted as one reading', async () => {
  const told = await readToldText('#/hysteresis/play?averaged=5&acts=3000:level=0.9&at=20000')
  expect(told).toContain('A mean reading of')
})

test('hysteresis alone is not credited with an outlier that debouncing ignored', async () => {
  const link = '#/hysteresis/play?inARow=9&acts=27158:wild&at=43289'
  const { lab, scenario, time } = await openLink(link)
  const story = await tellLink(link)
  expect(story.beats.at(-1)?.text).toContain('against 2 with an unfiltered threshold')
  expect((await askLastBeat(lab, scenario, time, story)).text).toContain('the switch’s other filters')
})

test('a comparison says how far it counts if the story has more changes for the other run', async () => {
  const link = '#/hysteresis/play?inARow=8&acts=2374800:wild&at=2887920'
  const { lab, scenario, time } = await openLink(link)
  expect((await askLastBeat(lab, scenario, time, await tellLink(link))).text).toContain('This counts up to')
})
