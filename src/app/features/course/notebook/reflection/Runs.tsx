import { Play, RotateCcw } from 'lucide-react'
import { formatDuration } from '../../../../../base/units.ts'
import { labIdInLink } from '../../../../../scenario/sharing/codec.ts'
import { getClipStart, type RunClip } from '../../../../state/routing/clip.ts'
import { useSession } from '../../../../state/session/session.ts'
import CompactPlayer from '../../../play/stage/SmallStage.tsx'
import { listLabs } from '../../../site/catalog/lab-list.ts'
import { AddBookmarkButton } from '../Entries.tsx'
import { type ExampleRunKey, exampleRuns } from './questions.ts'
import { openInLab, type ReflectionSelection } from './selection.ts'

/** Formats a run's lab and duration, such as "Oscillation · 1 min at speed 2". */
function noteOf(run: RunClip): string {
  const { link, until, speed } = run
  if (until === undefined) return 'From your notes'
  const lab = listLabs([]).find(({ id }) => id === labIdInLink(link))
  return `${lab?.title} · ${formatDuration(until - getClipStart(run))} at speed ${speed}`
}

/** Plays the selected run. Shows its result at the end, unless the user changed the run. */
export function ExampleRunPlayer({
  choice,
  onAgain,
}: {
  readonly choice: ReflectionSelection
  readonly onAgain: () => void
}) {
  const { run } = choice
  const ended = useSession(({ frame, past }) => frame?.position.time === run.until && past.length === 0)
  return (
    <CompactPlayer
      clip={run}
      controlsFirst
      title={run.title}
      note={noteOf(run)}
      sentence={(ended && run.result) || run.caption}
      view={run.picture}
      charts={run.chart === undefined ? undefined : [run.chart]}
      showMetrics={run.until === undefined}
    >
      <button type="button" className="icon-button" aria-label="Start again" data-hint="Start again" onClick={onAgain}>
        <RotateCcw size={16} strokeWidth={1.75} aria-hidden />
      </button>
      <div className="dialog-buttons">
        <AddBookmarkButton viewKey={run.picture} />
        <button type="button" className="button" onClick={() => openInLab(choice)}>
          Open in the lab
        </button>
      </div>
    </CompactPlayer>
  )
}

/** Lists a question's example runs. */
export function RunCards({
  choice,
  onPlay,
}: {
  readonly choice: ReflectionSelection
  readonly onPlay: (run: ExampleRunKey) => void
}) {
  return (
    <ul className="run-cards" aria-label="Runs">
      {choice.question.runs.map((key) => (
        <li key={key}>
          <button type="button" aria-current={key === choice.key} onClick={() => onPlay(key)}>
            <span className="play-mark">
              <Play size={14} strokeWidth={1.75} aria-hidden />
            </span>
            <span>
              <strong>{exampleRuns[key].title}</strong> <small>{noteOf(exampleRuns[key])}</small>{' '}
              <span>{exampleRuns[key].caption}</span>
            </span>
          </button>
        </li>
      ))}
    </ul>
  )
}
