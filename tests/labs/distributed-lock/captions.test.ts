import { expect, test } from 'vitest'
import { distributedLock } from '../../../src/labs/distributed-lock/lab.ts'
import { watchPlay } from '../watch-play.ts'

/** Returns the captions that report an expiry after the holder was interrupted. */
function listExpiries(act: string) {
  const at = watchPlay(distributedLock, {}, { at: 3500, do: act })
  return Array.from({ length: 100 }, (_, tenth) => at(3.5 + tenth / 10).caption).filter(({ kind }) => kind === 'expiry')
}

test('the next holder’s write is not told as a late write of the client whose lease expired', () => {
  const expiries = listExpiries('crash')
  expect(expiries.length).toBeGreaterThan(20)
  expect(expiries.filter(({ text }) => text.includes('late write'))).toEqual([])
})
