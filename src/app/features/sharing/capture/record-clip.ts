import { replayRun } from '../../../state/run/replay.ts'
import { type ClipPlan, FRAME_INTERVAL } from './clip-plan.ts'
import { encodeGif, type Film } from './gif.ts'
import { createViewCamera, findView } from './view-camera.ts'

const CLIP_WIDTH = 800
/** A larger view is laid out at this size while it is recorded, because scaling it down would make its text illegible. */
const MAX_VIEW_SIZE = { maxWidth: `${CLIP_WIDTH}px`, maxHeight: '620px' }
/** The encoder holds all frames in memory. This limits the enlargement of a phone's narrow, tall view. */
const MAX_PIXELS = 600_000

const nextPaint = (): Promise<void> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))

/** Waits until the view has adapted to its size. That can take several rounds of measuring, or another drawing. */
async function waitForLayout(view: HTMLElement, signal: AbortSignal): Promise<void> {
  const maxRounds = 30
  let before = ''
  for (let round = 0; round < maxRounds && view.innerHTML !== before; round += 1) {
    before = view.querySelector('.diagram-wait') ? '' : view.innerHTML
    await nextPaint()
    await nextPaint()
    signal.throwIfAborted()
  }
}

/** Replays the run in the visible view, and takes a picture at each time of the plan. */
async function film(plan: ClipPlan, onProgress: (share: number) => void, signal: AbortSignal): Promise<Film> {
  const view = findView()
  const frames: ImageData[] = []
  Object.assign(view.style, MAX_VIEW_SIZE)
  try {
    await replayRun(plan.speed, signal, async (showAt) => {
      await showAt(plan.times[0] ?? 0)
      await waitForLayout(view, signal)
      const camera = await createViewCamera()
      const enlargement = Math.min(CLIP_WIDTH / camera.width, Math.sqrt(MAX_PIXELS / (camera.width * camera.height)))
      for (const time of plan.times) {
        await showAt(time)
        await nextPaint()
        const picture = await camera.take(Math.max(1, enlargement))
        frames.push(picture.getImageData(0, 0, picture.canvas.width, picture.canvas.height))
        onProgress(frames.length / plan.times.length)
      }
    })
  } finally {
    Object.assign(view.style, { maxWidth: '', maxHeight: '' })
  }
  const { width, height } = frames[0]!
  return { width, height, frames: frames.map(({ data }) => data.buffer), interval: FRAME_INTERVAL }
}

/** Records the visible view as a GIF. `onProgress` receives the share of frames taken; encoding follows at 1. */
export async function recordClip(
  plan: ClipPlan,
  onProgress: (share: number) => void,
  signal: AbortSignal,
): Promise<Blob> {
  const gif = await encodeGif(await film(plan, onProgress, signal), signal)
  return new Blob([gif], { type: 'image/gif' })
}
