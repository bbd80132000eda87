import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type DisplayedCaption,
  type FrameCaption,
  pinCaption,
  updateCaption,
} from '../../../src/app/state/session/displayed-caption.ts'

type Content = Omit<FrameCaption, 'time'>

const healthy = (calls: number): Content => ({ state: 'closed', tone: 'fine', text: `${calls} calls were allowed.` })
const failing: Content = { state: 'closed', tone: 'caution', text: '2 of the last 10 calls failed.' }
const opened: Content = { state: 'open', tone: 'failed', text: 'The breaker **opened**.' }
const probing: Content = { state: 'halfOpen', tone: 'caution', text: 'The breaker is probing.' }

/** Plays captions, keyed by time, at normal speed and returns what is displayed after each. */
function play(captions: Readonly<Record<number, Content>>, initial?: DisplayedCaption): readonly DisplayedCaption[] {
  let shown = initial
  return Object.entries(captions).map(([time, caption]) => {
    shown = updateCaption(shown, { ...caption, time: Number(time) }, Number(time), true)
    return shown
  })
}

test('a state change or a more severe caption is displayed immediately', () => {
  expect(play({ 0: healthy(1), 10: failing, 20: opened, 30: probing })).toMatchObject([
    healthy(1),
    failing,
    opened,
    probing,
  ])
})

test('otherwise a caption stays for three seconds, marked with its time, and the latest one follows', () => {
  const shown = play({ 100: failing, 3099: healthy(1), 3100: healthy(2) })
  expect(shown).toMatchObject([failing, { ...failing, outdated: true, time: 100 }, healthy(2)])
  expect(shown[2]?.outdated).toBeUndefined()
})

test('figures follow every frame, including from singular to plural', () => {
  const single = { ...healthy(1), text: '1 call was allowed.' }
  expect(play({ 0: single, 16: healthy(2), 32: healthy(3) })).toMatchObject([single, healthy(2), healthy(3)])
})

test('a system’s caption keeps up with its metrics, whatever it says', () => {
  const live = (text: string): Content => ({ state: 'healthy', tone: 'fine', text, isLive: true })
  const shown = play({ 10: live('No request has completed so far.'), 260: live('All requests succeeded so far.') })
  expect(shown[1]).toMatchObject({ text: 'All requests succeeded so far.', time: 260 })
  expect(shown[1]?.outdated).toBeUndefined()
})

test('pausing or rewinding displays the current caption immediately', () => {
  const [shown] = play({ 100: failing })
  expect(updateCaption(shown, { ...healthy(1), time: 110 }, 110, false)).toMatchObject(healthy(1))
  expect(updateCaption(shown, { ...healthy(1), time: 50 }, 110, true)).toMatchObject(healthy(1))
})

test('a pinned instruction stays for six seconds', () => {
  const pinned = pinCaption('Press Restore backend.', 0)
  expect(play({ 5999: opened, 6000: opened }, pinned)).toMatchObject([pinned, opened])
})

test('the displayed caption always describes the current state', () => {
  const caption = fc.constantFrom(healthy(1), healthy(2), failing, opened, probing)
  fc.assert(
    fc.property(fc.dictionary(fc.nat(10_000).map(String), caption), (captions) => {
      expect(play(captions).map(({ state }) => state)).toEqual(Object.values(captions).map(({ state }) => state))
    }),
  )
})
