import { decode, decodeFrames } from 'modern-gif'
import { describe, expect, test } from 'vitest'
import { planClip, suggestClipRange } from '../../../../../src/app/features/sharing/capture/clip-plan.ts'
import { encodeGif, type Film } from '../../../../../src/app/features/sharing/capture/gif.ts'
import { resolveViewport } from '../../../../../src/app/features/sharing/capture/page-styles.ts'

const suggest = (times: readonly number[], now: number, speed = 1) =>
  suggestClipRange({ acts: times.map((at) => ({ at, set: { rate: at } })), now, speed })

describe('the suggested range', () => {
  test('starts shortly before the last change', () => {
    expect(suggest([3000, 20_000], 40_000)).toEqual({ from: 18_000, to: 28_000 })
  })

  test('treats a drag as one change, and ignores faults that are still to come', () => {
    expect(suggest([20_000, 20_400, 20_900, 50_000], 30_000)).toEqual({ from: 18_000, to: 28_000 })
  })

  test('ends at the present if nothing was changed, and never starts before the run', () => {
    expect(suggest([], 42_000)).toEqual({ from: 32_000, to: 42_000 })
    expect(suggest([500], 12_000)).toEqual({ from: 0, to: 10_000 })
  })

  test('is ten seconds of playback at any speed', () => {
    expect(suggest([600_000], 900_000, 20)).toEqual({ from: 560_000, to: 760_000 })
  })

  test('ends exactly where the run is paused, if the change was recent', () => {
    expect(suggest([14_000], 15_000)).toEqual({ from: 5000, to: 15_000 })
    expect(suggest([500], 1000)).toEqual({ from: 0, to: 1000 })
    expect(suggest([], 0)).toEqual({ from: 0, to: 0 })
    expect(planClip(suggest([20_000], 21_234.56), 1).times.at(-1)).toBe(21_234.56)
  })
})

test('a clip has ten frames per second, and a long range plays faster instead of longer', () => {
  expect(planClip({ from: 1000, to: 1600 }, 2)).toEqual({ speed: 2, times: [1000, 1200, 1400, 1600] })
  expect(planClip({ from: 0, to: 10 }, 1).times).toEqual([0, 10])
  const { speed, times } = planClip({ from: 0, to: 60_000 }, 1)
  expect([speed, times.length, times.at(-1)]).toEqual([6, 101, 60_000])
})

/** Frames in which most pixels change. */
function createBusyFilm(): Film {
  const size = 48
  const frames = Array.from({ length: 9 }, (_, frame) => {
    const shade = (index: number): number => ((((index >> 2) + frame) * ((index >> 2) + 7) * 31) % 13) * 20
    return Uint8ClampedArray.from({ length: size * size * 4 }, (_, index) => (index % 4 === 3 ? 255 : shade(index)))
      .buffer
  })
  return { width: size, height: size, frames, interval: 100 }
}

test('a GIF that is too large loses frames, but keeps its duration and its last frame', async () => {
  const { signal } = new AbortController()
  const delays = (gif: ArrayBuffer): readonly number[] => decode(gif).frames.map(({ delay }) => delay)
  const whole = await encodeGif(createBusyFilm(), signal)
  expect(delays(whole)).toEqual([100, 100, 100, 100, 100, 100, 100, 100, 1500])
  const limit = whole.byteLength * 0.8
  const small = await encodeGif(createBusyFilm(), signal, limit)
  expect(small.byteLength).toBeLessThanOrEqual(limit)
  expect(delays(small)).toEqual([200, 200, 200, 200, 1500])
  expect(decodeFrames(small).at(-1)?.data).toEqual(new Uint8ClampedArray(createBusyFilm().frames.at(-1)!))
  await expect(encodeGif(createBusyFilm(), signal, 100)).rejects.toThrow('too much detail')
  await expect(encodeGif(createBusyFilm(), AbortSignal.abort(new Error('cancelled')))).rejects.toThrow('cancelled')
})

test('an image uses the media queries and viewport units of the window, not its own', () => {
  const css = '@media (width<=699px){a{height:calc(100dvh - 8px)}}@media print{.h2vw{width:2.5vw}}'
  expect(resolveViewport(css, (query) => query.includes('699'), 400, 800)).toBe(
    '@media all{a{height:calc(800px - 8px)}}@media not all{.h2vw{width:10px}}',
  )
})
