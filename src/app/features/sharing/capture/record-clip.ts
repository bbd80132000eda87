import type { ComparisonBeat } from '../../../../worker/protocol.ts'
import { replayRun } from '../../../state/run/replay.ts'
import { requestIncident } from '../../../state/run/walkthrough/incident.ts'
import { useOtherRun } from '../../../state/session/other-run.ts'
import { useSession } from '../../../state/session/session.ts'
import type { TimeRange } from '../../../state/session/time-range.ts'
import { requestClipEnding } from './clip-ending.ts'
import {
  CLIP_LENGTH,
  type ClipCaption,
  type ClipPlan,
  keepThreeSentences,
  listDelays,
  planClip,
  selectClipBeats,
} from './clip-plan.ts'
import { type ClipFrames, encodeGif } from './gif.ts'
import { createSheet, type Sheet } from './sheet.tsx'
import { createViewCamera, findView, nextPaint, waitForLayout } from './view-camera.ts'

const CLIP_WIDTH = 800
/** The encoder holds all frames in memory. This limits the enlargement of a phone's narrow, tall view. */
const MAX_PIXELS = 900_000
/** The chart covers more playback than the longest clip, so that it is not empty in the first frame. */
const CHART_SPAN = 1.25 * CLIP_LENGTH

/** A comparison ends on its sentence. Another clip ends on its outcome, or else on the caption of its last frame. */
function listCaptions(
  { captions, hasEnding, times }: ClipPlan,
  view: HTMLElement,
  ending: ComparisonBeat | undefined,
): readonly ClipCaption[] {
  const frame = times.length - 1
  const sentence = ending?.text ?? view.querySelector('.comparison-sentence')?.textContent
  if (hasEnding && !sentence) return keepThreeSentences(captions)
  const last = sentence ? ({ text: sentence, tone: 'plain' } as const) : useSession.getState().frame?.caption
  return keepThreeSentences(last ? [...captions, { frame, text: last.text, tone: last.tone }] : captions)
}

/** Replays the run in the visible view, and takes a picture at each time of the plan. An ending has the last one. */
async function recordFrames(
  plan: ClipPlan,
  ending: ComparisonBeat | undefined,
  onProgress: (share: number) => void,
  signal: AbortSignal,
): Promise<ClipFrames> {
  const { speed, times } = plan
  const view = findView()
  const frames: ImageData[] = []
  // Until the last frame, the present closing sentence keeps the room for the one that the clip will have.
  let captions = listCaptions(plan, view, ending)
  const samples = [useSession.getState().detail?.samples, useOtherRun.getState().detail?.samples] as const
  let sheet: Sheet | undefined
  view.toggleAttribute('data-recording', true)
  try {
    const to = times.at(-1)!
    const range = { from: Math.max(0, to - CHART_SPAN * speed), to }
    await replayRun({ speed, range }, signal, async (showAt, compareWith) => {
      await showAt(times[0]!)
      // A view of two runs shows the ending's second run all along. Otherwise, it joins the timeline in the last frame.
      const isPaired = useSession.getState().comparison.kind === 'without'
      if (ending && isPaired) {
        compareWith(ending)
        await showAt(times[0]!)
      }
      const showEnding = async (beat: ComparisonBeat, { element }: Sheet): Promise<void> => {
        const { time } = beat.position
        await showAt(
          time,
          time === to ? range : { from: Math.min(range.from, Math.max(0, time - CHART_SPAN * speed)), to: time },
        )
        if (!isPaired) compareWith(beat)
        await showAt(time)
        await waitForLayout([view, element], signal)
      }
      sheet = createSheet(view, samples)
      sheet.show(captions, 0)
      await waitForLayout([view, sheet.element], signal)
      const camera = await createViewCamera(sheet)
      const enlargement = Math.min(CLIP_WIDTH / camera.width, Math.sqrt(MAX_PIXELS / (camera.width * camera.height)))
      const takePicture = async (): Promise<void> => {
        const picture = await camera.take(Math.max(1, enlargement))
        frames.push(picture.getImageData(0, 0, picture.canvas.width, picture.canvas.height))
      }
      let drawing: Promise<void> | undefined
      for (const [frame, time] of times.entries()) {
        const isLast = frame === times.length - 1
        const showing = ending && isLast ? showEnding(ending, sheet) : showAt(time)
        // The previous picture is drawn while the page waits for the worker and for its next paint.
        await Promise.all([drawing, showing.then(nextPaint)])
        onProgress(frame / times.length)
        if (isLast) captions = listCaptions(plan, view, ending)
        sheet.show(captions, frame)
        drawing = takePicture()
      }
      await drawing
      onProgress(1)
    })
  } finally {
    sheet?.remove()
    view.removeAttribute('data-recording')
  }
  const { width, height } = frames[0]!
  return { width, height, frames: frames.map(({ data }) => data.buffer), delays: listDelays(frames.length, captions) }
}

/** Records the visible view as a GIF. `onProgress` receives the share of frames taken; encoding follows at 1. */
export async function recordClip(
  range: TimeRange,
  onProgress: (share: number) => void,
  signal: AbortSignal,
): Promise<Blob> {
  const incident = await requestIncident({ until: range.to }, true)
  const plan = planClip(range, useSession.getState().speed, incident ? selectClipBeats(incident) : [])
  const ending = await requestClipEnding(range, signal)
  const gif = await encodeGif(await recordFrames(plan, ending, onProgress, signal), signal)
  return new Blob([gif], { type: 'image/gif' })
}
