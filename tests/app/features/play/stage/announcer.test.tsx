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

beforeEach(() => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true })
  vi.useFakeTimers()
  const root = createRoot(page)
  show('closed', FIRST)
  act(() => root.render(<CaptionBar tab={findViewTab(lab, undefined)} />))
  hearAfter(2000)
  return () => {
    act(() => root.unmount())
    vi.useRealTimers()
  }
})

test('a new condition is announced once the previous sentence has been read', () => {
  show('open', 'The breaker is **open**.')
  expect(hearAfter(2999)).toBe(FIRST)
  expect(hearAfter(1)).toBe('The breaker is open.')
})

test('new figures in the same condition are announced only after a pause', () => {
  const updated = FIRST.replace('4', '5')
  show('closed', updated)
  expect(hearAfter(10_000)).toBe(FIRST)
  show('closed', updated, false)
  expect(hearAfter(2000)).toBe(updated)
})

test('a caption says “a moment ago” only while it is out of date', () => {
  const readCaption = () => page.querySelector('.caption-text > p')!.textContent.replaceAll('\u00a0', ' ')
  act(() => useSession.setState((state) => ({ frame: { ...state.frame!, captionAt: 0 } })))
  expect(readCaption()).toBe(`${FIRST} A moment ago`)
  show('closed', FIRST)
  expect(readCaption()).toBe(FIRST)
})
