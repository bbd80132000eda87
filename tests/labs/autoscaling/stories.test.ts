import { expect, test } from 'vitest'
import { readLinkTexts } from '../link-texts.ts'

test('the outcome and Why name a cooldown that blocks scaling', async () => {
  const { outcome, why } = await readLinkTexts(
    '#/autoscaling/play?acts=29000:cooldownUp=600000;71000:rate=2000&at=270000',
  )
  expect(outcome.text).toContain('The cooldown of 10 min blocks scaling')
  expect(why).toMatch(/cooldown”? of 10 min/)
})

test('the story credits the new instances that ended an overload', async () => {
  const { outcome, story } = await readLinkTexts('#/autoscaling/play?acts=42000:rate=1500&at=200000')
  expect(story).toMatch(/scaled up.*the capacity covers the load again, but the queue has yet to drain/)
  expect(outcome.tone).toBe('fine')
})

test('the story credits the end of a surge that no new instance met', async () => {
  const { story } = await readLinkTexts('#/autoscaling/play?startUp=150000&acts=30000:surge&at=130000')
  expect(story).toContain('**surge has ended**')
})

test('Why names the stabilization window of a flapping HPA', async () => {
  const { caption, why } = await readLinkTexts(
    '#/autoscaling/play?policy=hpa&hpaDownWindow=0&metricNoise=0.2&acts=30000:rate=900&at=600000',
  )
  expect(caption.kind).toBe('flapping')
  expect(why).toContain('“Scale-down stabilization” window of 0')
})

test('a load above the capacity is trouble before a queue has formed', async () => {
  const { caption } = await readLinkTexts('#/autoscaling/play?acts=31000:rate=760&at=31100')
  expect(caption).toMatchObject({ kind: 'overloaded', tone: 'caution' })
})

test('a step from before a crash is not told after it', async () => {
  const acts = '48700:rate=800;51200:rate=1200;58200:rate=1550;80400:rate=1200;83300:rate=480;105600:outage'
  for (const at of [107_000, 112_000, 121_800]) {
    const { caption } = await readLinkTexts(`#/autoscaling/play?s=6&acts=${acts}&at=${at}&end`)
    expect(caption.text).not.toMatch(/crash.*scaled up/)
  }
})

test('an outcome without failures counts the slow requests', async () => {
  const { outcome } = await readLinkTexts('#/autoscaling/play?acts=30000:outage&at=90000')
  expect(outcome.text).toMatch(/\d,\d{3} requests have been slow since this fault\.$/)
})

test('counts of instances say whether they include those that are starting', async () => {
  const { story } = await readLinkTexts('#/autoscaling/play?acts=30000:rate=2800;73000:outage&at=75000')
  expect(story).toMatch(/has 5 serving, with more starting.*left 1 of 7 instances/)
})
