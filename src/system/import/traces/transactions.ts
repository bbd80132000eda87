import type { Call, Visit } from './visits.ts'

/** The number of transactions distinguished per request. Any further ones count as repeats of the last. */
const MAX_TRANSACTIONS = 3

function boundaryOf({ span: { attributes, name }, target }: Call): Call['transaction'] {
  if (!target.isInferred || attributes['method'] || attributes['rpcService']) return undefined
  const text = attributes['dbStatement'] || attributes['dbOperation'] || name
  if (/^(?:\S*[:.])?\s*(?:begin(?:_?tx|_?transaction)?|start transaction)(?:[\s;]|$)/i.test(text)) return 'begin'
  return /^(?:\S*[:.])?\s*(?:commit|rollback)(?:[\s;]|$)(?!to\b)/i.test(text) ? 'commit' : undefined
}

/** Marks the calls that begin and end a transaction, and keeps the calls inside it apart from the same ones outside. */
export function markTransactions(visits: readonly Visit[]): void {
  for (const { calls, span } of visits) {
    const boundaries = calls.map(boundaryOf)
    // Require a commit, a rollback or a failed request as well, because a PL/SQL block also starts with BEGIN.
    if (!boundaries.includes('begin') || !(span.isError || boundaries.includes('commit'))) continue
    let phase = 0
    for (const [index, call] of calls.entries()) {
      const boundary = boundaries[index]
      if (boundary === 'begin' && phase % 2 === 0) phase = Math.min(phase + 1, 2 * MAX_TRANSACTIONS - 1)
      call.phase = phase
      call.transaction = boundary
      if (boundary === 'commit') phase += phase % 2
    }
  }
}
