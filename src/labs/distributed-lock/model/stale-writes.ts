import { deepCopy } from '../../../sim/copy.ts'
import { type SpanLog, STALE, STORED, type WriteLog } from './spans.ts'

export interface Logs {
  readonly spans: SpanLog
  readonly writes: WriteLog
}

/** Keeps the evidence of stale writes after they have been evicted from the fixed-size logs. */
export interface StaleWriteRecord {
  /**
   * The client whose stale write to the first resource was accepted most recently, or 0. Later writes do not undo it.
   */
  corruptedBy: number
  /** The number of the latest stale write, accepted or not, or 0. */
  latest: number
  /** A copy of the logs, made `COPY_AFTER` writes after a stale write, or null if none has been made. */
  logs: Logs | null
}

/** How many writes after a stale write the logs are copied: enough to show its effects, but before it is evicted. */
const COPY_AFTER = 32

export const createStaleWriteRecord = (): StaleWriteRecord => ({ corruptedBy: 0, latest: 0, logs: null })

/** Updates the record of stale writes after each logged write, and copies the logs when that is due. */
export function updateStaleWrites(
  { spans, staleWrites, writes }: Logs & { readonly staleWrites: StaleWriteRecord },
  client: number,
  resource: number,
  flags: number,
): void {
  if (flags & STALE) {
    staleWrites.latest = writes.total
    if (flags & STORED && resource === 0) staleWrites.corruptedBy = client
  } else if (staleWrites.latest > 0 && writes.total === staleWrites.latest + COPY_AFTER)
    staleWrites.logs = deepCopy({ spans, writes })
}

/** Returns the logs that contain the latest stale write: the saved copy if it has been made, or else the live ones. */
export const logsOfStaleWrite = (world: Logs & { readonly staleWrites: StaleWriteRecord }): Logs =>
  (world.writes.total >= world.staleWrites.latest + COPY_AFTER && world.staleWrites.logs) || world
