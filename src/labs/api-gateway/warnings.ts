import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'tryTimeout',
    when: ({ serviceTime, tryTimeout }) => tryTimeout > 0 && tryTimeout <= serviceTime,
    text: 'A healthy backend takes {serviceTime} on average, so many normal attempts will exceed this timeout.',
    failure: { part: 'tries.timesOut', times: 20 },
    until: 10_000,
    message: 'Twenty attempts timed out although the backends are healthy.',
    example: { serviceTime: 100, tryTimeout: 100, arrivalRate: 60 },
    fix: { tryTimeout: 3000 },
  },
]
