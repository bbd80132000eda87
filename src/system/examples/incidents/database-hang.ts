import { formatDuration, type Millis } from '../../../base/units.ts'
import type { FurtherCheck } from '../../../contract/check.ts'

const HANG_START: Millis = 5000

/** A timeout exists for a hang. It helps only if it ends the call before the clients give up. */
export const givesUp = (caller: string, clientTimeout: Millis, ...others: readonly string[]): FurtherCheck => ({
  title: `If the database hangs, ${caller} times out a query within ${formatDuration(clientTimeout)}`,
  acts: [
    { at: HANG_START, do: 'database.slow', with: { factor: 1000 } },
    ...others.map((act) => ({ at: HANG_START, do: act })),
  ],
  until: HANG_START + clientTimeout + 100,
  goals: [{ probe: `${caller}.calls.database.timeouts`, atLeast: 1 }],
  misses: [
    {
      text:
        `These settings survive the incident, but when the database hangs, ${caller} keeps waiting for queries whose ` +
        'clients have given up. Its timeout must be shorter than theirs.',
    },
  ],
})
