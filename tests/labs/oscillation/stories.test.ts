import { expect, test } from 'vitest'
import { askLastBeat, openLink, tellLink } from '../../explain/ask-beats.ts'
import { readLinkTexts } from '../link-texts.ts'
import { readToldText } from '../told-text.ts'

test('Why names the integral term where the same gain and delay settle without it', async () => {
  const read = (rule: string) =>
    readLinkTexts(`#/oscillation/play?rule=${rule}&integralTime=5&delay=2000&gain=0.1&acts=10000:more&at=120000`)
  expect((await read('sum')).why).toMatch(/integral term.*5 evaluations.*2 s late/)
  expect((await read('share')).caption.kind).toBe('settled')
})

test('the controller is not blamed for a manual overshoot', async () => {
  const told = await readToldText(
    '#/oscillation/play?acts=5000:delay=3000;6000:more;11000:order(instances=1);16000:giveBack(instances=100)&at=18000',
  )
  expect(told).toContain('past the target: 67')
  expect(told).not.toContain('the controller removed too many')
})

test('the delay is not blamed alone for the overshoot of an integral term', async () => {
  const told = await readToldText('#/oscillation/play?rule=sum&acts=5000:delay=3000;6000:more&at=20000')
  expect(told).toContain('Old metrics and the integral term made the controller add too many.')
})

test('Why says that the count is at its limit if the controller could not act', async () => {
  const { why } = await readLinkTexts('#/oscillation/play?load=100&wait=20000&acts=587030:delay=50000&at=818500')
  expect(why).toContain('but the count was already at 200, its limit.')
})

test.each([
  [
    'acts=42300:gain=0.08;64700:load=1340;79300:more;100700:delay=6000;144700:delay=0&at=215000',
    /^(?!.*Metric delay).*Load/,
  ],
  [
    'acts=51200:gain=0.08;74500:load=1720;93900:more;112000:delay=2500;145600:delay=0;170900:usual&at=235000',
    /^(?!.*does harm).*Load/,
  ],
])('Why does not blame a delay that a low gain made harmless in %s', async (query, answer) =>
  expect((await readLinkTexts(`#/oscillation/play?${query}`)).why).toMatch(answer),
)

test('a comparison says why a few avoided rejections are no clear gain', async () => {
  const link = '#/oscillation/play?acts=60000:load=1020;65000:load=1000&at=90000'
  const { lab, scenario, time } = await openLink(link)
  const { text } = await askLastBeat(lab, scenario, time, await tellLink(link))
  expect(text).toContain('too small to count')
})
