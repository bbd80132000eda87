// @vitest-environment happy-dom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { beforeEach, expect, test, vi } from 'vitest'
import { CaptionBar } from '../../../../../src/app/features/play/stage/CaptionBar.tsx'
import { useSession } from '../../../../../src/app/state/session/session.ts'
import { findViewTab } from '../../../../../src/contract/display/layout.ts'
import { circuitBreaker as lab } from '../../../../../src/labs/circuit-breaker/lab.ts'
import { openPlay } from '../../../../explain/play.ts'

/** It has 60 characters, which take three seconds to read. */
const FIRST = 'The breaker is closed, and all 4 calls a second get through.'
const frame = openPlay(lab, [], 0).handle({ id: 0, kind: 'inspect' })
const page = document.createElement('main')

function show(kind: string, text: string, playing = true): void {
  act(() => useSession.setState({ lab, playing, frame: { ...frame, caption: { ...frame.caption, kind, text } } }))
}

function hearAfter(duration: number): string {
  act(() => void vi.advanceTimersByTime(duration))
  return page.querySelector('[aria-live]')!.textContent
}

beforeEach(async () => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true })
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
  const root = createRoot(page)
  show('closed', FIRST)
  act(() => root.render(<CaptionBar tab={findViewTab(lab, undefined)} />))
  await act(() => vi.dynamicImportSettled())
  hearAfter(200)
  return () => {
    act(() => root.unmount())
    vi.useRealTimers()
  }
})

test('a new condition is announced once the previous sentence has been read', () => {
  show('open', 'The breaker is **open**.')
  expect(hearAfter(2800)).toBe(FIRST)
  expect(hearAfter(200)).toBe('The breaker is open.')
})

test('a caption says “a moment ago” only while it is out of date', () => {
  const readCaption = () => page.querySelector('.caption-text > p')!.textContent.replaceAll('\u00a0', ' ')
  act(() => useSession.setState((state) => ({ frame: { ...state.frame!, captionAt: 0 } })))
  expect(readCaption()).toBe(`${FIRST} A moment ago`)
  show('closed', FIRST)
  expect(readCaption()).toBe(FIRST)
})
