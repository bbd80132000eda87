// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { keepPaused } from '../../../src/app/state/run/keep-paused.ts'
import { useSession } from '../../../src/app/state/session/session.ts'

const open = (playing: boolean): void => useSession.setState({ playing, opened: { guided: false } })

test.each([
  [true, true],
  [true, false],
  [false, true],
])('a run with playing=%s is replaced during a pause, and the next one keeps its playing=%s', (before, after) => {
  open(before)
  const release = keepPaused()
  expect(useSession.getState().playing).toBe(false)
  open(after)
  expect(useSession.getState().playing).toBe(false)
  release()
  expect(useSession.getState().playing).toBe(after)
})
