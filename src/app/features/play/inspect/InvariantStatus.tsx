import { ToneShape } from '../../../../view/ToneShape.tsx'
import { useSession } from '../../../state/session/session.ts'
import { TimeLink } from './TimeLink.tsx'

const labels = { holds: 'Holds', broken: 'Violated', unchecked: 'Not checked' }
const tones = { holds: 'fine', broken: 'failed', unchecked: 'idle' } as const

/** Lists the invariants. A violated one links to the event that violated it. */
export function InvariantList() {
  const statuses = useSession((state) => state.detail?.invariantStatuses)
  return (
    <section className="panel-section" aria-label="Invariants">
      <h3>Invariants, checked after every event</h3>
      <ul>
        {statuses?.map(({ key, label, state, since, note }) => (
          <li key={key} className="invariant" data-state={state}>
            <ToneShape tone={tones[state]} />
            <span>
              {label}
              <small>
                {labels[state]}
                {state === 'unchecked' && note && `: ${note}`} {since && <TimeLink {...since} />}
              </small>
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}
