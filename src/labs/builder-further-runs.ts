import { formatDuration, type Millis } from '../base/units.ts'
import type { FurtherRun, FurtherRuns } from '../course/model/further-run.ts'

const HANG_START: Millis = 5000

/** A timeout exists for a hang. It helps only if it ends the call before the clients give up. */
const givesUp = (caller: string, clientTimeout: Millis, ...others: readonly string[]): FurtherRun => ({
  title: `If the database hangs, ${caller} times out a query within ${formatDuration(clientTimeout)}`,
  acts: [
    { at: HANG_START, do: 'database.slow', with: { factor: 1000 } },
    ...others.map((act) => ({ at: HANG_START, do: act })),
  ],
  until: HANG_START + clientTimeout + 100,
  goals: [{ probe: `${caller}.calls.database.timeouts`, atLeast: 1 }],
  miss:
    `These settings survive the incident, but when the database hangs, ${caller} keeps waiting for queries whose ` +
    'clients have given up. Its timeout must be shorter than theirs.',
})

/** What the builder's challenges require beyond the judge of systems, which tolerates whatever their starting point does. */
export const furtherRuns: FurtherRuns = {
  challenges: {
    'autoscaling-overload': [
      givesUp('orders', 3000),
      {
        title: 'Send at most 20,000 queries by the end of the slowdown',
        acts: [{ at: 20_000, do: 'database.slow', with: { factor: 10 } }],
        until: 80_000,
        goals: [{ probe: 'database.requests', atMost: 20_000 }],
        miss: 'The system recovers, but its retries send more than five queries per request to a database that is overloaded.',
      },
    ],
    'cold-cache': [
      {
        title: 'Without a flush, serve 99.5% of requests',
        acts: [],
        until: 30_000,
        goals: [{ probe: 'successRate', atLeast: 0.995 }],
        miss: 'The cache refills, but the database now rejects ordinary misses that it has the capacity to serve.',
      },
    ],
    // Without the flush, the first query could come too late to time out within the run.
    'cache-server-failure': [givesUp('catalog', 2000, 'catalog.calls.database.flush')],
  },
}
