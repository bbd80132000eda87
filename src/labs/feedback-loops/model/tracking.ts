import type { Millis } from '../../../base/units.ts'
import type { TrackedStop } from '../../../contract/play.ts'
import { recordStop, type Tracking } from '../../../kits/tracking.ts'
import { partRegistry } from '../diagrams/parts.ts'

const { call } = partRegistry.parts

/** Where each edge of the request path leads in the picture. */
const stops: Readonly<Record<keyof typeof call, Omit<TrackedStop, 'at' | 'parts'>>> = {
  sends: { object: 'queue', text: 'reached the queue' },
  again: { object: 'queue', text: 'was retried' },
  holds: { object: 'clients', text: 'was throttled by its client', outcome: 'refused' },
  answers: { object: 'service', text: 'was served in time', outcome: 'fine' },
  expires: { object: 'clients', text: 'timed out' },
  fails: { object: 'responses', text: 'got an error response' },
  leaves: { object: 'clients', text: 'was given up', outcome: 'failed' },
}

/** Adds an edge to the path if `number` is the tracked request's current attempt. */
export function trackEdge(tracking: Tracking, number: number, edge: keyof typeof call, at: Millis): void {
  if (tracking.id === number) recordStop(tracking, { at, parts: [call[edge]], ...stops[edge] })
}
