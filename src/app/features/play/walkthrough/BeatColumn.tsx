import { showBeat, useWalkthrough } from '../../../state/run/walkthrough/player.ts'
import { BeatList } from './BeatList.tsx'

/** The walkthrough's beats, in place of the controls. */
export default function BeatColumn() {
  const { index, titles } = useWalkthrough()
  return (
    <nav className="beat-column" aria-label="What happened">
      <h2>What happened</h2>
      <BeatList titles={titles} current={index} onSelect={showBeat} />
    </nav>
  )
}
