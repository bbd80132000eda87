import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'callTimeout',
    when: ({ callTimeout, serviceTime, timeouts }) => timeouts !== 'longer' && callTimeout <= serviceTime,
    text: 'Processing alone takes {serviceTime} on average, so callers time out on a healthy service.',
    failure: { part: 'call.forNobody' },
    until: 30_000,
    message: 'A service wasted work on an abandoned call.',
    example: { arrivalRate: 1, callTimeout: 3000 },
    fix: { callTimeout: 60_000, patience: 60_000 },
  },
]
