import './chain.css'
import { FlagShape, ToneShape } from '../../../../view/ToneShape.tsx'
import type { CausalChainEntry } from '../../../../worker/protocol.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { TimeLink } from './TimeLink.tsx'

/** The causes of a transition, oldest first. User actions are marked with a flag. */
export function CausalChain({ chain }: { readonly chain: readonly CausalChainEntry[] }) {
  return (
    <section className="panel-section">
      <h4>
        Causal chain <span className="head-note">{chain.length === 1 ? '1 cause' : `${chain.length} causes`}</span>
      </h4>
      <Entries entries={chain} />
    </section>
  )
}

/** The hops from a failure to its root cause. */
export function FailurePath({ path }: { readonly path: readonly CausalChainEntry[] }) {
  return (
    <section className="panel-section">
      <h3 className="panel-title">Path to the root cause</h3>
      <p className="note failure-path-note">Each step is explained by the one below it.</p>
      <Entries entries={path} />
    </section>
  )
}

function Entries({ entries }: { readonly entries: readonly CausalChainEntry[] }) {
  return (
    <ol className="chain">
      {entries.map(({ time, event, act, tone, text, note }) => (
        <li key={`${event} ${text}`}>
          <span className="chain-mark">{act ? <FlagShape /> : <ToneShape tone={tone} />}</span>
          <span className="chain-text">
            <Emphasised act={act} text={text} />
            {note !== undefined && <small>{note}</small>}
          </span>
          <TimeLink time={time} event={event} />
        </li>
      ))}
    </ol>
  )
}

function Emphasised({ act, text }: { readonly act: boolean; readonly text: string }) {
  const own = act && text.startsWith('You ')
  return own ? (
    <span>
      <b>You</b>
      <Quantities text={text.slice(3)} />
    </span>
  ) : (
    <span>
      <Quantities text={text} />
    </span>
  )
}
