import { expect, test } from 'vitest'
import { readLinkTexts } from '../link-texts.ts'

test('Why names the integral term where the same gain and delay settle without it', async () => {
  const read = (rule: string) =>
    readLinkTexts(`#/oscillation/play?rule=${rule}&integralTime=5&delay=2000&gain=0.1&acts=10000:more&at=120000`)
  expect((await read('sum')).why).toMatch(/integral term.*5 evaluations.*2 s late/)
  expect((await read('share')).caption.kind).toBe('settled')
})
