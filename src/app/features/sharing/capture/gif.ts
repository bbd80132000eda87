import { encode } from 'modern-gif'
import type { Millis } from '../../../../base/units.ts'

/** Small enough for a chat message or a pull request. */
const MAX_BYTES = 3_000_000
/** The last frame stays longer, so that its caption can be read and the loop has a visible end. */
const FINAL_PAUSE: Millis = 1500

export interface Film {
  readonly width: number
  readonly height: number
  /** RGBA pixels. */
  readonly frames: readonly ArrayBuffer[]
  readonly interval: Millis
}

/** Encodes a looping GIF. If it is too large, frames are left out, and the duration stays the same. */
export async function encodeGif(film: Film, maxBytes = MAX_BYTES): Promise<ArrayBuffer> {
  let stride = 1
  for (;;) {
    const gif = await encodeEvery(stride, film)
    if (gif.byteLength <= maxBytes) return gif
    if (stride >= film.frames.length) throw new Error('the view has too much detail for a GIF')
    stride = Math.ceil((stride * gif.byteLength) / maxBytes)
  }
}

function encodeEvery(stride: number, { width, height, frames, interval }: Film): Promise<ArrayBuffer> {
  const last = frames.length - 1
  const kept = frames.flatMap((data, index) => {
    if (index === last) return [{ data, delay: FINAL_PAUSE }]
    return index % stride === 0 ? [{ data, delay: interval * Math.min(stride, last - index) }] : []
  })
  // The frames are opaque, so blending each pixel with a background would only cost time.
  return encode({ width, height, frames: kept, premultipliedAlpha: true })
}
