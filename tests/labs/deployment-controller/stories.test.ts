import { expect, test } from 'vitest'
import { readLinkTexts } from '../link-texts.ts'
import { readToldText } from '../told-text.ts'

test('a faulty version that is progressing after a rollback is said to be released again', async () => {
  const phases = new Set()
  for (let time = 100_000; time <= 140_000; time += 10_000) {
    const { caption } = await readLinkTexts(`#/deployment-controller/play?acts=44000:breakVersion&at=${time}`)
    phases.add(caption.data!['phase'])
    expect(caption.text).toContain('keeps being **rolled back and released again**')
  }
  expect(phases).toContain('retrying')
})

test('a version that has been fixed is not said to keep being rolled back', async () => {
  const { caption } = await readLinkTexts(
    '#/deployment-controller/play?acts=95568:newErrors=0.9;128236:breakVersion;173722:fixVersion&at=206662',
  )
  expect(caption.text).toContain('was **rolled back and released again**')
})

test('max unavailable is named when it leaves no pod ready', async () => {
  const settings = 'replicas=1&arrivalRate=10&strategy=rolling&unavailable=1&minReady=120000'
  const { outcome, story, why } = await readLinkTexts(
    `#/deployment-controller/play?${settings}&acts=10000:release&at=13000`,
  )
  expect(outcome.text).toContain('no ready pod')
  expect(story).not.toContain('more requests than they can serve')
  expect(why).toContain('“Max unavailable” of 100% let the only old pod stop before the new one was ready.')
})

test('overload is blamed for a rollback that it caused', async () => {
  const told = await readToldText('#/deployment-controller/play?acts=90000:arrivalRate=400&at=140000')
  expect(told).toContain('It was only overloaded')
})

test('overload is not blamed alone if the version’s own errors failed a check', async () => {
  const told = await readToldText(
    '#/deployment-controller/play?acts=165600:breakVersion;171000:fixVersion;174500:arrivalRate=400&at=200000',
  )
  expect(told).toContain('failed checks still count')
  expect(told).not.toContain('only overloaded')
})

test('a release is not blamed for an overload that preceded it', async () => {
  const told = await readToldText(
    '#/deployment-controller/play?releaseGap=0&acts=1000:arrivalRate=400;20000:arrivalRate=20;30000:release&at=400000',
  )
  expect(told).toContain('Failures affected')
})

test('a release that finished after an action is not told as the state at that action', async () => {
  const { outcome } = await readLinkTexts('#/deployment-controller/play?acts=89993:pause=1000&at=127000')
  expect(outcome.title).toBe('A release has since finished.')
})
