import './chain.css'
import './moments.css'
import { formatEventTime } from '../../../../base/units.ts'
import { FlagShape, ToneShape } from '../../../../view/ToneShape.tsx'
import type { Moment } from '../../../../worker/protocol.ts'
import { seekMoment } from '../../../state/run/playback.ts'
import { useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'

/** What happened in the run. Pressing a moment goes there, and Why then explains it. */
export function Moments({ title, moments }: { readonly title: string; readonly moments: readonly Moment[] }) {
  const now = useSession(({ frame, playing }) => (playing ? undefined : frame?.position))
  if (moments.length === 0) return null
  return (
    <section className="panel-section">
      <h4>{title}</h4>
      <ol className="moments" data-testid="moments">
        {moments.map((moment) => {
          const { kind, position, text, tone } = moment
          const isCurrent = position.time === now?.time && position.event === now.event
          return (
            <li key={`${kind} ${position.time} ${position.event} ${moment.part}`}>
              <button type="button" aria-current={isCurrent ? 'step' : undefined} onClick={() => seekMoment(moment)}>
                <time>{formatEventTime(position.time)}</time>
                <span className="chain-mark">{kind === 'action' ? <FlagShape /> : <ToneShape tone={tone} />}</span>
                <span>
                  <Quantities text={text} />
                </span>
              </button>
            </li>
          )
        })}
      </ol>
    </section>
  )
}
