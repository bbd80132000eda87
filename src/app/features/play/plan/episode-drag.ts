import type { Millis } from '../../../../base/units.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { type EpisodeEdit, editEpisode } from '../../../../scenario/episode-edits.ts'
import { type Episode, listEpisodes } from '../../../../scenario/episodes.ts'
import { takeSnapshot } from '../../../state/page/snapshot.ts'
import { useBandDrag } from '../../../state/run/band-drag.ts'
import { pause, play, seek } from '../../../state/run/playback.ts'
import { pushUndoStep, showVariation } from '../../../state/run/run.ts'
import { sendCommand } from '../../../state/run/simulation-connection.ts'
import { useSession } from '../../../state/session/session.ts'

/** A run of more events takes too long to replay for each move of the pointer, so it is replayed on release. */
const MAX_FOLLOWED_EVENTS = 300_000

export type BandPart = 'start' | 'whole' | 'end'

/** Returns the times of an episode whose part is now at `time`. A whole band is placed by its start. */
function placePart({ end, start }: Episode, part: BandPart, time: Millis): EpisodeEdit {
  if (part === 'end') return { start, end: time }
  return { start: time, end: part === 'start' || end === undefined ? end : Math.round(time + end - start) }
}

export interface EpisodeDrag {
  /** Where the part was. The end of a fault that is still on counts as the end of the run. */
  readonly origin: Millis
  /** Replays the run with the part at a time. If that is impossible, the run stays as it is and this returns why. */
  moveTo(time: Millis): string | undefined
  finish(): void
  cancel(): void
}

/**
 * Starts to edit an episode's times as one undo step. Playback waits meanwhile. A rewound run is shown at its furthest
 * time until the release, so that the charts keep their length.
 */
export function startEpisodeDrag(index: number, part: BandPart): EpisodeDrag | undefined {
  const { comparison, frame, future, lab, past, playing } = useSession.getState()
  const snapshot = takeSnapshot()
  const episode = lab && snapshot && listEpisodes(lab, snapshot.scenario)[index]
  if (!frame || !lab || !snapshot || !episode) return undefined
  const { scenario } = snapshot
  const furthest = Math.max(frame.end.time, snapshot.position.time)
  let wanted = scenario.acts
  let shown = scenario.acts
  const show = (acts: readonly PlannedAct[]): void => {
    if (acts === shown) return
    if (shown === scenario.acts) pushUndoStep('changing an action')
    shown = acts
    showVariation({ ...scenario, acts }, comparison, furthest)
  }
  const release = (): void => {
    useBandDrag.setState({ isDragging: false })
    void sendCommand({ kind: 'resume' }).then(() => {
      if (frame.position.time < frame.end.time && !frame.underway) seek(frame.position.time)
      if (playing && !useBandDrag.getState().isDragging) play()
    })
  }
  if (playing) pause()
  useBandDrag.setState({ isDragging: true, isKnown: true })
  return {
    origin: part === 'end' ? (episode.end ?? Math.max(episode.start, furthest)) : episode.start,
    moveTo(time) {
      const result = editEpisode(lab, scenario, index, placePart(episode, part, time))
      if (result.kind !== 'edited') return result.reason
      wanted = result.acts
      if (frame.end.event <= MAX_FOLLOWED_EVENTS) show(wanted)
      return undefined
    },
    finish() {
      show(wanted)
      release()
    },
    cancel() {
      show(scenario.acts)
      useSession.setState({ past, future })
      release()
    },
  }
}
