import type { Millis } from '../../../base/units.ts'
import type { StateSpan } from '../../../worker/protocol.ts'

/** The state that held at `at`; undefined before the first span. */
export function stateAt(spans: readonly StateSpan[], at: Millis): string | undefined {
  return spans.findLast((span) => span.from <= at)?.state
}
