import { GIFEncoder, nearestColorIndex, type Palette, quantize } from 'gifenc'
import type { Millis } from '../../../../base/units.ts'

/** Small enough for a chat message or a pull request. */
const MAX_BYTES = 3_000_000
/** The last of a GIF's 256 colours marks a pixel that has not changed. */
const UNCHANGED = 255
/** The most frequent colours are those of flat areas. They stay exact, or a moving marker would leave a trail. */
const EXACT_COLOURS = 64
/** The disposal method that leaves a frame in place under the next. */
const KEEP_FRAME = 1
/** Browsers delay a repeated timer by 4 ms, which is about as long as a frame takes to encode. */
const FRAMES_PER_TASK = 6

export interface ClipFrames {
  readonly width: number
  readonly height: number
  /** RGBA pixels. */
  readonly frames: readonly ArrayBuffer[]
  /** How long each frame is shown. */
  readonly delays: readonly Millis[]
}

/** Encodes a looping GIF. If it is too large, frames are left out, but none that is held, and the duration stays. */
export async function encodeGif(clip: ClipFrames, signal: AbortSignal, maxBytes = MAX_BYTES): Promise<ArrayBuffer> {
  const palette = await choosePalette(clip, signal)
  let stride = 1
  for (;;) {
    const gif = await encodeEvery(stride, clip, palette, signal)
    if (gif.byteLength <= maxBytes) return gif
    if (stride >= clip.frames.length) throw new Error('the view has too much detail for a GIF')
    stride = Math.ceil((stride * gif.byteLength) / maxBytes)
  }
}

/** Lets the page respond after every few frames, and stops there if the user has cancelled. */
async function yieldToPage(frame: number, signal: AbortSignal): Promise<void> {
  if (frame % FRAMES_PER_TASK === 0) await new Promise((resolve) => setTimeout(resolve))
  signal.throwIfAborted()
}

const toRgb = (pixel: number): readonly number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255]

/** Visits the pixels that differ from the previous frame. Most of a view stands still, so these are few. */
function forEachChange(
  frame: ArrayBuffer,
  previous: ArrayBuffer | undefined,
  visit: (pixel: number, position: number) => void,
): void {
  const pixels = new Int32Array(frame)
  const before = previous && new Int32Array(previous)
  for (let position = 0; position < pixels.length; position += 1) {
    if (!before || pixels[position] !== before[position]) visit(pixels[position]!, position)
  }
}

async function choosePalette({ frames }: ClipFrames, signal: AbortSignal): Promise<Palette> {
  const counts = new Map<number, number>()
  for (const [index, frame] of frames.entries()) {
    forEachChange(frame, frames[index - 1], (pixel) => counts.set(pixel, (counts.get(pixel) ?? 0) + 1))
    await yieldToPage(index, signal)
  }
  const colours = [...counts].sort(([, a], [, b]) => b - a).map(([pixel]) => pixel)
  const others = new Uint8Array(Int32Array.from(colours.slice(EXACT_COLOURS)).buffer)
  const approximated = others.length > 0 ? quantize(others, UNCHANGED - EXACT_COLOURS) : []
  return [...colours.slice(0, EXACT_COLOURS).map(toRgb), ...approximated]
}

async function encodeEvery(
  stride: number,
  { width, height, frames, delays }: ClipFrames,
  palette: Palette,
  signal: AbortSignal,
): Promise<ArrayBuffer> {
  const gif = GIFEncoder()
  const nearest = new Map<number, number>()
  const shortest = Math.min(...delays)
  const kept = [...frames.keys()].filter((index) => index % stride === 0 || delays[index]! > shortest)
  let previous: ArrayBuffer | undefined
  for (const [order, index] of kept.entries()) {
    const frame = frames[index]!
    const indexes = new Uint8Array(width * height).fill(UNCHANGED)
    forEachChange(frame, previous, (pixel, position) => {
      if (!nearest.has(pixel)) nearest.set(pixel, nearestColorIndex(palette, toRgb(pixel)))
      indexes[position] = nearest.get(pixel)!
    })
    gif.writeFrame(indexes, width, height, {
      ...(!previous && { palette: Array.from({ length: UNCHANGED + 1 }, (_, slot) => palette[slot] ?? [0, 0, 0]) }),
      delay: delays.slice(index, kept[order + 1]).reduce((sum, delay) => sum + delay),
      transparent: previous !== undefined,
      transparentIndex: UNCHANGED,
      dispose: KEEP_FRAME,
    })
    previous = frame
    await yieldToPage(order, signal)
  }
  gif.finish()
  return gif.bytes().buffer
}
