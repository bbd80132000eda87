import { useState } from 'react'
import type { Tone } from '../../../machine/part.ts'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import type { GatewayRequest } from '../model/request.ts'
import type { GatewayWorld } from '../model/world.ts'
import { formatAddress, formatSender, formatTrace } from './path.ts'

/** Returns the status marker for a request, matching the Responses chart. */
export const statusTone = ({ status }: GatewayRequest): Tone =>
  status === 200 ? 'fine' : status === 429 ? 'caution' : status < 500 ? 'idle' : 'failed'

const focus = (button: HTMLElement | null) => button?.focus({ preventScroll: true })

/** Shows each decision made about one request. Takes focus on opening and restores it on closing. */
export function RequestTrace({ request, onClose }: { readonly request: GatewayRequest; readonly onClose: () => void }) {
  const [opener] = useState(document.activeElement as HTMLElement | null)
  const close = () => {
    focus(opener)
    onClose()
  }
  return (
    <section className="gateway-path" aria-label="Path of the request">
      <header>
        <h2>
          <ToneShape tone={statusTone(request)} /> Request {request.number}: {request.status}
        </h2>
        <button type="button" className="button" data-picture="out" ref={focus} onClick={close}>
          Close
        </button>
      </header>
      <p>
        {request.post ? 'POST' : 'GET'} from {formatSender(request)}, address {formatAddress(request.address)}
      </p>
      <ol>
        {formatTrace(request).map(({ index, gate, passed, reason, after }) => (
          <li key={index}>
            <ToneShape tone={passed ? 'fine' : 'failed'} /> <b>{gate}</b> <span>{reason}</span> <span>{after}</span>
          </li>
        ))}
      </ol>
      <code>{request.headers.join('\n')}</code>
    </section>
  )
}

const kinds = [
  ['ok', 'Succeeded'],
  ['denied', 'Unauthorized'],
  ['limited', 'Rate limited'],
  ['failed', 'Failed'],
] as const

/** Lists recent requests by outcome, newest first. */
export function RecentRequests({ recent }: { readonly recent: GatewayWorld['recent'] }) {
  const [chosen, choose] = useState<GatewayRequest>()
  return (
    <SystemLayout className="gateway-requests" summary="Recent requests by outcome. Select one to see its path.">
      {kinds.map(([kind, title]) => (
        <section key={kind} className="gateway-list" aria-label={title}>
          <h2>{title}</h2>
          {recent[kind].length === 0 && <p>None yet.</p>}
          {recent[kind]
            .toSorted((a, b) => b.number - a.number)
            .map((request, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a row keeps the focus while requests pass through it
              <button key={index} type="button" onClick={() => choose(request)}>
                <ToneShape tone={statusTone(request)} /> <b>{request.status}</b> {formatSender(request)}
              </button>
            ))}
        </section>
      ))}
      {chosen && <RequestTrace key={chosen.number} request={chosen} onClose={() => choose(undefined)} />}
    </SystemLayout>
  )
}
