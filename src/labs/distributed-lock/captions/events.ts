import type { LockEvent } from '../model/events.ts'
import type { Message } from '../model/message.ts'
import { messageLabels, receivers } from '../model/message-kinds.ts'

const clientEventTexts: Readonly<Partial<Record<LockEvent['type'], string>>> = {
  want: 'needs a lock',
  retry: 'finishes its backoff and retries',
  acquireTimeout: 'reaches its acquire timeout',
  work: 'finishes a unit of work',
  write: 'is about to write',
  heartbeat: 'is due for a heartbeat',
  lapse: 'checks its clock for lock expiry',
  stop: 'has stopped its work',
  resume: 'resumes after its pause',
  restart: 'restarts',
  campaign: 'starts and joins the election',
  attempt: 'reaches the end of its retry period',
  unanswered: 'reaches the timeout of an API server request',
  deadline: 'reaches its renew deadline',
}

const globalEventTexts: Readonly<Partial<Record<LockEvent['type'], string>>> = {
  pausing: 'A random client pauses',
  crashing: 'A random client crashes',
  everybody: 'All idle clients request a lock',
  sendOne: 'One request was sent by hand',
  forget: 'The service restarted',
  elected: 'etcd elected a new leader',
  heal: 'The network partition healed',
  step: 'Wall clocks jumped',
}

/** Describes the receiver of a message. */
const describeReceiver = ({ client, kind, server }: Message): string => {
  const receiver = receivers[kind]
  if (receiver === 'client') return `client ${client}`
  return receiver === 'storage' ? `the storage from client ${client}` : `node ${server + 1} from client ${client}`
}

/** Describes an event for the log. */
export function describeEvent(event: LockEvent): string | undefined {
  switch (event.type) {
    case 'deliver': {
      const { kind, token } = event
      const tokenText = token > 0 ? `, token ${token},` : ''
      return `“${messageLabels[kind]}”${tokenText} reached ${describeReceiver(event)}`
    }
    case 'responseTimeout':
      return `Client ${event.client} reaches the timeout of its “${messageLabels[event.kind]}” request`
    case 'served':
      return `The API server processes a request from client ${event.request.client}`
    case 'expire':
    case 'expireLease':
      return 'A lock’s expiry timer fires'
    case 'pause':
    case 'crash':
    case 'shutDown':
    case 'cut':
    case 'messageFault':
    case 'intercept':
      return undefined
    default:
      return (
        globalEventTexts[event.type] ??
        ('client' in event ? `Client ${event.client} ${clientEventTexts[event.type]}` : undefined)
      )
  }
}
